package dev.confab.internal.schema;

import dev.confab.schema.KeyRule;
import dev.confab.schema.Rule;
import java.util.List;
import java.util.Optional;

/** Reads the descriptions of keys from a schema. {@link DescriptionEdit} changes them. Pure. */
public final class Descriptions {

    /** The description that marks a rule of {@code import --keep-types}. Stored in schemas, so it must not change. */
    public static final String TYPE_MARK = "import --keep-types";

    /**
     * Marks a rule that was made only for a description, and restricts nothing. A rule without it and without a type means {@code
     * type=string}, for which an agent quotes a number. Stored in schemas, so it must not change.
     */
    static final String NO_TYPE_MARK = "min-length=0";

    private Descriptions() {}

    /** Returns the description in the key's own rule, else in that of another spelling, else in a pattern's. */
    public static Optional<String> of(Schema schema, String key) {
        return schema.rulesFor(key, Spellings.ALL).stream()
                .flatMap(rule -> shown(rule).stream())
                .findFirst();
    }

    /** Whether the rule was made only for its description, so that it says nothing about values or their type. */
    public static boolean onlyDescribes(KeyRule rule) {
        return shown(rule).isPresent() && constraints(rule).equals(NO_TYPE_MARK) && !isListRule(rule.target());
    }

    /** Returns the keys and patterns that a rule would cover in another spelling, if they had no rule for their description or kept type. */
    public static List<String> exemptedKeys(Schema schema) {
        Schema ofUsers = Schema.of(
                schema.rules().stream().filter(rule -> !isMadeByConfab(rule)).toList());
        return schema.rules().stream()
                .filter(Descriptions::isMadeByConfab)
                .map(Rule::target)
                .filter(target -> KeyPattern.isPattern(target)
                        ? hasPatternInOtherSpelling(ofUsers, target)
                        : isRuledInOtherSpelling(ofUsers, target))
                .toList();
    }

    private static boolean isMadeByConfab(Rule rule) {
        return rule instanceof KeyRule ofKeys && (onlyDescribes(ofKeys) || hasTypeMark(ofKeys));
    }

    private static boolean hasPatternInOtherSpelling(Schema schema, String pattern) {
        return schema.rules().stream()
                .anyMatch(rule -> rule instanceof KeyRule
                        && KeyPattern.folded(rule.target()).equals(KeyPattern.folded(pattern)));
    }

    /** For a key without a rule of its own. */
    static boolean isRuledInOtherSpelling(Schema schema, String key) {
        return schema.rulesFor(key, Spellings.ALL).stream()
                        .anyMatch(rule -> !KeyChecks.of(rule).isAbout(key) && !onlyDescribes(rule))
                || schema.comparisonsOf(Spellings.folded(key)).stream()
                        .anyMatch(rule -> isOtherSpelling(rule.left(), key) || isOtherSpelling(rule.right(), key));
    }

    private static boolean isOtherSpelling(String name, String key) {
        return !name.equals(key) && Spellings.folded(name).equals(Spellings.folded(key));
    }

    static boolean hasTypeMark(KeyRule rule) {
        return rule.description().equals(Optional.of(TYPE_MARK));
    }

    static boolean isListRule(String target) {
        return target.endsWith(Schema.WHOLE_LIST);
    }

    /** Returns the description that a person wrote into that rule. */
    public static Optional<String> shown(KeyRule rule) {
        return rule.description().filter(text -> !text.equals(TYPE_MARK));
    }

    /** The rule's text without its description, which is written last. */
    static String constraints(KeyRule rule) {
        String text = rule.text();
        int cut = rule.description().map(each -> attribute(each).length() + 1).orElse(0);
        return text.substring(0, Math.max(0, text.length() - cut));
    }

    static String attribute(String description) {
        return RuleAttribute.DESCRIPTION.word() + "=" + RuleReader.written(description);
    }
}
