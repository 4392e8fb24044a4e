package dev.confab.cli.migrate;

import dev.confab.internal.state.KeyGroups;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The keys of {@code --secret} or {@code --not-secret}, in any spelling; {@code *} stands for any text. Immutable. */
final class KeyPatterns {

    private final Map<String, Pattern> patterns = new LinkedHashMap<>();
    private final Set<String> uniformKeys;

    KeyPatterns(List<String> keys) {
        for (String key : keys) {
            // A uniform key has no dashes between words, so *-url must not ask for one.
            String uniform = KeyGroups.uniform(key.replace("[*]", ".*").replaceAll("[-_]?\\*[-_]?", "*"));
            patterns.put(key, Pattern.compile(Pattern.quote(uniform).replace("*", "\\E.*\\Q")));
        }
        this.uniformKeys = keys.stream().map(KeyGroups::uniform).collect(Collectors.toSet());
    }

    boolean isEmpty() {
        return patterns.isEmpty();
    }

    boolean matches(String uniform) {
        return patterns.values().stream()
                .anyMatch(pattern -> pattern.matcher(uniform).matches());
    }

    /** Whether the key was given in full, not by a {@code *}. */
    boolean hasInFull(String uniform) {
        return uniformKeys.contains(uniform);
    }

    /** The patterns that match no key of any source, as they were typed. */
    Stream<String> unmatched(List<Answer> answers) {
        Set<String> keys = answers.stream()
                .flatMap(Answer::entries)
                .map(entry -> KeyGroups.uniform(entry.getKey()))
                .collect(Collectors.toSet());
        return patterns.entrySet().stream()
                .filter(pattern -> keys.stream().noneMatch(pattern.getValue().asMatchPredicate()))
                .map(Map.Entry::getKey);
    }
}
