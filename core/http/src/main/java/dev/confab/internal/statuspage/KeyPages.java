package dev.confab.internal.statuspage;

import dev.confab.internal.state.Namespace;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Finds a page of a namespace's sorted keys, and remembers it until a commit changes them, since the page refreshes itself. Thread-safe. */
final class KeyPages {

    private static final int REMEMBERED_MAX = 200;

    private static final int SAMPLE_SIZE = 256;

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
        int matches = Search.count(namespace, slice.search());
        Page page = new Page(slice, slice.skipped() < matches ? keys(namespace, slice, matches) : List.of(), matches);
        synchronized (remembered) {
            if (remembered.size() >= REMEMBERED_MAX) {
                remembered.clear();
            }
            remembered.put(namespace, page);
        }
        return page;
    }

    /**
     * A sample splits the keys into ranges. Those before the slice are only counted, so a late page needs no sorted copy of them.
     * Skipping them in sorted batches would take a pass for each batch, which is too slow for a million keys.
     */
    private static List<String> keys(Namespace namespace, Slice slice, int matches) {
        List<String> bounds = slice.skipped() == 0 ? List.of() : sample(namespace, slice.search(), matches);
        int[] sizes = rangeSizes(namespace, slice.search(), bounds);
        long skipped = slice.skipped();
        String after = null;
        for (int i = 0; i < bounds.size() && sizes[i] <= skipped; i++) {
            skipped -= sizes[i];
            after = bounds.get(i);
        }
        return lowest(namespace, slice.search(), after, skipped + slice.size()).stream()
                .skip(skipped)
                .toList();
    }

    private static List<String> sample(Namespace namespace, String search, int matches) {
        List<String> sample = new ArrayList<>();
        namespace.values().forEachKey(key -> {
            if (ThreadLocalRandom.current().nextInt(matches) < SAMPLE_SIZE && Search.matches(key, search)) {
                sample.add(key);
            }
        });
        Collections.sort(sample);
        return sample;
    }

    /** Counts the matching keys of each range. A range ends with its bound; the last one has none. */
    private static int[] rangeSizes(Namespace namespace, String search, List<String> bounds) {
        int[] sizes = new int[bounds.size() + 1];
        if (!bounds.isEmpty()) {
            namespace.values().forEachKey(key -> {
                if (Search.matches(key, search)) {
                    int found = Collections.binarySearch(bounds, key);
                    sizes[found < 0 ? -found - 1 : found]++;
                }
            });
        }
        return sizes;
    }

    private static Set<String> lowest(Namespace namespace, String search, @Nullable String after, long count) {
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
