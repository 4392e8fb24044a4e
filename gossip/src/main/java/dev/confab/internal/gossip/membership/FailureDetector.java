package dev.confab.internal.gossip.membership;

import dev.confab.gossip.wire.PeerId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Probes one peer per interval; where no answer comes within the timeout, probes it by a connection as well and asks a few
 * others to probe it, and at the end of the interval suspects it (SWIM §3.1, §4.3). Interval and timeout stretch with {@link
 * LocalHealth}; in an {@link Overload}, only the wait for an answer does. Confined to the node loop.
 */
final class FailureDetector {

    private final MemberStates memberStates;
    private final PiggybackBatch piggybackBatch;
    private final MembershipOptions options;
    private final Random random;
    private @Nullable Round current;
    private long nextRoundNanos = -1;

    FailureDetector(
            MemberStates memberStates, PiggybackBatch piggybackBatch, MembershipOptions options, Random random) {
        this.memberStates = memberStates;
        this.piggybackBatch = piggybackBatch;
        this.options = options;
        this.random = random;
    }

    /** Whether a peer was asked and has not answered yet. */
    boolean isWaiting() {
        return current != null && !current.isAnswered;
    }

    /** When it asks for help or probes the next peer, in lived time. */
    long dueNanos() {
        if (current == null || current.isAnswered) {
            return nextRoundNanos;
        }
        return current.hasAskedForHelp ? current.endNanos : current.helpAtNanos;
    }

    void onTick(ClockReading at) {
        if (nextRoundNanos < 0) { // not all nodes of a fleet in step
            nextRoundNanos = at.livedNanos() + (long) (random.nextDouble() * MembershipOptions.PROBE_INTERVAL_NANOS);
        }
        if (current != null && current.isDueForHelp(at)) {
            askForHelp(current);
        }
        if (at.livedNanos() >= dueNanos()) {
            if (current != null) {
                conclude(current, at);
            }
            begin(at, MembershipOptions.isNew(at) || random.nextInt(MembershipOptions.PROBES_PER_DIGEST) == 0);
        }
    }

    /**
     * This node stood still. What was under way says nothing of its target; and a probe at once tells others that it lives, and
     * gets it what they say of it and how far they have come.
     */
    void beginAnew(ClockReading at) {
        begin(at, true);
    }

    /** When that node was asked with that number; absent where it was not, or the answer is too late to matter. */
    OptionalLong askedNanos(PeerId target, long number) {
        return current != null && current.isAbout(target, number)
                ? OptionalLong.of(current.beganNanos)
                : OptionalLong.empty();
    }

    /** An answer of the target, directly or by way of a peer that was asked for help. */
    void onAck(PeerId from, long number) {
        if (current != null && current.isAbout(from, number)) {
            current.isAnswered = true;
        }
    }

    /** A peer that was asked for help had no answer either. */
    void onNack(PeerId from, long number) {
        if (current != null && current.number == number) {
            current.silentHelpers.remove(from);
        }
    }

    private void begin(ClockReading at, boolean isWithDigest) {
        nextRoundNanos = at.livedNanos() + memberStates.health().factor() * MembershipOptions.PROBE_INTERVAL_NANOS;
        current = null;
        Optional<PeerId> target =
                memberStates.turn().next(() -> memberStates.table().rows().keySet(), memberStates::isLivingPeer);
        target.map(memberStates.table()::get).ifPresent(row -> {
            long patience = Math.max(
                    memberStates.health().factor(), memberStates.overload().timeoutFactor());
            long helpAt = at.livedNanos() + patience * options.probeTimeoutNanos();
            long end = at.livedNanos() + patience * MembershipOptions.PROBE_INTERVAL_NANOS;
            current = new Round(row.member().id(), random.nextLong(), at.nowNanos(), helpAt, end);
            piggybackBatch.probe(row.member(), current.number, isWithDigest);
        });
    }

    /** Without a digest: a peer that is slow to answer should not compare tables too. */
    private void askForHelp(Round round) {
        round.hasAskedForHelp = true;
        Optional.ofNullable(memberStates.table().get(round.target))
                .ifPresent(
                        row -> piggybackBatch.probeByConnection(row.member(), round.number, /* isWithDigest= */ false));
        List<PeerId> helpers = memberStates
                .turn()
                .pick(MembershipOptions.HELPERS, peer -> memberStates.isLivingPeer(peer) && !peer.equals(round.target));
        round.silentHelpers.addAll(helpers);
        helpers.forEach(helper -> piggybackBatch.probeRequest(helper, round.number, round.target));
    }

    /** A failure that all helpers confirm is the target's; where one of them was silent, too, it may be this node's. */
    private void conclude(Round round, ClockReading at) {
        if (round.isAnswered) {
            memberStates.health().better();
            return;
        }
        if (memberStates.isTransferring(round.target)) {
            return;
        }
        if (!round.silentHelpers.isEmpty()) {
            memberStates.health().worse();
        }
        memberStates.suspect(round.target, at);
    }

    /** One probe, from its sending to the end of the interval. */
    private static final class Round {

        private final PeerId target;
        private final long number;
        private final long beganNanos;
        private final long helpAtNanos;
        private final long endNanos;
        private final Set<PeerId> silentHelpers = new HashSet<>();
        private boolean hasAskedForHelp;
        private boolean isAnswered;

        private Round(PeerId target, long number, long beganNanos, long helpAtNanos, long endNanos) {
            this.target = target;
            this.number = number;
            this.beganNanos = beganNanos;
            this.helpAtNanos = helpAtNanos;
            this.endNanos = endNanos;
        }

        private boolean isDueForHelp(ClockReading at) {
            return !isAnswered && !hasAskedForHelp && at.livedNanos() >= helpAtNanos;
        }

        private boolean isAbout(PeerId peer, long probe) {
            return target.equals(peer) && number == probe;
        }
    }
}
