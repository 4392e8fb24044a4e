package dev.confab.internal.schema;

import dev.confab.schema.CrossRule;
import dev.confab.schema.JsonSchemaRule;
import dev.confab.schema.KeyRule;
import dev.confab.schema.Rule;
import dev.confab.schema.RuleSyntaxException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rules of a namespace, and which of them cover a key; {@link ValueChecks} applies them. A rule covers its keys in all {@linkplain
 * Spellings#folded spellings}, but for those that have a rule of their own. Immutable.
 *
 * <p>What a change costs: a look for its key's own rule and its comparisons, and every pattern, which is tried once for each changed
 * key; {@link #PATTERN_CHARS_MAX} bounds that.
 */
public final class Schema {

    /** How many rules a namespace may have. */
    public static final int RULES_MAX = 1_000;

    /** How many characters all patterns of a namespace may have together. */
    public static final int PATTERN_CHARS_MAX = 4_096;

    /** How many characters all JSON Schemas of a namespace may have together: all are read again when one rule changes. */
    public static final int JSON_CHARS_MAX = 1_048_576;

    /** After the name of a list, this stands for all its keys. */
    public static final String WHOLE_LIST = "[..]";

    /** No rules. */
    public static final Schema NONE = new Schema(List.of());

    private final List<Rule> rules;
    private final Map<String, KeyRule> byKey = new HashMap<>();
    private final List<KeyRule> patterns = new ArrayList<>();
    private final Map<String, List<KeyRule>> byFolded = new HashMap<>();
    private final Map<String, String> foldedPatterns = new HashMap<>();
    private final Map<String, List<KeyRule>> patternsByFolded = new HashMap<>();
    private final Map<String, List<CrossRule>> crossByFolded = new HashMap<>();
    private final Map<String, JsonSchemaRule> jsonSchemas = new HashMap<>();
    private final boolean isLeftToNode;
    private final boolean hasListRules;

    private Schema(Collection<Rule> rules) {
        this.rules = List.copyOf(rules);
        for (Rule rule : rules) {
            if (rule instanceof CrossRule cross) {
                listOf(crossByFolded, cross.left()).add(cross);
                listOf(crossByFolded, cross.right()).add(cross);
            } else if (rule instanceof JsonSchemaRule json) {
                jsonSchemas.put(json.name(), json);
            } else if (rule instanceof KeyRule ofKeys && ofKeys.isPattern()) {
                patterns.add(ofKeys);
                String folded = KeyPattern.folded(ofKeys.target());
                foldedPatterns.put(ofKeys.target(), folded);
                patternsByFolded
                        .computeIfAbsent(folded, any -> new ArrayList<>())
                        .add(ofKeys);
            } else if (rule instanceof KeyRule ofKey) {
                byKey.put(ofKey.target(), ofKey);
                listOf(byFolded, ofKey.target()).add(ofKey);
            }
        }
        this.isLeftToNode = rules.stream().anyMatch(Schema::isLeftToNode);
        this.hasListRules = rules.stream().anyMatch(Schema::isListRule);
    }

    private static <R> List<R> listOf(Map<String, List<R>> index, String key) {
        return index.computeIfAbsent(Spellings.folded(key), any -> new ArrayList<>());
    }

    /** Returns these rules, which are checked in that order. */
    public static Schema of(Collection<Rule> rules) {
        return rules.isEmpty() ? NONE : new Schema(rules);
    }

    /** Reads what is stored. What cannot be read, as of a later release, is left out: there is nobody to blame any more. */
    public static Schema read(SortedMap<String, String> stored) {
        List<Rule> rules = new ArrayList<>();
        stored.forEach((target, text) -> {
            try {
                rules.add(Rule.parse(target, text));
            } catch (RuleSyntaxException e) {
                // said when it was written, if it was wrong then
            }
        });
        return of(rules);
    }

    public List<Rule> rules() {
        return rules;
    }

    public boolean isEmpty() {
        return rules.isEmpty();
    }

    /** The characters of all patterns. */
    public int patternChars() {
        return patterns.stream().mapToInt(rule -> rule.target().length()).sum();
    }

    /** The characters of all JSON Schemas. */
    public int jsonChars() {
        return jsonSchemas.values().stream()
                .mapToInt(json -> json.text().length())
                .sum();
    }

    /** The JSON Schema of that name. */
    public Optional<JsonSchemaRule> jsonSchema(String name) {
        return Optional.ofNullable(jsonSchemas.get(name));
    }

    /** Whether there are JSON Schemas, or rules that name one. */
    public boolean hasJsonSchema() {
        return rules.stream()
                .anyMatch(rule -> rule instanceof JsonSchemaRule
                        || rule instanceof KeyRule ofKeys && ofKeys.jsonSchema().isPresent());
    }

    /** Whether a rule says what is not checked here, but by the node that writes. */
    public boolean isLeftToNode() {
        return isLeftToNode;
    }

    /** Whether a rule wants a list {@linkplain Rule#wholeList whole}. */
    public boolean hasListRules() {
        return hasListRules;
    }

    /** The rule that wants that list whole; null if there is none. */
    public @Nullable KeyRule listRuleFor(String list) {
        return hasListRules
                ? rulesFor(list + WHOLE_LIST, Spellings.ALL).stream()
                        .filter(Schema::isListRule)
                        .findFirst()
                        .orElse(null)
                : null;
    }

    private static boolean isListRule(Rule rule) {
        return rule instanceof KeyRule && rule.target().endsWith(WHOLE_LIST);
    }

    /** Returns the rules for values of that key of which something is left to the node. */
    public List<KeyRule> leftToNodeFor(String key, Spellings spellings) {
        return isLeftToNode
                ? rulesFor(key, spellings).stream()
                        .filter(rule -> KeyChecks.of(rule).isLeftToNode())
                        .toList()
                : List.of();
    }

    /** The rules that cover that key: those about one key, then the patterns. */
    public List<KeyRule> rulesFor(String key, Spellings spellings) {
        String words = Spellings.foldedWords(key);
        List<KeyRule> found = new ArrayList<>();
        for (List<KeyRule> some : List.of(byFolded.getOrDefault(Spellings.dotted(words), List.of()), patterns)) {
            for (KeyRule rule : some) {
                if (covers(rule, key, words, spellings)) {
                    found.add(rule);
                }
            }
        }
        return found;
    }

    /** The targets of all rules on which a value of that key depends: its own, that of its list, comparisons and JSON Schemas. */
    public Stream<String> targetsFor(String key) {
        List<KeyRule> own = new ArrayList<>(rulesFor(key, Spellings.ALL));
        Optional.ofNullable(listRuleFor(key.split("\\[", 2)[0])).ifPresent(own::add);
        return Stream.concat(
                Stream.concat(own.stream(), comparisonsOf(Spellings.folded(key)).stream())
                        .map(Rule::target),
                own.stream().flatMap(rule -> rule.jsonSchema().stream()).map(JsonSchemaRule::targetOf));
    }

    /** Whether that rule of this schema covers the key. */
    public boolean covers(KeyRule rule, String key, Spellings spellings) {
        return covers(rule, key, Spellings.foldedWords(key), spellings);
    }

    private boolean covers(KeyRule rule, String key, String words, Spellings spellings) {
        boolean isExact = KeyChecks.of(rule).isAbout(key);
        return spellings.includes(isExact) && (isExact || coversOtherSpelling(rule, key, words));
    }

    /** Of the patterns {@code *.MW} and {@code *.mW}, each is the own rule of the keys that it spells alike. */
    private boolean coversOtherSpelling(KeyRule rule, String key, String words) {
        String folded = foldedPatterns.get(rule.target());
        if (folded == null) {
            return isSpellingOf(key, rule.target());
        }
        return KeyPattern.matchesFolded(folded, words)
                && !byKey.containsKey(key)
                && patternsByFolded.getOrDefault(folded, List.of()).stream()
                        .noneMatch(twin -> KeyChecks.of(twin).isAbout(key));
    }

    /** Whether a key counts as the one that a rule names. */
    boolean isSpellingOf(String key, String name) {
        return key.equals(name)
                || (!byKey.containsKey(key) && Spellings.folded(key).equals(Spellings.folded(name)));
    }

    /** Whether a comparison or a rule about one key names a key of that folded form. */
    boolean names(String folded) {
        return byFolded.containsKey(folded) || crossByFolded.containsKey(folded);
    }

    /** Whether a comparison names that key, in any spelling. */
    public boolean compares(String key) {
        return !crossByFolded.isEmpty() && crossByFolded.containsKey(Spellings.folded(key));
    }

    /** The folded forms of both keys of each comparison that names that key. */
    public Stream<String> comparedWith(String key) {
        return comparisonsOf(Spellings.folded(key)).stream()
                .flatMap(rule -> Stream.of(rule.left(), rule.right()))
                .map(Spellings::folded);
    }

    /** The comparisons that name a key of that folded form. */
    List<CrossRule> comparisonsOf(String folded) {
        return crossByFolded.getOrDefault(folded, List.of());
    }

    private static boolean isLeftToNode(Rule rule) {
        return rule instanceof JsonSchemaRule
                || rule instanceof KeyRule ofKeys && KeyChecks.of(ofKeys).isLeftToNode();
    }
}
