package dev.confab.guarantees;

import dev.confab.Confab;
import dev.confab.watch.Subscription;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** One way to be told of a revision, and the kinds of {@link Way} that must read it from then on. Immutable. */
sealed interface Promise {

    String name();

    Set<Way.Kind> covers();

    /**
     * A wait of a starting application, which tells of all that was written before the start.
     *
     * @param acceptsDiskCopy whether it tells only of what a restarted node had before
     */
    record Start(String name, Set<Way.Kind> covers, boolean acceptsDiskCopy, Consumer<Application> await)
            implements Promise {}

    /** A wait of a running application. */
    record Wait(String name, Set<Way.Kind> covers, Scope scope, Waiting waiting) implements Promise {

        boolean worksOn(Application application) {
            return scope != Scope.NODES || !application.confab().isClient();
        }
    }

    enum Scope {
        NODES_AND_CLIENTS,
        NODES,
        /** On nodes and clients, but it does not wait until they have taken the candidates of a rollout. */
        WITHOUT_CANDIDATES
    }

    /** A write on the node under test, which tells of its own keys. Clients cannot write. */
    record Write(String name, Set<Way.Kind> covers, Writing writing) implements Promise {}

    /**
     * A listener that is called for changes of all keys.
     *
     * @param isDispatchedByConfab whether Confab promises the order of the calls, and that none begins after {@code close}
     */
    record Listener(String name, Set<Way.Kind> covers, boolean isDispatchedByConfab, Subscribing subscribing)
            implements Promise {}

    /** A listener on each way that is a setting. */
    record OnChange(String name, Set<Way.Kind> covers, Method method) implements Promise {
        enum Method {
            ON_CHANGE,
            OWN_EXECUTOR,
            FOLLOW
        }
    }

    interface Waiting {

        /** Waits after that write of another node, and returns the revision that the wait has told of. */
        long await(Application application, Timeline timeline, Timeline.Written written);
    }

    interface Writing {

        /** Has the change committed, and ends with a write of the same keys on that node. */
        void write(Confab node, Timeline timeline, Change change);
    }

    interface Subscribing {

        /** Subscribes a listener that passes on the number of the newest change that it is told of. */
        Subscription subscribe(Application application, LongConsumer told);
    }
}
