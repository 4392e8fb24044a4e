package dev.confab.internal.rollout;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.rollout.Step;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One run of a node of the audience, from its start to its end, as a voter saw it. {@link Fleet} changes it. Confined to the node loop. */
final class NodeRun {

    /** For how long after it joined a node may still be reading its configuration for the first time. */
    static final long STARTING_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** When in its run a node took the candidates, earliest first. Only a start tries what an application reads at its start. */
    enum Taken {
        BEFORE_START,
        WHILE_STARTING,
        WHILE_RUNNING
    }

    /** How surely the change reaches a node, least first. */
    enum Reach {
        /** It has not reported on the rollout. */
        UNKNOWN,
        /** Only with a plain {@code get} of a namespace, which cannot be seen. */
        POSSIBLE,
        LAYER,
        READER
    }

    final String application;
    final long seenNanos;

    /** It started during the rollout. */
    final boolean isNewcomer;

    /** The keys for which it, or an earlier run of its name, has counted as a reader. A node that starts or closes reports none. */
    final BitSet everRead = new BitSet();

    /** The keys for which it counts as a reader now. */
    BitSet reads = everRead;

    /** The highest that it, or an earlier run of its name, has reported. */
    Reach reach = Reach.UNKNOWN;

    Member member;

    /** What its reports name as their start; null before the first. */
    @Nullable
    Long start;

    /** The certificate that answered last under its name; null before the first answer. */
    @Nullable
    String certificate;

    /** The prefixes for which it has a key; null before the first answer. */
    @Nullable
    List<String> keyPrefixes;

    /** The grants and its keys let it take part. Otherwise nothing that it says or does counts. */
    boolean isPermitted;

    /** No earlier run had its name. */
    boolean hasNewName;

    boolean isIncluded;

    /** The candidates cannot reach its application. */
    boolean isUnaffected;

    Taken taken = Taken.WHILE_RUNNING;
    long takenNanos;

    /** Since when it is well with the candidates. Without reports, as on a voter that does not lead, since it took them. */
    long wellSinceNanos;

    /** How often it restarted during this step without saying goodbye. */
    int crashes;

    boolean hasEnded;
    long endedNanos;

    NodeRun(Member member, boolean isNewcomer, long nowNanos) {
        this.member = member;
        this.application = NodeAudience.application(member);
        this.seenNanos = nowNanos;
        this.isNewcomer = isNewcomer;
    }

    void take(long nowNanos) {
        isIncluded = true;
        takenNanos = nowNanos;
        wellSinceNanos = nowNanos;
        if (!isNewcomer || nowNanos - seenNanos >= STARTING_NANOS) {
            taken = Taken.WHILE_RUNNING;
        } else {
            taken = nowNanos == seenNanos ? Taken.BEFORE_START : Taken.WHILE_STARTING;
        }
    }

    PeerId id() {
        return member.id();
    }

    /** Whether it has the candidates, or had them when it ended. */
    boolean isHolder() {
        return isIncluded && isPermitted && !isUnaffected;
    }

    boolean mayHaveStartedWithCandidates() {
        return taken != Taken.WHILE_RUNNING;
    }

    boolean isOfSameApplicationAs(NodeRun other) {
        return application.equals(other.application);
    }

    /** For how long it has been well with the candidates, or was when it ended. */
    long wellNanos(long nowNanos) {
        return (hasEnded ? endedNanos : nowNanos) - wellSinceNanos;
    }

    Map<String, String> labels() {
        return member.nodeMetadata().labels();
    }

    /** Whether it has the label that the step names; true if that names none. */
    boolean hasLabelOf(Step step) {
        return step.label().stream().allMatch(labels().entrySet()::contains);
    }
}
