package dev.confab.internal.replica;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.State;
import dev.confab.internal.text.Log;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The observers of one state, told in order. One that throws does not hold up the others. On the node loop, except for {@link #add}. */
final class ReplicaObservers {

    private static final Log log = Log.of(ReplicaObservers.class);

    private final PeerId node;
    private final List<Progress> observers = new CopyOnWriteArrayList<>();

    ReplicaObservers(PeerId node) {
        this.node = node;
    }

    void add(ReplicaObserver observer, State present) {
        observers.add(new Progress(observer, present));
    }

    /** Tells of a commit, or without one of candidates or a jump. Those that have not finished {@code before} get a jump. */
    void tell(State before, @Nullable Commit commit, State after) {
        forEach(observers, progress -> progress.advance(before, commit, after));
    }

    /** Catches up those that are behind, and lets each repair itself. */
    void repair(State present) {
        forEach(observers, progress -> {
            progress.advance(present, null, present);
            progress.observer.onRepair();
        });
    }

    /** Runs the action for all, and then throws the last {@code Error}, if any. */
    static <T> void forEach(List<T> all, Consumer<T> action) {
        Error error = null;
        for (T each : all) {
            try {
                action.accept(each);
            } catch (Error e) {
                error = e;
            }
        }
        if (error != null) {
            throw error;
        }
    }

    private final class Progress {

        private final ReplicaObserver observer;
        private State finished;
        private boolean isCutShort;

        Progress(ReplicaObserver observer, State finished) {
            this.observer = observer;
            this.finished = finished;
        }

        void advance(State before, @Nullable Commit commit, State after) {
            boolean wasCutShort = isCutShort;
            isCutShort = true;
            try {
                if (!wasCutShort && finished == before && commit != null) {
                    observer.onApplied(before, commit, after);
                } else if (!wasCutShort && finished != after && finished.stable() == after.stable()) {
                    observer.onCandidates(finished, after);
                } else if (wasCutShort || finished != after) {
                    observer.onJumped(finished, after);
                }
            } catch (RuntimeException e) {
                log.error("[{}] an observer failed at revision={}; please report this", node, after.revision(), e);
            }
            finished = after;
            isCutShort = false;
        }
    }
}
