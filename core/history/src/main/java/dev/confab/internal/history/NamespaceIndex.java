package dev.confab.internal.history;

import dev.confab.history.HistoryRange;
import dev.confab.internal.state.Change;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Which keys of a namespace were changed at which revisions. A change takes eight bytes, a hash of its key, so that keys which come and go
 * leave no objects. Confined to the history's lock.
 */
final class NamespaceIndex {

    /** The bit of a hash that marks the first change of each commit. */
    private static final long FIRST = 1;

    private final IndexedLongDeque changes = new IndexedLongDeque();
    private final IndexedLongDeque commits = new IndexedLongDeque();
    private final NamespaceIndex[] alone = {this};
    private final String name;
    private long floor;

    NamespaceIndex(String name) {
        this.name = name;
    }

    String name() {
        return name;
    }

    /** Returns the namespaces as an array. Do not modify it: commits that change only one namespace share it. */
    static NamespaceIndex[] toArray(List<NamespaceIndex> namespaces) {
        return namespaces.size() == 1 ? namespaces.get(0).alone : namespaces.toArray(NamespaceIndex[]::new);
    }

    void add(long revision, List<Change> changed) {
        commits.add(revision);
        for (int i = 0; i < changed.size(); i++) {
            changes.add(hash(changed.get(i).key()) | (i == 0 ? FIRST : 0));
        }
    }

    /**
     * Takes in a commit from before the first one.
     *
     * @param commitsMax a namespace that has so many already does not need it
     */
    void addFirst(long revision, List<Change> changed, int commitsMax) {
        if (floor >= revision || commits.size() >= commitsMax) {
            raise(revision);
            return;
        }
        commits.addFirst(revision);
        for (int i = changed.size() - 1; i >= 0; i--) {
            changes.addFirst(hash(changed.get(i).key()) | (i == 0 ? FIRST : 0));
        }
    }

    /** Of 63 bits, mixed as in SplitMix64. Among a million keys, two are equal with a chance of 1 in 10 million. */
    static long hash(String key) {
        long hash = key.length();
        for (int i = 0; i < key.length(); i++) {
            hash = (hash + 0x9e3779b97f4a7c15L + key.charAt(i)) * 0xbf58476d1ce4e5b9L;
            hash ^= hash >>> 31;
        }
        return (hash * 0x94d049bb133111ebL) & ~FIRST;
    }

    /** How many commits there are. */
    int commits() {
        return commits.size();
    }

    /** The oldest revision at which it can be read, as far as it says so itself; 0 where nothing was dropped. */
    long floor() {
        return floor;
    }

    /** The revision of its commit of that index, from the oldest on. */
    long revisionOf(int index) {
        return commits.get(index);
    }

    /** Whether it has a commit that it does not need to be readable from that revision on. */
    boolean hasUpTo(long revision) {
        return commits.size() > 0 && commits.get(0) <= revision;
    }

    /** It is not to be read below that revision, which no commit of it needs to have. */
    void raise(long newFloor) {
        floor = Math.max(floor, newFloor);
    }

    /** Forgets the oldest commit and returns its revision. */
    long dropOldest() {
        long oldest = commits.removeFirst();
        do {
            changes.removeFirst();
        } while (changes.size() > 0 && (changes.get(0) & FIRST) == 0);
        floor = oldest;
        return oldest;
    }

    /** The commits that changed some key for the first time after that revision, oldest first. */
    List<Long> firstChangesAfter(long revision) {
        Map<Long, Long> first = new HashMap<>();
        int commit = commits.size() - 1;
        for (int i = changes.size() - 1; commit >= 0 && commits.get(commit) > revision; i--) {
            first.put(changes.get(i) & ~FIRST, commits.get(commit));
            commit -= (int) (changes.get(i) & FIRST);
        }
        return first.values().stream().distinct().sorted().toList();
    }

    /** The revisions in that range, newest first, one more than it allows if there are more; of one key, or of all. */
    List<Long> newestFirst(@Nullable String key, HistoryRange range) {
        List<Long> found = new ArrayList<>();
        long wanted = key == null ? 0 : hash(key);
        int commit = (key == null ? commits.firstAbove(range.upTo()) : commits.size()) - 1;
        int change = changes.size();
        for (; commit >= 0 && found.size() <= range.commitsMax() && commits.get(commit) > range.after(); commit--) {
            boolean hasKey = key == null;
            for (long hash = 0; key != null && (hash & FIRST) == 0; ) {
                hash = changes.get(--change);
                hasKey |= (hash & ~FIRST) == wanted;
            }
            if (hasKey && commits.get(commit) <= range.upTo()) {
                found.add(commits.get(commit));
            }
        }
        return found;
    }
}
