package dev.confab.internal.schema;

import dev.confab.schema.KeyRule;
import dev.confab.schema.Rule;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads the descriptions of keys from a schema, and computes the changes of rules that set them. These never change which values are
 * valid. A new rule could, since it exempts its key from the rules in other spellings, so it is then refused. Not thread-safe.
 */
public final class Descriptions {

    /** The description that marks a rule of {@code import --keep-types}. Stored in schemas, so it must not change. */
    public static final String TYPE_MARK = "import --keep-types";

    /**
     * Marks a rule that was made only for a description, and restricts nothing. A rule without it and without a type means {@code
     * type=string}, for which an agent quotes a number. Stored in schemas, so it must not change.
     */
    private static final String NO_TYPE_MARK = "min-length=0";

    /** Why a description cannot be stored. */
    public enum Refusal {
        NO_TARGET("a rule cannot name this key alone; describe a pattern with confab schema set"),
        TYPE_MARK("import --keep-types marks its rules by their description;"
                + " to make the rule yours, replace it with confab schema set"),
        OTHER_SPELLING("a rule covers the key in another spelling, and a rule of its own would exempt it;"
                + " spell the key as that rule does"),
        TOO_LONG("a rule has at most " + Rule.CHARS_MAX + " characters with its description; shorten it"),
        SCHEMA_FULL("a schema has at most " + Schema.RULES_MAX + " rules; remove one with confab schema remove");

        private final String reason;

        Refusal(String reason) {
            this.reason = reason;
        }

        /** The cause, and what to do. */
        public String reason() {
            return reason;
        }
    }

    private final Schema stored;
    private final SortedMap<String, @Nullable String> changes = new TreeMap<>();
    private int ruleCount;

    /** Begins an edit of that schema. */
    public Descriptions(Schema stored) {
        this.stored = stored;
        this.ruleCount = stored.rules().size();
    }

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

    /** Returns the keys that a rule would cover in another spelling, if they had no rule for their description. */
    public static List<String> exemptedKeys(Schema schema) {
        Schema ofUsers = Schema.of(schema.rules().stream()
                .filter(rule -> !(rule instanceof KeyRule ofKeys && (onlyDescribes(ofKeys) || hasTypeMark(ofKeys))))
                .toList());
        return schema.rules().stream()
                .filter(rule -> rule instanceof KeyRule ofKey && !ofKey.isPattern() && onlyDescribes(ofKey))
                .map(Rule::target)
                .filter(key -> isRuledInOtherSpelling(ofUsers, key))
                .toList();
    }

    /**
     * Sets the description of a key, or removes it if the text is blank. That of a pattern stays. If a rule restricts the key in another
     * spelling, the description goes there. Call it once for each key.
     *
     * @return empty unless it was refused, which changes nothing
     */
    public Optional<Refusal> set(String key, String text) {
        String description =
                text.replaceAll("\\R", "\n").replaceAll("[\\p{Cc}&&[^\n]]", " ").strip();
        if (KeyPattern.isPattern(key) || isListRule(key) || key.startsWith(Rule.CROSS) || key.startsWith(Rule.JSON)) {
            return Optional.of(Refusal.NO_TARGET);
        }
        if (description.equals(of(stored, key).orElse(""))) {
            return Optional.empty();
        }
        if (description.equals(TYPE_MARK)) {
            return Optional.of(Refusal.TYPE_MARK);
        }
        List<KeyRule> named = namedRules(key);
        if (description.isEmpty()) {
            named.stream().filter(rule -> shown(rule).isPresent()).forEach(this::removeFrom);
            return Optional.empty();
        }
        // What only describes another spelling may be about another key, as PL is beside pl.
        boolean hasRule = named.size() == 1 && (named.get(0).isAbout(key) || !onlyDescribes(named.get(0)));
        return hasRule ? setIn(named.get(0), description) : add(key, description);
    }

    /** The new texts of rules by their targets; null removes a rule. */
    public SortedMap<String, @Nullable String> changes() {
        return new TreeMap<>(changes);
    }

    /** The key's own rule, or else those of its other spellings. */
    private List<KeyRule> namedRules(String key) {
        return stored.rulesFor(key, Spellings.ALL).stream()
                .filter(rule -> !rule.isPattern())
                .toList();
    }

    private Optional<Refusal> setIn(KeyRule rule, String description) {
        return hasTypeMark(rule) ? Optional.of(Refusal.TYPE_MARK) : put(rule.target(), constraints(rule), description);
    }

    private Optional<Refusal> add(String key, String description) {
        if (isRuledInOtherSpelling(stored, key)) {
            return Optional.of(Refusal.OTHER_SPELLING);
        }
        if (ruleCount >= Schema.RULES_MAX) {
            return Optional.of(Refusal.SCHEMA_FULL);
        }
        Optional<Refusal> refusal = put(key, NO_TYPE_MARK, description);
        ruleCount += refusal.isEmpty() ? 1 : 0;
        return refusal;
    }

    private Optional<Refusal> put(String target, String constraints, String description) {
        String text = (constraints.isEmpty() ? "" : constraints + " ") + attribute(description);
        if (text.length() > Rule.CHARS_MAX) {
            return Optional.of(Refusal.TOO_LONG);
        }
        changes.put(target, text);
        return Optional.empty();
    }

    /** A rule that was made for the description goes with it, unless it exempts its key from others. */
    private void removeFrom(KeyRule rule) {
        Schema without = Schema.of(
                stored.rules().stream().filter(other -> !other.equals(rule)).toList());
        boolean isNeeded = !onlyDescribes(rule) || isRuledInOtherSpelling(without, rule.target());
        changes.put(rule.target(), isNeeded ? constraints(rule) : null);
    }

    /** For a key without a rule of its own. */
    private static boolean isRuledInOtherSpelling(Schema schema, String key) {
        return schema.rulesFor(key, Spellings.ALL).stream().anyMatch(rule -> !rule.isAbout(key) && !onlyDescribes(rule))
                || schema.comparisonsOf(Spellings.folded(key)).stream()
                        .anyMatch(rule -> isOtherSpelling(rule.left(), key) || isOtherSpelling(rule.right(), key));
    }

    private static boolean isOtherSpelling(String name, String key) {
        return !name.equals(key) && Spellings.folded(name).equals(Spellings.folded(key));
    }

    private static boolean hasTypeMark(KeyRule rule) {
        return rule.description().equals(Optional.of(TYPE_MARK));
    }

    private static boolean isListRule(String target) {
        return target.endsWith(Schema.WHOLE_LIST);
    }

    private static Optional<String> shown(KeyRule rule) {
        return rule.description().filter(text -> !text.equals(TYPE_MARK));
    }

    /** The rule's text without its description, which is written last. */
    private static String constraints(KeyRule rule) {
        String text = rule.text();
        int cut = rule.description().map(each -> attribute(each).length() + 1).orElse(0);
        return text.substring(0, Math.max(0, text.length() - cut));
    }

    private static String attribute(String description) {
        return RuleAttribute.DESCRIPTION.word() + "=" + RuleReader.written(description);
    }
}
