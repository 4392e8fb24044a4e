package dev.confab.benchmarks.peers;

import dev.confab.benchmarks.comparison.MemberProcess;
import java.util.Map;

/** Reads of 1,000 keys beside a {@code ConcurrentHashMap}. The voters take turns, because the compiler's decisions vary between JVMs. */
final class Reads {

    private Reads() {}

    static void measure(Bench bench, Map<Contender, Cluster> clusters) throws InterruptedException {
        String command = "get " + bench.size().spanMillis() / 2;
        bench.startMissing(Group.GET, clusters);
        for (int run = 0; run < bench.size().runs(); run++) {
            int voter = run % Cluster.VOTERS;
            bench.once(Group.GET, clusters, cluster -> {
                MemberProcess reader = cluster.voters().get(voter);
                reader.ask(command); // the warm-up
                long[] picos = reader.ask(command);
                bench.table().add(Row.GET, cluster.contender(), picos[0] / 1e3);
                bench.table().add(Row.GET_RATIO, cluster.contender(), (double) picos[0] / picos[1]);
            });
        }
    }
}
