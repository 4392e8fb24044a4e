package dev.confab.benchmarks.peers;

import dev.confab.benchmarks.Ports;
import dev.confab.benchmarks.comparison.MemberProcess;
import dev.confab.benchmarks.comparison.Table;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Puts in compiled code: first on three voters alone, then with listeners and a follower, then with listeners only. */
final class WarmPuts {

    private static final int FOLLOWER_SPANS_MAX = 20;

    /**
     * The warm-up of listeners waits for them after so many puts. With {@code send_commits_immediately}, jgroups-raft answers each
     * acknowledgement with a message to each member that lags, so an unbroken stream of puts can overflow its queue.
     */
    private static final int BURST = 25;

    private final Size size;
    private final Table<Contender> table;

    private WarmPuts(Bench bench) {
        this.size = bench.size();
        this.table = bench.table();
    }

    static void measure(Bench bench, Map<Contender, Cluster> clusters) throws InterruptedException {
        WarmPuts puts = new WarmPuts(bench);
        bench.startMissing(Group.WARM, clusters);
        bench.once(Group.WARM, clusters, puts::warmUpVoters);
        bench.eachRun(Group.WARM, clusters, puts::measureLeader);
        bench.once(Group.WARM, clusters, puts::warmUpListeners);
        bench.eachRun(Group.WARM, clusters, puts::measureFollower);
        bench.once(Group.WARM, clusters, WarmPuts::dismissFollower);
        bench.eachRun(Group.WARM, clusters, puts::measurePropagation);
    }

    /** Writes until the compilers are nearly idle. How long that takes differs much between the products. */
    private void warmUpVoters(Cluster cluster) throws InterruptedException {
        MemberProcess leader = cluster.leader();
        for (int spans = 0; spans < size.warmUpSpansMax(); spans += 2) {
            long compiledMillis = cluster.askVoters("compiled");
            leader.ask("flood " + size.spanMillis());
            leader.ask("serial " + size.spanMillis());
            if (cluster.askVoters("compiled") - compiledMillis < size.spanMillis() / 2) {
                return;
            }
        }
        table.remark(
                cluster.contender() + " was still compiling when the warm-up ended; `--warm-up` allows more time.");
    }

    private void measureLeader(Cluster cluster) throws InterruptedException {
        Contender contender = cluster.contender();
        MemberProcess leader = cluster.leader();
        Thread.sleep(size.spanMillis()); // The previous contender may still compact or compile.
        table.addLatencies(Row.PUT, contender, leader.ask("serial " + 2 * size.spanMillis()));
        cluster.askVoters("allocated");
        long[] putsAndNanos = leader.ask("flood " + 3 * size.spanMillis());
        table.add(Row.RATE, contender, putsAndNanos[0] * 1e9 / putsAndNanos[1]);
        if (contender != Contender.ETCD) {
            table.add(Row.ALLOCATION, contender, cluster.askVoters("allocated") / 1e3 / putsAndNanos[0]);
        }
    }

    private void warmUpListeners(Cluster cluster) throws IOException, InterruptedException {
        if (hasFollower(cluster)) {
            cluster.join(Ports.freeAddress());
            cluster.follower().ask("listen");
        }
        cluster.listen();
        int spans = Math.min(size.warmUpSpansMax() / 4, FOLLOWER_SPANS_MAX);
        long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos((long) spans * size.spanMillis());
        // With send_commits_immediately, each answer causes more messages while a voter lags, so a burst overflows
        // jgroups-raft's queue.
        int burst = cluster.contender() == Contender.JGROUPS_RAFT ? 1 : BURST;
        do {
            cluster.propagate(burst, 1);
            if (hasFollower(cluster)) {
                cluster.awaitFollower(burst);
            }
        } while (System.nanoTime() - endNanos < 0);
    }

    /** With {@code send_commits_immediately} and a learner, the queue of jgroups-raft's leader overflows. */
    private static boolean hasFollower(Cluster cluster) {
        return cluster.contender() != Contender.JGROUPS_RAFT;
    }

    private static void dismissFollower(Cluster cluster) throws InterruptedException {
        if (hasFollower(cluster)) {
            cluster.follower().leave();
        }
    }

    private void measureFollower(Cluster cluster) throws IOException, InterruptedException {
        if (!hasFollower(cluster)) {
            return;
        }
        int commits = size.pacedPuts(1);
        cluster.follower().coresSinceLastCall(WarmPuts::isNoCompiler);
        long startNanos = System.nanoTime();
        cluster.propagate(commits, Cluster.PACE_MILLIS);
        double processorNanos =
                cluster.follower().coresSinceLastCall(WarmPuts::isNoCompiler) * (System.nanoTime() - startNanos);
        cluster.awaitFollower(commits);
        table.add(Row.FOLLOWER_TIME, cluster.contender(), processorNanos / 1e3 / commits);
    }

    private static boolean isNoCompiler(String threadName) {
        return !threadName.matches("C[12] Compiler.*");
    }

    private void measurePropagation(Cluster cluster) throws InterruptedException {
        table.addLatencies(
                Row.WARM_PROPAGATION, cluster.contender(), cluster.propagate(size.pacedPuts(2), Cluster.PACE_MILLIS));
    }
}
