package dev.confab;

import dev.confab.model.Outcome;
import java.util.List;

/** What sealing a prefix did, and what is left to do. Immutable. */
public final class SealResult {

    private final Outcome outcome;
    private final int plaintextValues;
    private final int valuesOnOldKeys;
    private final List<String> olderNodes;
    private final List<String> silentNodes;

    SealResult(
            Outcome outcome,
            int plaintextValues,
            int valuesOnOldKeys,
            List<String> olderNodes,
            List<String> silentNodes) {
        this.outcome = outcome;
        this.plaintextValues = plaintextValues;
        this.valuesOnOldKeys = valuesOnOldKeys;
        this.olderNodes = List.copyOf(olderNodes);
        this.silentNodes = List.copyOf(silentNodes);
    }

    /** {@link Outcome.Committed}, or {@link Outcome.Unchanged} if the prefix had that key already. */
    public Outcome outcome() {
        return outcome;
    }

    /** How many present values under the prefix are not encrypted. */
    public int plaintextValues() {
        return plaintextValues;
    }

    /** How many present values under the prefix are encrypted to an earlier key. */
    public int valuesOnOldKeys() {
        return valuesOnOldKeys;
    }

    /** Whether there are values of either kind, which {@code reseal()} encrypts to the key. */
    public boolean needsReseal() {
        return plaintextValues > 0 || valuesOnOldKeys > 0;
    }

    /**
     * The living nodes of releases before 0.3.0, sorted. They follow as before, but give applications ciphertext as if it were the value, and
     * what they write under the prefix is refused.
     */
    public List<String> olderNodes() {
        return olderNodes;
    }

    /** The living nodes that did not answer, so that their release is unknown; sorted. Seal to the same key again to ask once more. */
    public List<String> silentNodes() {
        return silentNodes;
    }

    @Override
    public String toString() {
        return "SealResult[outcome=" + outcome + ", plaintextValues=" + plaintextValues + ", valuesOnOldKeys="
                + valuesOnOldKeys + ", olderNodes=" + olderNodes + ", silentNodes=" + silentNodes + "]";
    }
}
