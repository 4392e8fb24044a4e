package dev.confab.faulttest.process;

import dev.confab.faulttest.fault.Fault;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/**
 * How many nodes a cluster has, how many of them vote at first, and for how long a voter may be away before its seat goes to
 * another. Immutable.
 *
 * @param launchers which the nodes get in turn
 */
public record ClusterLayout(int nodes, int voters, Duration patience, List<Launcher> launchers) {

    /** So short that a fault outlasts it. */
    private static final Duration SHORT = Duration.ofSeconds(2);

    private static final Duration USUAL = Duration.ofMinutes(2);

    public ClusterLayout(int nodes, int voters, Duration patience) {
        this(nodes, voters, patience, List.of(Launcher.jvm(System.getProperty("java.class.path"))));
    }

    /** The same with at least that many voters. */
    public ClusterLayout withVoters(int least) {
        int more = Math.max(0, least - voters);
        return new ClusterLayout(nodes + more, voters + more, patience, launchers);
    }

    /** The same with that launcher for every second node. */
    public ClusterLayout mixedWith(Launcher other) {
        return new ClusterLayout(nodes, voters, patience, List.of(launchers.get(0), other));
    }

    /** Where voters only come and go by the hand of somebody. */
    public static ClusterLayout of(int nodes, int voters) {
        return new ClusterLayout(nodes, voters, USUAL);
    }

    /** What all those faults need. */
    public static ClusterLayout of(Collection<Fault> faults) {
        int nodes = faults.stream().mapToInt(Fault::nodes).max().orElseThrow();
        int spares = faults.stream().mapToInt(Fault::spares).max().orElseThrow();
        return new ClusterLayout(nodes, nodes - spares, spares > 0 ? SHORT : USUAL);
    }
}
