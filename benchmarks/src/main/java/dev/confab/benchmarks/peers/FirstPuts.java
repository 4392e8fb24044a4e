package dev.confab.benchmarks.peers;

import dev.confab.benchmarks.comparison.Table;

/** The first puts of a new cluster, in code that is hardly compiled: ten single ones, then two seconds at 100 a second. */
final class FirstPuts {

    private static final int SINGLE_PUTS = 10;

    private FirstPuts() {}

    static void measure(Bench bench) throws InterruptedException {
        Size size = bench.size();
        Table<Contender> table = bench.table();
        bench.eachRun(Group.FIRST, contender -> {
            try (Cluster cluster = bench.cluster(contender, Cluster.VOTERS)) {
                cluster.start();
                cluster.listen();
                Thread.sleep(size.spanMillis()); // A first change does not come while three JVMs start.
                long[] single = cluster.propagate(SINGLE_PUTS, size.spanMillis() / SINGLE_PUTS);
                table.add(Row.FIRST_PUT, contender, single[0] / 1e6);
                table.add(Row.TENTH_PUT, contender, single[SINGLE_PUTS - 1] / 1e6);
                table.addLatencies(
                        Row.EARLY_PROPAGATION, contender, cluster.propagate(size.pacedPuts(2), Cluster.PACE_MILLIS));
            }
        });
    }
}
