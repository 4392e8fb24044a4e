package dev.confab.internal.rollout;

import java.time.Duration;
import java.util.BitSet;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** This node's experience with the candidates of one rollout. Changed on the node loop, but for {@link #fail}; read on any thread. */
final class Trial {

    static final int FAULT_CHARS_MAX = 500;

    /** An end within this time after taking the candidates is blamed on them. */
    static final long PROBATION_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** How long a node that is unwell waits for the abort before it returns to the stable values by itself. */
    static final long ABORT_WAIT_NANOS = TimeUnit.SECONDS.toNanos(10);

    enum Phase {
        /** Not shown until the trials file is written. */
        WAITING,
        /** They are shown; settings and listeners may still be processing them. */
        TAKEN,
        APPLIED,
        UNWELL,
        GIVEN_UP
    }

    private final LastRun lastRun;
    private final long observationNanos;
    private final AtomicReference<@Nullable String> fault = new AtomicReference<>();
    private volatile Phase phase;
    private volatile long wellNanos = NodeReport.Finding.NOT_APPLIED;
    private volatile int servedStep;
    private int servingStep;
    private long servingNanos;
    private long phaseNanos;
    private long takenNanos;
    private long takenRevision;

    Trial(LastRun lastRun, Duration observation) {
        this.lastRun = lastRun;
        this.observationNanos = observation.toNanos();
        this.phase = lastRun.allowsAnotherTry() ? Phase.WAITING : Phase.GIVEN_UP;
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
                null, why.substring(0, Math.min(why.length(), FAULT_CHARS_MAX)).replaceAll("[\\p{Cc}\\p{Cs}]", " "));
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
        } else if (hasTold.test(takenRevision)) { // each time: a listener that is added later may block
            stayWell(checks, nowNanos);
        }
    }

    private void stayWell(HealthChecks checks, long nowNanos) {
        if (phase == Phase.TAKEN) {
            enter(Phase.APPLIED, nowNanos);
        }
        wellNanos = checks.coveredNanos(phaseNanos, nowNanos);
        if (checks.coveredNanos(servingNanos, nowNanos) >= observationNanos) {
            servedStep = servingStep;
        }
    }

    /** A request has read a candidate during that step. Its observation begins with the first. */
    void onServed(int step, long nowNanos) {
        if (step > servingStep) {
            servingStep = step;
            servingNanos = nowNanos;
        }
    }

    private void enter(Phase next, long nowNanos) {
        phase = next;
        phaseNanos = nowNanos;
    }

    NodeReport.Finding finding(BitSet keysRead) {
        return new NodeReport.Finding(keysRead, wellNanos, servedStep, fault());
    }

    /** What went wrong, in this run of the node or the last; empty if nothing did. */
    String fault() {
        return Objects.requireNonNullElse(fault.get(), lastRun.fault());
    }

    /** What the next start has to know if this run ends now, {@code CLOSED} or {@code DIED}. */
    LastRun ifEnded(LastRun how, long nowNanos) {
        if (fault.get() != null) {
            return LastRun.UNWELL;
        } else if (!lastRun.allowsAnotherTry()) {
            return lastRun;
        } else if (phase != Phase.WAITING && nowNanos - takenNanos >= PROBATION_NANOS) {
            return LastRun.WELL;
        }
        return lastRun == LastRun.WELL ? how : LastRun.ENDED_TWICE;
    }
}
