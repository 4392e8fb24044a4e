package dev.confab.internal.gossip.membership;

import dev.confab.internal.gossip.membership.FormationMessage.Candidacy;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * A seed seen from another node: the probe that is under way and the last answer. Only the answer to the latest probe
 * counts, and the next probe goes out after that answer, its timeout or a failed send; hence each accepted answer was given
 * later than the one before, however messages overtake each other. The safety of {@link Formation} rests on that.
 * Confined to the node loop.
 */
final class SeedProbe {

    /** The longest back-off after a failed send. It can be short, because the transport dials with a back-off of its own. */
    private static final int RETRY_INTERVALS_MAX = 4;

    private final Seed seed;
    private final long intervalNanos;
    private long probe;
    private boolean isAwaiting;
    private boolean isStarted;
    private long probedAtNanos;
    private long nextNanos;
    private int retryIntervals = 1;
    private @Nullable Candidacy heard;
    private @Nullable String failure;

    SeedProbe(Seed seed, long intervalNanos) {
        this.seed = seed;
        this.intervalNanos = intervalNanos;
    }

    Seed seed() {
        return seed;
    }

    @Nullable
    Candidacy heard() {
        return heard;
    }

    boolean isDue(long nowNanos) {
        return !isStarted || nowNanos - nextNanos >= 0;
    }

    FormationMessage.Probe probe(Random random, long nowNanos) {
        isStarted = true;
        isAwaiting = true;
        probe = random.nextLong();
        probedAtNanos = nowNanos;
        nextNanos = nowNanos + Formation.TIMEOUT_INTERVALS * intervalNanos;
        return new FormationMessage.Probe(probe);
    }

    /** Whether that is the number of the probe under way, which then is over. */
    boolean accept(long number, long nowNanos) {
        if (!isAwaiting || number != probe) {
            return false;
        }
        isAwaiting = false;
        nextNanos = nowNanos + intervalNanos;
        retryIntervals = 1;
        failure = null;
        return true;
    }

    /** If that is the probe under way, the next one is due after a back-off instead of the timeout. */
    void onNotSent(long number) {
        if (isAwaiting && number == probe) {
            nextNanos = probedAtNanos + retryIntervals * intervalNanos;
            retryIntervals = Math.min(2 * retryIntervals, RETRY_INTERVALS_MAX);
        }
    }

    void heard(Candidacy candidacy) {
        heard = candidacy;
    }

    void sent(@Nullable String failure) {
        this.failure = failure;
    }

    /** Why nothing was heard. */
    String silence() {
        return "seed " + seed + ": " + (failure == null ? "no answer yet" : failure);
    }
}
