package dev.confab.cli;

import dev.confab.history.Comparison;
import dev.confab.internal.text.Escapes;
import dev.confab.internal.text.Passwords;
import dev.confab.schema.Violation;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Comparisons as commands print them, secrets hidden. */
final class Differences {

    static final String HIDDEN = Passwords.HIDDEN;

    private Differences() {}

    /** In the style of a unified diff; empty if nothing differs. */
    static String text(Collection<Comparison> comparisons) {
        return comparisons.stream()
                .flatMap(comparison -> comparison.toText().lines())
                .map(line -> Escapes.line(line) + "\n")
                .collect(Collectors.joining());
    }

    /** An object for each key that differs. */
    static List<Map<String, Object>> json(Collection<Comparison> comparisons) {
        return comparisons.stream()
                .flatMap(comparison -> comparison.keys().stream().map(key -> change(comparison, key)))
                .toList();
    }

    static int keys(Collection<Comparison> comparisons) {
        return comparisons.stream()
                .mapToInt(comparison -> comparison.keys().size())
                .sum();
    }

    private static Map<String, Object> change(Comparison comparison, String key) {
        Comparison.Values changed = comparison.changed().get(key);
        Secrets secrets = comparison.isSealed() ? Secrets.ALL : Secrets.GUESSED;
        return changed == null
                ? secrets.change(
                        key,
                        Optional.ofNullable(comparison.removed().get(key)),
                        Optional.ofNullable(comparison.added().get(key)))
                : secrets.change(key, Optional.of(changed.before()), Optional.of(changed.after()));
    }

    /** The violation as text output shows it: the schema itself hides fewer secrets. */
    static Violation shown(Violation violation) {
        if (Failure.hasExplanation(violation)) {
            return Failure.withCommands(violation);
        }
        String came = violation.came();
        boolean isWord = came.equals("missing") || came.equals("(hidden)");
        return new Violation(
                violation.namespace(),
                violation.key(),
                violation.rule(),
                violation.expected(),
                isWord ? came : Passwords.shown(violation.key(), came));
    }
}
