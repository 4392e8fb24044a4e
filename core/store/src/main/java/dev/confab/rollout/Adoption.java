package dev.confab.rollout;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Which nodes have applied a revision, by their names. Immutable.
 *
 * @param isReached whether the awaited share has applied it
 * @param applied their settings show it, and their listeners were told and have returned or thrown
 * @param rejecting a setting does not take one of its values, or the node has keys and none decrypts it; with the reason
 * @param pending they answered, but do not have it yet, or a listener has not returned
 * @param silent they did not answer, or their release does not know the question
 */
public record Adoption(
        long revision,
        boolean isReached,
        List<String> applied,
        SortedMap<String, String> rejecting,
        List<String> pending,
        List<String> silent) {

    public Adoption {
        applied = applied.stream().sorted().toList();
        rejecting = Collections.unmodifiableSortedMap(new TreeMap<>(rejecting));
        pending = pending.stream().sorted().toList();
        silent = silent.stream().sorted().toList();
    }
}
