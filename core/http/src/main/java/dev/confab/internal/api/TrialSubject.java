package dev.confab.internal.api;

import dev.confab.internal.flags.SubjectTexts;
import dev.confab.internal.state.rollout.AudienceHash;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The subject that a request tries. Immutable.
 *
 * @param values its id and the values of its labels; no other item of a list can matter
 */
record TrialSubject(SubjectTexts texts, Set<String> values) {

    static final int LABELS_MAX = 100;
    static final int CHARS_MAX = 1_000;

    static TrialSubject of(Optional<String> id, Map<String, List<String>> labels) {
        if (labels.containsKey("id")) {
            throw new IllegalArgumentException("no label can be named id; give it as the subject's id");
        } else if (labels.values().stream().mapToLong(List::size).sum() > LABELS_MAX) {
            throw new IllegalArgumentException("a trial takes at most " + LABELS_MAX + " labels; leave some out");
        }
        Set<String> values = new HashSet<>(id.stream().toList());
        labels.values().forEach(values::addAll);
        if (values.stream().anyMatch(value -> value.length() > CHARS_MAX)) {
            throw new IllegalArgumentException(
                    "an id or label of a trial may have at most " + CHARS_MAX + " characters");
        }
        SubjectTexts texts =
                id.map(text -> SubjectTexts.ofId(text, AudienceHash.of(text))).orElse(SubjectTexts.NONE);
        for (Map.Entry<String, List<String>> label : labels.entrySet()) {
            for (String value : label.getValue()) {
                texts = texts.with(label.getKey(), value);
            }
        }
        return new TrialSubject(texts, values);
    }
}
