package dev.confab.internal.history;

import dev.confab.internal.state.Change;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.model.VersionedValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The commits of one namespace, or of one key, found backwards from the present. Each value names the revision that wrote it, and each record
 * has the values that it replaced, so the commits of others are skipped. Only a removal that has left no tombstone must be searched for,
 * commit by commit. Not thread-safe.
 */
final class Trail {

    private final String name;
    private final @Nullable String key;
    private final NamespaceIndex index;
    private final Rollbacks rollbacks = new Rollbacks();

    /** The revisions that are known to belong to it, and have not been read. */
    private final NavigableSet<Long> linked = new TreeSet<>();

    /** The keys that were put again after a removal that has not been found yet. */
    private final Set<String> unlinked = new HashSet<>();

    private final boolean lacksTombstones;
    private final long newest;

    /** All its commits after this revision are in the index. */
    private long frontier;

    Trail(String name, @Nullable String key, Namespace present) {
        this.name = name;
        this.key = key;
        this.index = new NamespaceIndex(name);
        this.newest = present.revision();
        this.frontier = newest;
        present.forEach((each, value) -> link(each, value.revision()));
        present.tombstones().forEach((each, removed) -> link(each, removed.revision()));
        this.lacksTombstones = present.versionFloor() > 0 && (key == null || linked.isEmpty());
    }

    /**
     * Extends those trails together, newest commit first.
     *
     * @param downTo for each trail, the revision after which its commits are needed
     * @param isEnough asked before each step, with the revision after which all commits have been found
     * @param onFound gets the revision of each commit that is added to a trail
     */
    static void follow(
            Map<Trail, Long> downTo, FetchedCommits commits, LongPredicate isEnough, Consumer<Long> onFound) {
        Queue<Trail> open =
                new PriorityQueue<>(Comparator.comparingLong(Trail::next).reversed());
        open.addAll(downTo.keySet());
        CommitRecord record = null;
        for (Trail trail = open.poll(); trail != null && !isEnough.test(trail.next()); trail = open.poll()) {
            long revision = trail.next();
            if (revision > downTo.getOrDefault(trail, revision)) {
                record = record != null && record.commit().revision() == revision ? record : commits.record(revision);
                if (trail.add(record)) {
                    onFound.accept(revision);
                }
                open.add(trail);
            }
        }
    }

    static void follow(Map<Trail, Long> downTo, FetchedCommits commits) {
        follow(downTo, commits, revision -> false, revision -> {});
    }

    boolean beginsAt(Namespace present) {
        return present.revision() == newest;
    }

    /** The commits that have been found. */
    NamespaceIndex index() {
        return index;
    }

    /** The rollbacks among them, if this is a trail in {@link SystemNamespaces#ROLLBACKS}. */
    Rollbacks rollbacks() {
        return rollbacks;
    }

    /** The newest unread revision that may belong to it; 0 if there is none. */
    private long next() {
        if (lacksTombstones || !unlinked.isEmpty()) {
            return frontier;
        }
        return linked.isEmpty() ? 0 : linked.last();
    }

    /** Takes the record of {@link #next}, and returns whether it belongs to this trail. */
    private boolean add(CommitRecord record) {
        Commit commit = record.commit();
        frontier = commit.revision() - 1;
        linked.remove(commit.revision());
        List<Change> own = new ArrayList<>();
        for (int i = 0; i < commit.changes().size(); i++) {
            Change change = commit.changes().get(i);
            if (change.namespace().equals(name) && covers(change.key())) {
                own.add(change);
                linkPredecessor(change, record.replaced().get(i));
            }
        }
        if (own.isEmpty()) {
            return false;
        }
        index.addFirst(commit.revision(), own, Integer.MAX_VALUE);
        if (SystemNamespaces.isNote(name)) {
            rollbacks.add(commit);
        }
        return true;
    }

    private void linkPredecessor(Change change, @Nullable VersionedValue replaced) {
        unlinked.remove(change.key());
        if (replaced != null) {
            link(change.key(), replaced.revision());
        } else if (change.version() > 1) {
            unlinked.add(change.key());
        }
    }

    private void link(String changed, long revision) {
        if (covers(changed) && revision <= frontier) {
            linked.add(revision);
        }
    }

    private boolean covers(String changed) {
        return key == null || key.equals(changed);
    }
}
