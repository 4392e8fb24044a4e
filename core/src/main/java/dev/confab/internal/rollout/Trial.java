package dev.confab.internal.rollout;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** This node's experience with the candidates of one rollout. Changed on the node loop, but for {@link #fail}; read on any thread. */
final class Trial {

    static final String DIED = "it died after it took the candidates";
    static final int FAULT_CHARS_MAX = 500;

    /** A death within this time after taking the candidates is blamed on them. */
    static final long PROBATION_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** How long a node that is unwell waits for the abort before it returns to the stable values by itself. */
    static final long ABORT_WAIT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final int DEATHS_MAX = 2;

    enum Phase {
        /** The candidates are not shown before the disk knows of them. */
        WAITING,
        /** They are shown; settings and listeners may still be at them. */
        TAKEN,
        APPLIED,
        UNWELL,
        GIVEN_UP
    }

    private final int deaths;
    private final AtomicReference<@Nullable String> fault = new AtomicReference<>();
    private volatile Phase phase;
    private volatile long wellNanos = NodeReport.Finding.NOT_APPLIED;
    private long phaseNanos;
    private long takenNanos;
    private long takenRevision;

    /** Begins after so many deaths with these candidates. */
    Trial(int deaths) {
        this.deaths = deaths;
        this.phase = deaths < DEATHS_MAX ? Phase.WAITING : Phase.GIVEN_UP;
    }

    Phase phase() {
        return phase;
    }

    boolean isShown() {
        return phase != Phase.WAITING && phase != Phase.GIVEN_UP;
    }

    void take(long revision, long nowNanos) {
        takenRevision = revision;
        takenNanos = nowNanos;
        enter(Phase.TAKEN, nowNanos);
    }

    /** The first fault stays. It goes into logs and commits, so it is cut to one line. */
    void fail(String why) {
        fault.compareAndSet(
                null, why.substring(0, Math.min(why.length(), FAULT_CHARS_MAX)).replaceAll("\\p{Cc}", " "));
    }

    /** Goes on to the next phase if that is due. The predicate says whether settings and listeners have all up to a revision. */
    void step(LongPredicate hasTold, HealthChecks checks, long nowNanos) {
        checks.faultSince(takenNanos, nowNanos).ifPresent(this::fail);
        if (phase == Phase.UNWELL) {
            if (nowNanos - phaseNanos >= ABORT_WAIT_NANOS) {
                enter(Phase.GIVEN_UP, nowNanos);
            }
        } else if (fault.get() != null) {
            enter(Phase.UNWELL, nowNanos);
        } else if (phase == Phase.APPLIED) {
            wellNanos = checks.coveredNanos(phaseNanos, nowNanos);
        } else if (hasTold.test(takenRevision)) {
            wellNanos = 0;
            enter(Phase.APPLIED, nowNanos);
        }
    }

    private void enter(Phase next, long nowNanos) {
        phase = next;
        phaseNanos = nowNanos;
    }

    long wellNanos() {
        return wellNanos;
    }

    /** What went wrong, in this run of the node or an earlier one; empty if nothing did. */
    String fault() {
        String earlier =
                deaths < DEATHS_MAX ? DIED : "it was unwell or died twice with the candidates before this start";
        return Objects.requireNonNullElse(fault.get(), deaths == 0 ? "" : earlier);
    }

    /** With how many deaths the next start begins if the process dies now. */
    int deathsIfKilled(long nowNanos) {
        boolean isOnProbation = phase == Phase.WAITING || nowNanos - takenNanos < PROBATION_NANOS;
        return Math.min(DEATHS_MAX, deathsIfClosed() + (isOnProbation ? 1 : 0));
    }

    /** The same if the node is closed. One that was unwell does not try again. */
    int deathsIfClosed() {
        return fault.get() == null ? deaths : DEATHS_MAX;
    }
}
