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

    /** Returns the parsed rules, or throws a {@link FlagSyntaxException} at the first mistake. */
    public static FlagText parse(String text) {
        FlagParser parser = new FlagParser(text);
        return new FlagText(parser.rules(), parser.oddlyQuoted());
    }

    /** Returns the key of the flag with that name. */
    public static String key(String name) {
        if (!isName(name)) {
            throw new IllegalArgumentException(
                    "the name of a flag must be like new-login; it cannot be empty or begin with \"" + PREFIX + "\"");
        }
        return PREFIX + name;
    }

    /** Whether a flag can have that name. */
    public static boolean isName(String name) {
        return !name.isBlank() && !name.startsWith(PREFIX);
    }

    /** Returns the name of the flag with that key, however the key spells the prefix. */
    public static String nameOf(String key) {
        return key.substring(key.indexOf('.') + 1);
    }

    /** Says why a flag is rejected if one layer has it under all these keys. */
    public static String ambiguity(List<String> keys) {
        return keys.get(0) + " and " + keys.get(1) + " are the same flag; remove one of them";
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

    public FlagType type() {
        return FlagType.of(rules);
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

    /** Describes what is valid, but probably not intended. */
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
