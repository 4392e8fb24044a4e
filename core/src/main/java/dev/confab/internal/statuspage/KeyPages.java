package dev.confab.internal.statuspage;

import dev.confab.internal.state.Namespace;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Finds a page of a namespace's sorted keys, and remembers it until a commit changes them, since the page refreshes itself. Thread-safe. */
final class KeyPages {

    private static final int REMEMBERED_MAX = 200;

    /** Skipping to a late page takes up to so many passes over the keys, and holds that fraction of them in memory. */
    private static final int PASSES_MAX = 20;

    /** Which keys are wanted: those that contain {@code search}, without the first {@code skipped}. */
    record Slice(String search, long skipped, int size) {}

    /** The keys of a slice, and how many keys match in all. */
    record Page(Slice slice, List<String> keys, int matches) {}

    private final Map<Namespace, Page> remembered = new WeakHashMap<>();

    Page page(Namespace namespace, Slice slice) {
        synchronized (remembered) {
            Page known = remembered.get(namespace);
            if (known != null && known.slice().equals(slice)) {
                return known;
            }
        }
        int matches = count(namespace, slice.search());
        Page page = new Page(slice, slice.skipped() < matches ? keys(namespace, slice, matches) : List.of(), matches);
        synchronized (remembered) {
            if (remembered.size() >= REMEMBERED_MAX) {
                remembered.clear();
            }
            remembered.put(namespace, page);
        }
        return page;
    }

    static int count(Namespace namespace, String search) {
        if (search.isEmpty()) {
            return namespace.size();
        }
        AtomicInteger count = new AtomicInteger();
        namespace.values().forEachKey(key -> count.addAndGet(Search.matches(key, search) ? 1 : 0));
        return count.get();
    }

    private static List<String> keys(Namespace namespace, Slice slice, int matches) {
        int step = Math.max(slice.size(), matches / PASSES_MAX);
        String after = null;
        for (long left = slice.skipped(); left > 0; left -= step) {
            after = lowest(namespace, slice.search(), after, Math.min(left, step))
                    .last();
        }
        return List.copyOf(lowest(namespace, slice.search(), after, slice.size()));
    }

    private static TreeSet<String> lowest(Namespace namespace, String search, @Nullable String after, long count) {
        TreeSet<String> lowest = new TreeSet<>();
        namespace.values().forEachKey(key -> {
            boolean isInRange = (after == null || key.compareTo(after) > 0)
                    && (lowest.size() < count || key.compareTo(lowest.last()) < 0);
            if (isInRange && Search.matches(key, search) && lowest.add(key) && lowest.size() > count) {
                lowest.pollLast();
            }
        });
        return lowest;
    }
}
