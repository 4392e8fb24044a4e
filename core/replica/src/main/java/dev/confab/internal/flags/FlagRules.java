package dev.confab.internal.flags;

import dev.confab.settings.Decoder;
import dev.confab.settings.FlagReason;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A flag's rules with their values and lists, ready to answer. Immutable; equal if rules, lists and the default are. */
public final class FlagRules<T> {

    private final List<Rule> rules;
    private final RuleMatcher<T>[] matchers;
    private final @Nullable T fallback;
    private final FlagType type;

    /**
     * What a subject gets, and why.
     *
     * @param rule its number, from 1; 0 if there are no rules
     * @param text of that rule
     * @param type of all the rules
     */
    public record Match<T>(T value, FlagReason reason, int rule, String text, FlagType type) {}

    @SuppressWarnings("unchecked") // Java cannot create a generic array
    private FlagRules(List<Rule> rules, List<RuleMatcher<T>> matchers, @Nullable T fallback) {
        this.rules = rules;
        this.matchers = (RuleMatcher<T>[]) matchers.toArray(new RuleMatcher<?>[0]);
        this.fallback = fallback;
        this.type = FlagType.of(rules);
    }

    /** What a flag has while nobody has set it. */
    public static <T> FlagRules<T> unset(T fallback) {
        return new FlagRules<>(List.of(), List.of(), fallback);
    }

    /**
     * Decodes the values of those rules, and reads their lists.
     *
     * @param name without {@link FlagText#PREFIX}
     * @param lists is asked once for each; what it throws is passed on
     * @throws FlagSyntaxException if the decoder refuses a value
     */
    public static <T> FlagRules<T> of(
            String name, FlagText text, Decoder<T> decoder, Function<Placeholder, List<String>> lists) {
        List<List<T>> values = text.rules().stream()
                .map(rule -> rule.shares().stream()
                        .map(share -> decode(share.value(), decoder))
                        .toList())
                .toList();
        Map<Placeholder, List<String>> read = new HashMap<>();
        List<Rule> rules = text.rules().stream()
                .map(rule -> rule.resolved(list -> read.computeIfAbsent(list, lists)))
                .toList();
        Positions positions = Positions.of(name);
        List<RuleMatcher<T>> matchers = IntStream.range(0, rules.size())
                .mapToObj(i -> new RuleMatcher<>(rules.get(i), values.get(i), positions))
                .toList();
        return new FlagRules<>(rules, matchers, null);
    }

    private static <T> T decode(Token value, Decoder<T> decoder) {
        try {
            return decoder.decode(value.text());
        } catch (IllegalArgumentException e) {
            throw value.mistake("the value " + value + " does not fit the flag's type: " + e.getMessage());
        }
    }

    /** Does not allocate. */
    public T valueFor(SubjectTexts subject) {
        for (RuleMatcher<T> matcher : matchers) {
            T value = matcher.valueFor(subject);
            if (value != null) {
                return value;
            }
        }
        return fallback();
    }

    public Match<T> match(SubjectTexts subject) {
        for (int i = 0; i < matchers.length; i++) {
            T value = matchers[i].valueFor(subject);
            if (value != null) {
                return new Match<>(
                        value, reason(rules.get(i), i), i + 1, rules.get(i).text(), type);
            }
        }
        return new Match<>(fallback(), FlagReason.UNSET, 0, "", type);
    }

    private static FlagReason reason(Rule rule, int index) {
        if (!rule.hasWholeShare()) {
            return FlagReason.SHARE;
        } else if (!rule.conditions().isEmpty()) {
            return FlagReason.CONDITION;
        }
        return index == 0 ? FlagReason.EVERYBODY : FlagReason.OTHERWISE;
    }

    private T fallback() {
        return Objects.requireNonNull(fallback, "one of the rules matches everybody");
    }

    /** The values follow from the rules. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FlagRules<?> that
                && rules.equals(that.rules)
                && Objects.equals(fallback, that.fallback);
    }

    @Override
    public int hashCode() {
        return Objects.hash(rules, fallback);
    }
}
