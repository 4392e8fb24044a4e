package dev.confab.internal.state;

import dev.confab.internal.schema.Spellings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What was asked about the keys of a table, so that a record with maps does not look through all of them for each change of one
 * value: the sorted keys up to the first dot of a prefix, and which keys may mean the same. It is handed on from table to table; of
 * the former, what is still true when a key has come or gone. Thread-safe.
 */
final class KeyLookupCache {

    /** About as many scans of all keys cost as much as sorting them. */
    static final int SCANS_MAX = 8;

    /** Beyond this many keys to look at, the next search for broken lists reads all keys. */
    static final int UNSEARCHED_MAX = 256;

    private final Map<String, NavigableMap<String, List<String>>> byTop = new ConcurrentHashMap<>();
    private volatile @Nullable RelatedKeys relatedKeys;
    private volatile @Nullable RelatedKeys foldedKeys;
    private volatile @Nullable RelatedKeys uniformKeys;
    private volatile @Nullable Boolean hasBrackets;
    private final AtomicInteger scans = new AtomicInteger();
    private volatile @Nullable List<String> sorted;
    private volatile @Nullable List<String> listSuspects;

    /** The suspects of an earlier table, and the keys that have come or gone since. */
    private volatile @Nullable List<String> unsearched;

    /**
     * Returns the keys of the table whose uniform forms begin with that prefix, by these forms. The first call costs time in proportion
     * to all keys.
     */
    SortedMap<String, List<String>> like(String prefix, EntryTable table) {
        NavigableMap<String, List<String>> found = byTop.computeIfAbsent(top(prefix), top -> {
            NavigableMap<String, List<String>> keys = new TreeMap<>();
            table.forEachKey(key -> {
                String uniform = KeyGroups.uniform(key);
                if (uniform.startsWith(top)) {
                    keys.computeIfAbsent(uniform, absent -> new ArrayList<>(1)).add(key);
                }
            });
            keys.replaceAll((uniform, spellings) -> spellings.stream().sorted().toList());
            return Collections.unmodifiableNavigableMap(keys);
        });
        return prefix.isEmpty() ? found : found.subMap(prefix, after(prefix));
    }

    /** Which keys of the table may mean the same. The first call costs time in proportion to all keys. */
    RelatedKeys relatives(EntryTable table) {
        RelatedKeys known = relatedKeys;
        if (known == null) {
            relatedKeys = known = RelatedKeys.of(table, RelatedKeys::root);
        }
        return known;
    }

    /** Which keys of the table are spellings of each other. The first call costs time in proportion to all keys. */
    RelatedKeys uniform(EntryTable table) {
        RelatedKeys known = uniformKeys;
        if (known == null) {
            uniformKeys = known = RelatedKeys.of(table, KeyGroups::uniform);
        }
        return known;
    }

    /** Whether a key has a bracket, or had one. The first call costs time in proportion to all keys. */
    boolean hasBrackets(EntryTable table) {
        Boolean known = hasBrackets;
        if (known == null) {
            boolean[] found = new boolean[1];
            table.forEachKey(key -> found[0] |= key.indexOf('[') >= 0);
            hasBrackets = known = found[0];
        }
        return known;
    }

    /** Which keys of the table a rule takes for the same. The first call costs time in proportion to all keys. */
    RelatedKeys folded(EntryTable table) {
        RelatedKeys known = foldedKeys;
        if (known == null) {
            foldedKeys = known = RelatedKeys.of(table, Spellings::folded);
        }
        return known;
    }

    /** Returns the sorted keys of the table; null for the first callers, who scan it, because the keys may change before sorting pays. */
    @Nullable
    List<String> sortedIfAskedOften(EntryTable table) {
        if (sorted == null && scans.incrementAndGet() > SCANS_MAX) {
            sorted = table.sortedKeys();
        }
        return sorted;
    }

    /**
     * Returns what the search for broken lists finds.
     *
     * @param search gets at least one key of each list that may be broken
     */
    List<String> listSuspects(EntryTable table, UnaryOperator<List<String>> search) {
        List<String> known = listSuspects;
        if (known == null) {
            List<String> keys = unsearched;
            listSuspects = known = search.apply(
                    keys != null
                            ? keys
                            : table.keys().stream()
                                    .filter(key -> key.indexOf('[') > 0)
                                    .toList());
        }
        return known;
    }

    /** What is still true when those keys have come or gone. */
    KeyLookupCache after(Set<String> cameOrWent) {
        if (cameOrWent.isEmpty()) {
            return this;
        }
        KeyLookupCache after = new KeyLookupCache();
        RelatedKeys known = relatedKeys;
        after.relatedKeys = known == null ? null : known.after(cameOrWent);
        RelatedKeys folded = foldedKeys;
        after.foldedKeys = folded == null ? null : folded.after(cameOrWent);
        RelatedKeys uniform = uniformKeys;
        after.uniformKeys = uniform == null ? null : uniform.after(cameOrWent);
        Boolean had = hasBrackets;
        if (had != null) {
            after.hasBrackets = had || cameOrWent.stream().anyMatch(key -> key.indexOf('[') >= 0);
        }
        List<String> suspects = listSuspects != null ? listSuspects : unsearched;
        if (suspects != null && suspects.size() + cameOrWent.size() <= UNSEARCHED_MAX) {
            after.unsearched =
                    Stream.concat(suspects.stream(), cameOrWent.stream()).toList();
        }
        if (!byTop.isEmpty()) {
            after.byTop.putAll(byTop);
            after.byTop.remove("");
            cameOrWent.forEach(key -> after.byTop.remove(top(KeyGroups.uniform(key))));
        }
        return after;
    }

    /** The first text that is behind all that begin with this one. No prefix ends with the last of all characters. */
    private static String after(String prefix) {
        int last = prefix.length() - 1;
        return prefix.substring(0, last) + (char) (prefix.charAt(last) + 1);
    }

    private static String top(String key) {
        return key.substring(0, key.indexOf('.') + 1);
    }
}
