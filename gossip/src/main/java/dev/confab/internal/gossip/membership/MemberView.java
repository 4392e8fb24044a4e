package dev.confab.internal.gossip.membership;

import dev.confab.gossip.membership.MemberState;
import dev.confab.gossip.wire.Head;
import java.time.Duration;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * What this node knows of a member at one moment: the record, and what it heard from the member itself. Immutable.
 *
 * @param member the record
 * @param probePayload what it told last; null if it told this node nothing yet
 * @param heardNanos when that was, on the clock that this node's protocols are stepped by; means nothing without a pulse
 * @param goneNanos since when it is gone, on the same clock; for a peer that is not gone, when its record last changed
 */
public record MemberView(Member member, @Nullable ProbePayload probePayload, long heardNanos, long goneNanos) {

    /** For how long a dead member counts as {@linkplain #hasVanished vanished}. */
    private static final Duration VANISHED_FOR = Duration.ofHours(1);

    /** Longer than the members take to find each other again after a partition. */
    private static final Duration STEADY_AFTER = Duration.ofSeconds(10);

    /** Whether this peer is alive, and has not lately joined, returned or refuted a suspicion. */
    boolean isSteady(long nowNanos) {
        return member.state() == MemberState.ALIVE && nowNanos - goneNanos >= STEADY_AFTER.toNanos();
    }

    /** Whether it stopped answering lately without leaving: it may have died, or be running behind a partition. */
    public boolean hasVanished(long nowNanos) {
        return member.state() == MemberState.DEAD && nowNanos - goneNanos < VANISHED_FOR.toNanos();
    }

    /** How far it had come when it was last heard; the empty head if it never was. */
    public Head head() {
        return probePayload == null ? Head.EMPTY : probePayload.head();
    }

    /** Whether it voted when it was last heard. */
    public boolean isVoter() {
        return probePayload != null && probePayload.isVoter();
    }

    /** When it was last heard, on the clock that this node's protocols are stepped by; absent if it never was. */
    public OptionalLong lastHeardNanos() {
        return probePayload == null ? OptionalLong.empty() : OptionalLong.of(heardNanos);
    }

    MemberView with(Member record, long sinceNanos) {
        return new MemberView(record, probePayload, heardNanos, sinceNanos);
    }
}
