package dev.confab.internal.gossip.membership;

import java.time.Duration;
import java.util.List;

/**
 * The settings of {@link Membership}. Immutable.
 *
 * @param seeds the seeds, this node itself perhaps among them; at most {@link Seed#SEEDS_MAX}
 * @param probeTimeoutNanos how long a probe waits for its answer before others are asked to help; longer than a round trip
 * @param retentionNanos for how long those that are gone are remembered; longer than the longest partition that is to heal by itself
 * @param membersMax how many members the table takes, this node and the gone included; the gone make room for newcomers
 */
public record MembershipOptions(List<Seed> seeds, long probeTimeoutNanos, long retentionNanos, int membersMax) {

    /** How many members a table takes, unless each of them needs a connection. */
    public static final int MEMBERS_MAX = 10_000;

    /** The pause between two probes of one node. */
    static final long PROBE_INTERVAL_NANOS = 1_000_000_000L;

    /** The pause between two tellings of news, while there are any. */
    static final long NEWS_INTERVAL_NANOS = 200_000_000L;

    /** The pause between two probes of seeds that were not heard of, or of the dead. */
    static final long REUNION_INTERVAL_NANOS = 10_000_000_000L;

    /** How many peers are asked to probe one that does not answer: k in SWIM §3.1. */
    static final int HELPERS = 3;

    /** How many peers are told news at once. */
    static final int NEWS_FANOUT = 3;

    /** How often news are told: λ in λ · log10(N + 1). */
    static final int TELLINGS_FACTOR = 4;

    /** In how many probes, on average, the digest of the table travels once. */
    static final int PROBES_PER_DIGEST = 5;

    /** How many times longer the first accuser waits than one with all confirmations: β in Lifeguard §IV. */
    static final int SUSPICION_MAX_FACTOR = 2;

    /** For how many intervals a node is new. */
    private static final int NEW_FOR_INTERVALS = 5;

    /** The shortest suspicion, in probe intervals. */
    private static final double SUSPICION_INTERVALS_MIN = 3;

    /** @throws IllegalArgumentException if a limit is not kept, or the timeout leaves no time for the help of others */
    public MembershipOptions {
        if (seeds.size() > Seed.SEEDS_MAX) {
            throw new IllegalArgumentException("seeds must be at most " + Seed.SEEDS_MAX + ", were " + seeds.size());
        }
        if (membersMax < 1) {
            throw new IllegalArgumentException("membersMax must be >= 1, was " + membersMax);
        }
        if (probeTimeoutNanos >= PROBE_INTERVAL_NANOS) {
            throw new IllegalArgumentException("probeTimeout must be shorter than probeInterval, were "
                    + Duration.ofNanos(probeTimeoutNanos) + " and " + Duration.ofNanos(PROBE_INTERVAL_NANOS));
        }
        seeds = List.copyOf(seeds);
    }

    /** Returns the options of a node: a probe times out after half a second, and the dead are remembered for a day. */
    public static MembershipOptions of(List<Seed> seeds, int membersMax) {
        return new MembershipOptions(
                seeds, Duration.ofMillis(500).toNanos(), Duration.ofHours(24).toNanos(), membersMax);
    }

    /**
     * Whether a node is new at that moment of its life: then it compares its table with every probe, and does not tell on what
     * it learns from tables, for it is the last to learn it.
     */
    static boolean isNew(ClockReading at) {
        return at.livedNanos() <= NEW_FOR_INTERVALS * PROBE_INTERVAL_NANOS;
    }

    /**
     * How long a member that all accuse is suspect before it is dead: log10(N) intervals (Lifeguard §III-B with α = 1), 3 at
     * least, so that a garbage collection of a few seconds is lived through.
     */
    static long suspicionMinNanos(int living) {
        double intervals = Math.max(SUSPICION_INTERVALS_MIN, Math.log10(Math.max(1, living)));
        return (long) (intervals * PROBE_INTERVAL_NANOS);
    }
}
