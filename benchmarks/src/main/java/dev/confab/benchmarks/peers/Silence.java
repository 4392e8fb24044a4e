package dev.confab.benchmarks.peers;

import dev.confab.benchmarks.Ports;
import dev.confab.benchmarks.comparison.MemberProcess;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The processor time of three voters and a listening follower that nobody writes to. They wait while other rows are measured. All
 * contenders share the same windows, because they hardly compete.
 */
final class Silence {

    private static final int WINDOW_SPANS = 8;

    private final Bench bench;
    private final Map<Contender, Cluster> clusters;
    private final long writtenNanos = System.nanoTime();

    private Silence(Bench bench, Map<Contender, Cluster> clusters) {
        this.bench = bench;
        this.clusters = clusters;
    }

    static Silence begin(Bench bench, Map<Contender, Cluster> clusters) throws InterruptedException {
        bench.startMissing(Group.SILENCE, clusters);
        bench.once(Group.SILENCE, clusters, cluster -> {
            cluster.join(Ports.freeAddress());
            cluster.follower().ask("listen");
        });
        return new Silence(bench, clusters);
    }

    void finish() throws InterruptedException {
        if (clusters.isEmpty() || !bench.groups().contains(Group.SILENCE)) {
            return;
        }
        TimeUnit.NANOSECONDS.sleep(writtenNanos + bench.size().silence().toNanos() - System.nanoTime());
        bench.once(Group.SILENCE, clusters, cluster -> {
            percentOfACore(cluster.voters());
            percentOfACore(List.of(cluster.follower()));
        });
        for (int run = 0; run < bench.size().runs(); run++) {
            Thread.sleep((long) WINDOW_SPANS * bench.size().spanMillis());
            bench.once(Group.SILENCE, clusters, cluster -> {
                bench.table().add(Row.SILENT_VOTERS, cluster.contender(), percentOfACore(cluster.voters()));
                bench.table()
                        .add(Row.SILENT_FOLLOWER, cluster.contender(), percentOfACore(List.of(cluster.follower())));
            });
        }
    }

    private static double percentOfACore(List<MemberProcess> members) throws IOException {
        double cores = 0;
        for (MemberProcess member : members) {
            cores += member.coresSinceLastCall(threadName -> true);
        }
        return 100 * cores;
    }
}
