package dev.confab.watch;

import dev.confab.internal.state.Commit;
import dev.confab.internal.watch.NamespaceView;
import dev.confab.internal.watch.WatchEventAccess;
import java.time.Instant;
import java.util.List;

/**
 * What a listener is told in one call: all matching changes of one commit, or a computed group of changes. The events
 * of one subscription only go forward, by epoch, then by revision; only the candidates of a rollout can come or go at the revision of
 * the event before. Immutable.
 */
public final class WatchEvent {

    /** Where an event comes from. */
    public enum Kind {
        /** One commit. */
        COMMIT,
        /** The values that were present when the subscription began, all of them; see {@link Watch#withPresent}. */
        PRESENT,
        /** Computed in place of the commits in between, which this subscription will not hear of; or candidates came or went. */
        DIFFERENCE
    }

    static {
        WatchEventAccess.EVENT.register(new WatchEventAccess() {
            @Override
            public WatchEvent ofCommit(String namespace, long epoch, Commit commit, List<KeyChange> changes) {
                return new WatchEvent(namespace, epoch, commit, changes);
            }

            @Override
            public WatchEvent computed(Kind kind, boolean isComplete, NamespaceView view, List<KeyChange> changes) {
                return new WatchEvent(kind, isComplete, view, changes);
            }
        });
    }

    private final Kind kind;
    private final boolean isComplete;
    private final String namespace;
    private final long epoch;
    private final long revision;
    private final Instant time;
    private final String author;
    private final String reason;
    private final List<KeyChange> changes;

    private WatchEvent(String namespace, long epoch, Commit commit, List<KeyChange> changes) {
        this.kind = Kind.COMMIT;
        this.isComplete = false;
        this.namespace = namespace;
        this.epoch = epoch;
        this.revision = commit.revision();
        this.time = commit.time();
        this.author = commit.author();
        this.reason = commit.reason();
        this.changes = List.copyOf(changes);
    }

    private WatchEvent(Kind kind, boolean isComplete, NamespaceView view, List<KeyChange> changes) {
        this.kind = kind;
        this.isComplete = isComplete;
        this.namespace = view.namespace();
        this.epoch = view.epoch();
        this.revision = view.revision();
        this.time = view.time();
        this.author = "";
        this.reason = "";
        this.changes = List.copyOf(changes);
    }

    public Kind kind() {
        return kind;
    }

    /**
     * Whether {@link #changes} are all matching keys that exist, without their old values: what is not among them does not
     * exist. So for every {@link Kind#PRESENT}, and for the {@link Kind#DIFFERENCE} with which {@link Watch#after(long, long)}
     * begins if it cannot replay the commits; then it may hold nothing.
     */
    public boolean isComplete() {
        return isComplete;
    }

    public String namespace() {
        return namespace;
    }

    /**
     * The epoch in which {@link #revision} counts. The lower 32 bits are its counter. The others are 0, except in a cluster that was founded
     * from an automatic backup: it counts its epochs from 1 again, so they tell it from the old cluster.
     */
    public long epoch() {
        return epoch;
    }

    /**
     * The revision at which the changes leave the history. Together with {@link #epoch} it is what to remember to resume with
     * {@link Watch#after(long, long)}.
     */
    public long revision() {
        return revision;
    }

    /** When the commit was made, by the log's time; for a computed event the time of the last one that it covers. */
    public Instant time() {
        return time;
    }

    /** Who asked for the commit; empty in a computed event. */
    public String author() {
        return author;
    }

    /** Why; empty where none was given and in a computed event. */
    public String reason() {
        return reason;
    }

    /** The matching changes, at most one per key, sorted by key. */
    public List<KeyChange> changes() {
        return changes;
    }

    /** The keys of {@link #changes}. */
    public List<String> keys() {
        return changes.stream().map(KeyChange::key).toList();
    }

    /** Kind, revision and keys; values stay out of logs. */
    @Override
    public String toString() {
        return kind + " " + namespace + " revision=" + revision + " " + changes;
    }
}
