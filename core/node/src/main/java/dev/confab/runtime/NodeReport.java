package dev.confab.runtime;

import dev.confab.settings.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What one node says is wrong with it. Long texts are cut off. Immutable.
 *
 * @param node its name
 * @param problem that of its {@link dev.confab.Status}
 * @param rejectedValues the first five values that its settings, listeners and beans reject at present
 * @param rejectedValueCount how many they reject at present
 */
public record NodeReport(
        String node, Optional<String> problem, List<Rejection> rejectedValues, int rejectedValueCount) {

    public NodeReport {
        rejectedValues = List.copyOf(rejectedValues);
    }

    /** The problem and the rejected values, one sentence each; empty if all is well. */
    public List<String> describe() {
        List<String> sentences = new ArrayList<>();
        problem.ifPresent(sentences::add);
        rejectedValues.forEach(rejection -> sentences.add(rejection.toString()));
        if (rejectedValueCount > rejectedValues.size()) {
            sentences.add(rejectedValueCount + " rejected values in all; the node's log names them");
        }
        return List.copyOf(sentences);
    }
}
