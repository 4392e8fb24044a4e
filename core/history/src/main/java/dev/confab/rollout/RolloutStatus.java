package dev.confab.rollout;

import dev.confab.history.Comparison;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;

/** A rollout as one node knows it. Its {@code toString} is one line without values. Immutable. */
public interface RolloutStatus {

    String id();

    RolloutPhase phase();

    /** The number of the present step, from 1; 0 before the first. */
    int step();

    /** Phase and step for people, for instance {@code running, step 2 of 3 (10%)}. */
    String progress();

    /** Why it came to this phase or step: the leader's evidence, or who decided; may be empty. */
    String note();

    /** The commit that changed or ended it last. */
    long revision();

    List<Step> steps();

    Audience audience();

    /** How long each step is observed. */
    Duration observation();

    String author();

    String reason();

    Instant started();

    /** The namespaces of its keys, sorted. */
    List<String> namespaces();

    /** The stable values against the candidates, by namespace. Empty after its end; the audit has them then. Sealed values are plaintext
     * if this node can decrypt them, and {@linkplain Comparison#isSealed never printed}. */
    SortedMap<String, Comparison> changes();

    /**
     * The living nodes that are to have the candidates, sorted; empty after its end. In a rollout for requests these include other nodes
     * that lack a grant or a key, since only asking them shows that.
     */
    List<String> nodes();

    /** The other living nodes, each with the reason why not, for people; empty after its end. */
    SortedMap<String, String> otherNodes();

    /** Whether this node shows the candidates, to all reads or to some requests. */
    boolean isActiveHere();

    /** Whether this node has the candidates and why, for people; empty after its end. */
    String localState();

    /**
     * After an abort: the holders that have stopped answering and are not known to have heard of it, sorted. If they are only cut off, they
     * keep the candidates until they are back. Empty in other phases.
     */
    default List<String> cutOffHolders() {
        return List.of();
    }
}
