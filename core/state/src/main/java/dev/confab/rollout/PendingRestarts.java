package dev.confab.rollout;

import dev.confab.internal.state.rollout.RestartMark;
import java.util.Comparator;
import java.util.List;

/**
 * The changed keys that beans of running applications, or the programs of agents, take only at their next start. Immutable.
 *
 * @param keys sorted by node, namespace, key and bean; at most a thousand of each node, and 50 of each client. The name of a client
 *     ends with {@code " (client)"}
 * @param silent the nodes that did not answer, or whose release does not know the question, and the clients that have stopped
 *     reporting; sorted
 */
public record PendingRestarts(List<Key> keys, List<String> silent) {

    /** A key whose value is another than that bean got at its start. Immutable. */
    public record Key(String node, String namespace, String key, String bean) {

        /**
         * Returns false if the bean has read the value at its start, but is not known to have kept it. Then {@link #bean} ends with
         * {@code " (possibly)"}. Also false if {@link #mayHelp} is.
         */
        public boolean isCertain() {
            return RestartMark.isCertain(bean);
        }

        /**
         * Returns false if a restart does not help, as for a key that Quarkus fixes at build time. Then {@link #bean} has the reason, and
         * ends with {@code " (a restart does not help)"}.
         */
        public boolean mayHelp() {
            return RestartMark.mayHelp(bean);
        }

        /** Returns true if {@link #bean} is a file that an agent has written, and whose reload command finds no running program. */
        public boolean isProgramDown() {
            return RestartMark.isNotRunning(bean);
        }
    }

    public PendingRestarts {
        keys = keys.stream()
                .sorted(Comparator.comparing(Key::node)
                        .thenComparing(Key::namespace)
                        .thenComparing(Key::key)
                        .thenComparing(Key::bean))
                .toList();
        silent = silent.stream().sorted().toList();
    }

    /** The nodes and clients that need or may need a restart, sorted. */
    public List<String> nodes() {
        return keys.stream().filter(Key::mayHelp).map(Key::node).distinct().toList();
    }
}
