package dev.confab.internal.replica;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.state.State;
import dev.confab.internal.text.Log;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** The observers of one state, told in the order in which they were added. One that throws is logged; the others are still told. */
final class ReplicaObservers {

    private static final Log log = Log.of(ReplicaObservers.class);

    private final PeerId node;
    private final List<ReplicaObserver> observers = new CopyOnWriteArrayList<>();

    ReplicaObservers(PeerId node) {
        this.node = node;
    }

    /** Thread-safe. */
    void add(ReplicaObserver observer) {
        observers.add(observer);
    }

    /** On the node loop. */
    void tell(State after, Consumer<ReplicaObserver> step) {
        for (ReplicaObserver observer : observers) {
            try {
                step.accept(observer);
            } catch (RuntimeException e) {
                log.error("[{}] an observer failed at revision={}; please report this", node, after.revision(), e);
            }
        }
    }
}
