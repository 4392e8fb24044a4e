package dev.confab.benchmarks.peers;

import dev.confab.benchmarks.comparison.Table;
import dev.confab.benchmarks.comparison.Turn;
import dev.confab.benchmarks.comparison.Workspace;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What a group of rows measures with. Gives the contenders their turns, and goes on if one fails. Confined to the main thread. */
record Bench(
        List<Group> groups,
        Size size,
        Map<Contender, List<Path>> classPaths,
        Workspace workspace,
        Table<Contender> table) {

    Set<Contender> contenders() {
        return classPaths.keySet();
    }

    /** Gives the contender its turn, unless the group was not chosen or the contender has failed in it. */
    void attempt(Group group, Contender contender, Turn<Contender> turn) throws InterruptedException {
        if (groups.contains(group)) {
            table.attempt(group, contender, turn);
        }
    }

    void once(Group group, Turn<Contender> turn) throws InterruptedException {
        for (Contender contender : contenders()) {
            attempt(group, contender, turn);
        }
    }

    /** A cluster that fails in its turn is closed and removed, so that no later group uses it. */
    void once(Group group, Map<Contender, Cluster> clusters, Turn<Cluster> turn) throws InterruptedException {
        for (Cluster cluster : List.copyOf(clusters.values())) {
            attempt(group, cluster.contender(), contender -> turn.take(cluster));
            if (table.hasFailed(group, cluster.contender())) {
                clusters.remove(cluster.contender());
                cluster.close();
            }
        }
    }

    void eachRun(Group group, Turn<Contender> turn) throws InterruptedException {
        for (int run = 0; run < size.runs(); run++) {
            once(group, turn);
        }
    }

    void eachRun(Group group, Map<Contender, Cluster> clusters, Turn<Cluster> turn) throws InterruptedException {
        for (int run = 0; run < size.runs(); run++) {
            once(group, clusters, turn);
        }
    }

    /** Adds three voters with 1,000 keys for each contender that has no cluster yet. */
    void startMissing(Group group, Map<Contender, Cluster> clusters) throws InterruptedException {
        Map<Contender, Cluster> missing = new EnumMap<>(Contender.class);
        for (Contender contender : contenders()) {
            if (groups.contains(group) && !clusters.containsKey(contender)) {
                missing.put(contender, cluster(contender, Cluster.VOTERS));
            }
        }
        once(group, missing, Cluster::startFilled);
        clusters.putAll(missing);
    }

    /** A cluster without TLS that is not started yet. */
    Cluster cluster(Contender contender, int voters) {
        return new Cluster(this, contender, voters, List.of());
    }
}
