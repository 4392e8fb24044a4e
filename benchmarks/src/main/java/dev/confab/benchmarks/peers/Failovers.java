package dev.confab.benchmarks.peers;

import dev.confab.benchmarks.comparison.MemberProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * How long writes stand still after the leader is killed and, once it is back, after the next leader is stopped and so looks alive. Both
 * other voters try a put every 20 ms, and after ten seconds every 2.5 s. The time is from the signal to the first acknowledgement of a put
 * that was called after it.
 */
final class Failovers {

    /** A failover that takes longer goes on in the background: it waits for a timeout, not for the processor. */
    private static final int FOREGROUND_MILLIS_MAX = 2_000;

    private record Outage(Cluster cluster, List<MemberProcess> survivors, long signalledNanos) {

        boolean isOver() {
            return survivors.stream().allMatch(MemberProcess::hasAnswer);
        }

        double awaitSeconds() throws InterruptedException {
            long nanos = Long.MAX_VALUE;
            for (MemberProcess survivor : survivors) {
                nanos = Math.min(nanos, survivor.answer()[0] - signalledNanos);
            }
            return nanos / 1e9;
        }
    }

    private final Bench bench;
    private final List<Cluster> clusters = new ArrayList<>();
    private final List<Outage> unfinished = new ArrayList<>();

    private Failovers(Bench bench) {
        this.bench = bench;
    }

    static Failovers begin(Bench bench) throws InterruptedException {
        Failovers failovers = new Failovers(bench);
        bench.eachRun(Group.FAILOVER, failovers::measure);
        return failovers;
    }

    void finish() throws InterruptedException {
        for (Outage outage : unfinished) {
            bench.attempt(Group.FAILOVER, outage.cluster().contender(), contender -> record(outage));
        }
        clusters.forEach(Cluster::close);
    }

    private void measure(Contender contender) throws IOException, InterruptedException {
        Cluster cluster = bench.cluster(contender, Cluster.VOTERS);
        clusters.add(cluster);
        cluster.startFilled();
        MemberProcess leader = cluster.leader();
        bench.table().add(Row.KILL, contender, signal(cluster, leader, "KILL").awaitSeconds());
        bench.table().add(Row.VOTER_RESTART, contender, cluster.restart(leader));

        Outage outage = signal(cluster, cluster.leader(), "STOP");
        for (int waited = 0; waited < FOREGROUND_MILLIS_MAX && !outage.isOver(); waited += 50) {
            Thread.sleep(50);
        }
        if (outage.isOver()) {
            record(outage);
        } else {
            unfinished.add(outage);
        }
    }

    private Outage signal(Cluster cluster, MemberProcess leader, String signal)
            throws IOException, InterruptedException {
        List<MemberProcess> survivors = cluster.votersExcept(leader);
        for (MemberProcess survivor : survivors) {
            survivor.ask("probe");
        }
        Thread.sleep(bench.size().spanMillis() / 2);
        long signalledNanos = leader.signal(signal);
        survivors.forEach(survivor -> survivor.send("recovered"));
        return new Outage(cluster, survivors, signalledNanos);
    }

    private void record(Outage outage) throws InterruptedException {
        bench.table().add(Row.STOP, outage.cluster().contender(), outage.awaitSeconds());
        outage.cluster().close();
    }
}
