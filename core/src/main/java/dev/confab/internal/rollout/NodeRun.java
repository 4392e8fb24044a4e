package dev.confab.internal.rollout;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.Member;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** One run of a node of the audience, from its start to its end, as a voter saw it. {@link Fleet} changes it. Confined to the node loop. */
final class NodeRun {

    Member member;
    final long seenNanos;

    /** It started during the rollout. */
    final boolean isNewcomer;

    /** No earlier run had its name. */
    boolean isFirstOfItsName = true;

    /** It had the candidates from its start on, so it has tried what an application reads only then. */
    final boolean hasStartedWithCandidates;

    /** The keys for which it counts as a reader. Those of its last run stay: a node that is starting reports none. */
    final BitSet reads = new BitSet();

    /** What its reports name as their start; null before the first. */
    @Nullable
    Long start;

    boolean isIncluded;

    /** The candidates cannot reach its application. */
    boolean isUnaffected;

    long takenNanos;

    /** Since when it is well with the candidates. Without reports, as on a voter that does not lead, since it took them. */
    long wellSinceNanos;

    /** How often it restarted during this step without saying goodbye. */
    int crashes;

    boolean hasEnded;
    long endedNanos;

    NodeRun(Member member, boolean isNewcomer, boolean isIncluded, long nowNanos) {
        this.member = member;
        this.seenNanos = nowNanos;
        this.isNewcomer = isNewcomer;
        this.hasStartedWithCandidates = isNewcomer && isIncluded;
        include(isIncluded, nowNanos);
    }

    void include(boolean isIncludedNow, long nowNanos) {
        if (isIncludedNow && !isIncluded) {
            takenNanos = nowNanos;
            wellSinceNanos = nowNanos;
        }
        isIncluded = isIncludedNow;
    }

    PeerId id() {
        return member.id();
    }

    /** Whether it has the candidates, or had them when it ended. */
    boolean isHolder() {
        return isIncluded && !isUnaffected;
    }

    boolean isOfSameApplicationAs(NodeRun other) {
        return application().equals(other.application());
    }

    String application() {
        return NodeAudience.application(member);
    }

    /** For how long it has been well with the candidates, or was when it ended. */
    long wellNanos(long nowNanos) {
        return (hasEnded ? endedNanos : nowNanos) - wellSinceNanos;
    }

    boolean readsAllOf(NodeRun other) {
        return other.reads.stream().allMatch(reads::get);
    }
}
