package dev.confab.internal.flags;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the values that nobody gets, because an earlier rule with the same conditions, or with fewer, takes all their subjects. Pure. */
final class UnreachedRules {

    /** Comparing rules takes quadratic time, and each write of a flag does it. */
    static final int COMPARED_CHARS_MAX = 20_000;

    private static final int WARNINGS_MAX = 5;

    private UnreachedRules() {}

    static List<String> warnings(List<Rule> rules) {
        int chars = rules.stream().mapToInt(rule -> rule.text().length()).sum();
        List<Set<Integer>> conditions = chars <= COMPARED_CHARS_MAX ? numbered(rules) : List.of();
        List<String> warnings = new ArrayList<>();
        for (int later = 1; later < rules.size() && warnings.size() < WARNINGS_MAX; later++) {
            Rule previous = rules.get(later - 1);
            if (previous.matchesEverybody()) {
                warnings.add("nobody gets past rule " + later + ", which matches everybody");
                break;
            }
            for (int earlier = 0; earlier < later && !conditions.isEmpty(); earlier++) {
                if (conditions.get(later).containsAll(conditions.get(earlier))
                        && takesSubjects(rules.get(earlier), rules.get(later))) {
                    warnings.add(describe(rules, earlier, later));
                    break;
                }
            }
        }
        return warnings;
    }

    /** Equal conditions get equal numbers, so that long lists are compared once. */
    private static List<Set<Integer>> numbered(List<Rule> rules) {
        Map<Condition, Integer> numbers = new HashMap<>();
        return rules.stream()
                .map(rule -> rule.conditions().stream()
                        .map(condition -> numbers.computeIfAbsent(condition, absent -> numbers.size()))
                        .collect(Collectors.toSet()))
                .toList();
    }

    private static boolean takesSubjects(Rule earlier, Rule later) {
        Rule.Share first = firstShare(later);
        int taken = earlier.shares().get(earlier.shares().size() - 1).to();
        return earlier.hasWholeShare()
                || (earlier.by().equals(later.by()) && !first.isWhole() && first.to() > 0 && first.to() <= taken);
    }

    private static Rule.Share firstShare(Rule rule) {
        return rule.shares().stream()
                .filter(share -> share.to() > 0)
                .findFirst()
                .orElse(rule.shares().get(0));
    }

    private static String describe(List<Rule> rules, int earlier, int later) {
        return "nobody gets " + firstShare(rules.get(later)).value() + " from rule " + (later + 1) + ", since rule "
                + (earlier + 1) + " takes them first"
                + (rules.get(earlier).hasWholeShare()
                        ? ""
                        : "; each rule counts from 0%, so put shares side by side: a for 10%, b for 10%");
    }
}
