package dev.confab.internal.spring.start;

import dev.confab.Confab;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The nodes of this JVM: one for each identity, started for the first application that needs it and closed with the last. Thread-safe.
 */
public final class SharedNodes {

    private static final Map<Identity, SharedNode> NODES = new HashMap<>();

    /** What is unique: a cluster has one node of a name. For a client, its URL and layers take the place of the cluster. */
    public record Identity(String cluster, String node) {}

    private static final class SharedNode {
        private final Confab confab;
        private final ShutdownHandler onShutdown;
        private int users;

        SharedNode(Confab confab, boolean closesOnShutdown) {
            this.confab = confab;
            this.onShutdown = new ShutdownHandler(confab);
            if (closesOnShutdown) {
                onShutdown.add();
            }
        }
    }

    private SharedNodes() {}

    /** Returns the node of that identity, started if there is none. Follow each call by one of {@link #release}. */
    public static Confab acquire(Identity identity, boolean closesOnShutdown, Supplier<Confab> start) {
        synchronized (NODES) {
            SharedNode node = NODES.computeIfAbsent(identity, missing -> new SharedNode(start.get(), closesOnShutdown));
            node.users++;
            return node.confab;
        }
    }

    /** Closes the node unless others use it. */
    public static void release(Identity identity) {
        synchronized (NODES) {
            SharedNode node = NODES.get(identity);
            if (node != null && --node.users == 0) {
                NODES.remove(identity);
                node.confab.close(); // under the lock: whoever starts it again needs its port and its directory
                node.onShutdown.remove();
            }
        }
    }
}
