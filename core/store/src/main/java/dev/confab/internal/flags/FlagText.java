package dev.confab.internal.flags;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The parsed rules of a flag, before their values are decoded and their lists are read. Immutable. */
public final class FlagText {

    /** What the keys of flags begin with. */
    public static final String PREFIX = "flags.";

    private final List<Rule> rules;
    private final List<Token> oddlyQuoted;

    private FlagText(List<Rule> rules, List<Token> oddlyQuoted) {
        this.rules = rules;
        this.oddlyQuoted = oddlyQuoted;
    }

    /** Throws a {@link FlagSyntaxException} at the first mistake. */
    public static FlagText parse(String text) {
        FlagParser parser = new FlagParser(text);
        return new FlagText(parser.rules(), parser.oddlyQuoted());
    }

    /** Returns the key of the flag with that name. */
    public static String key(String name) {
        if (name.isBlank() || name.startsWith(PREFIX)) {
            throw new IllegalArgumentException(
                    "the name of a flag must be like new-login, neither empty nor with " + PREFIX + " in front");
        }
        return PREFIX + name;
    }

    /** The text of each rule, as it was written. */
    public List<String> lines() {
        return rules.stream().map(Rule::text).toList();
    }

    /** The values that subjects may get, without their quotes. */
    public List<String> values() {
        return rules.stream()
                .flatMap(rule -> rule.shares().stream())
                .map(share -> share.value().text())
                .toList();
    }

    /** The lists that the rules name, each once. */
    public List<Placeholder> placeholders() {
        return rules.stream()
                .flatMap(rule -> rule.conditions().stream())
                .flatMap(condition ->
                        condition instanceof Condition.Among among ? among.items().lists().stream() : Stream.empty())
                .distinct()
                .toList();
    }

    /** What is valid, but may not be meant. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>(UnreachedRules.warnings(rules));
        oddlyQuoted.stream()
                .limit(1)
                .forEach(word -> warnings.add(
                        "the quotes in " + word + " are a part of the text; only straight double quotes enclose one"));
        return warnings;
    }

    List<Rule> rules() {
        return rules;
    }
}
