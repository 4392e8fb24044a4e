package dev.confab.faulttest.fault;

import dev.confab.faulttest.environment.Preload;
import dev.confab.faulttest.process.ProcessCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;

/** A wall clock that steps by an hour, forward or back, and steps back again when the fault is over. */
final class ClockFault implements Fault {

    private static final long HOUR_SECONDS = 3600;

    @Override
    public String asked() {
        return "clock";
    }

    @Override
    public Optional<String> missing() {
        return Preload.missing();
    }

    @Override
    public Needs needs() {
        return Needs.PRELOAD;
    }

    @Override
    public String strike(ProcessCluster cluster, Random random) {
        int number = random.nextBoolean() ? cluster.leaderOr(random) : random.nextInt(cluster.size());
        long seconds = random.nextBoolean() ? HOUR_SECONDS : -HOUR_SECONDS;
        cluster.preload().stepClock(number, seconds);
        return "clock of node " + number + " steps by " + seconds + " s";
    }

    /** The clients write all the time, so a leader that believed its clock has moved the log's time by now. */
    @Override
    public void verify(ProcessCluster cluster) {
        Instant logTime = cluster.askAny(() -> "time", Duration.ofSeconds(10))
                .map(answer -> Instant.parse(answer.substring("ok".length()).strip()))
                .orElseThrow(() -> new Broken("no node says the log's time"));
        if (logTime.isAfter(Instant.now().plus(Duration.ofMinutes(1)))) {
            throw new Broken("the log's time is " + logTime + " at " + Instant.now());
        }
    }

    @Override
    public void heal(ProcessCluster cluster) {
        for (int i = 0; i < cluster.size(); i++) {
            cluster.preload().heal(i);
        }
    }
}
