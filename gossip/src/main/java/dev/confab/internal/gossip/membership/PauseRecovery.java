package dev.confab.internal.gossip.membership;

import java.util.Random;

/**
 * Asks around after a pause. Others may hold this node for dead by then, and push nothing to it before the word that it lives
 * has gone round. Until then it probes a few peers as often as news are told: that brings back how far each of them has come
 * by now, which the one probe of the {@link FailureDetector} cannot, if something is committed just after it. No verdict comes
 * of these probes: whether the target lives is not what they ask. Confined to the node loop.
 */
final class PauseRecovery {

    /** For how many tellings of news: as many as word takes to reach all of 10,000, and two to hear of what is said here. */
    static final int TIMES = 10;

    private final MemberStates memberStates;
    private final PiggybackBatch piggybackBatch;
    private final Random random;
    private int left;
    private long nextNanos;

    PauseRecovery(MemberStates memberStates, PiggybackBatch piggybackBatch, Random random) {
        this.memberStates = memberStates;
        this.piggybackBatch = piggybackBatch;
        this.random = random;
    }

    /** This node stood still. */
    void begin(ClockReading at) {
        left = TIMES;
        nextNanos = at.livedNanos() + MembershipOptions.NEWS_INTERVAL_NANOS;
    }

    /** When it asks next, in lived time. */
    long dueNanos() {
        return left > 0 ? nextNanos : Long.MAX_VALUE;
    }

    /** Stops if the pause was part of a shortage, which more probes would make worse. */
    void onTick(ClockReading at) {
        if (memberStates.overload().isOverloaded()) {
            left = 0;
        }
        if (left > 0 && at.livedNanos() >= nextNanos) {
            left--;
            nextNanos = at.livedNanos() + MembershipOptions.NEWS_INTERVAL_NANOS;
            memberStates.turn().pick(MembershipOptions.NEWS_FANOUT, memberStates::isLivingPeer).stream()
                    .map(memberStates.table()::get)
                    .forEach(row -> piggybackBatch.probe(row.member(), random.nextLong(), false));
        }
    }
}
