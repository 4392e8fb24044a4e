package dev.confab.internal.gossip.membership;

import java.time.Duration;
import java.util.List;

/** Membership options with times that no node has. */
public final class MembershipVariants {

    public static final MembershipOptions DEFAULT = MembershipOptions.of(List.of(), MembershipOptions.MEMBERS_MAX);

    private MembershipVariants() {}

    public static MembershipOptions retention(Duration retention) {
        return of(DEFAULT.probeTimeoutNanos(), retention.toNanos());
    }

    public static MembershipOptions probeTimeout(Duration timeout) {
        return of(timeout.toNanos(), DEFAULT.retentionNanos());
    }

    private static MembershipOptions of(long probeTimeoutNanos, long retentionNanos) {
        return new MembershipOptions(DEFAULT.seeds(), probeTimeoutNanos, retentionNanos, DEFAULT.membersMax());
    }
}
