package dev.confab.internal.checks;

import dev.confab.internal.findings.Code;
import dev.confab.internal.layers.LayerList;
import dev.confab.internal.schema.KeyChecks;
import dev.confab.internal.schema.Schema;
import dev.confab.internal.schema.Spellings;
import dev.confab.internal.schema.ValueChecks;
import dev.confab.internal.schema.Violations;
import dev.confab.internal.text.ShellLine;
import dev.confab.schema.KeyRule;
import dev.confab.schema.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Checks values by the schemas of their parents and of {@code global}, which voters do not enforce. A nearer rule for the same key replaces
 * a parent's. Confined to one thread.
 */
public final class ParentRules {

    private final RuleChecker ruleChecker;
    private final Function<String, Schema> schemas;
    private final Predicate<String> mayRead;

    /** What a value breaks in the schema of that parent. */
    record Breach(String parent, Violation violation, boolean isSealed) {

        Found found(boolean isRefused) {
            return Found.of(
                    Code.PARENT_RULE,
                    violation.key() + " in " + violation.namespace() + " breaks a rule of " + parent
                            + RuleTrial.requirement(violation, isSealed) + " (see "
                            + ShellLine.of("confab schema", parent) + "); write a value that fits, or give "
                            + violation.namespace() + " its own rule",
                    isRefused);
        }
    }

    ParentRules(RuleChecker ruleChecker, Function<String, Schema> schemas, Predicate<String> mayRead) {
        this.ruleChecker = ruleChecker;
        this.schemas = schemas;
        this.mayRead = mayRead;
    }

    /**
     * For a process without a node, which seals the values itself. It compares them only with each other.
     *
     * @param readableRules gives the stored rules of a namespace
     */
    public static List<Found> ofPlaintext(
            String namespace, Map<String, String> values, Function<String, Map<String, String>> readableRules) {
        Map<String, Schema> read = new TreeMap<>();
        Function<String, Schema> schemas =
                name -> read.computeIfAbsent(name, any -> Schema.read(new TreeMap<>(readableRules.apply(name))));
        try {
            return new ParentRules(RuleChecker.forTrial(new RuleCache()), schemas, any -> true)
                    .breaches(new Overrides(namespace, values, List.of(), /* isSealed= */ true)).stream()
                            .map(breach -> breach.found(true))
                            .toList();
        } catch (RuleChecker.TooCostlyException e) {
            return List.of(Checks.TOO_COSTLY);
        }
    }

    static List<String> parents(String namespace) {
        List<String> layers = LayerList.usual(namespace);
        return layers.subList(1, layers.size());
    }

    /** Whether one of those layers has its own rule in place of the broken one: a comparison of that name, or one that restricts the key. */
    static boolean isReplaced(Violation violation, List<String> nearer, Function<String, Schema> schemas) {
        return nearer.stream()
                .map(schemas)
                .anyMatch(schema -> RuleTrial.isOfComparison(violation)
                        ? schema.rules().stream().anyMatch(rule -> rule.target().equals(violation.rule()))
                        : schema.rulesFor(violation.key(), Spellings.ALL).stream()
                                .anyMatch(rule -> KeyChecks.of(rule).restrictsValues()));
    }

    List<Breach> breaches(Overrides overrides) {
        List<String> layers = LayerList.usual(overrides.namespace());
        List<Breach> breaches = new ArrayList<>();
        for (int i = 1; i < layers.size(); i++) {
            String parent = layers.get(i);
            if (mayRead.test(parent) && !schemas.apply(parent).isEmpty()) {
                for (Violation violation : violations(overrides, schemas.apply(parent))) {
                    if (!isReplaced(violation, layers.subList(0, i), schemas)) {
                        breaches.add(new Breach(parent, violation, overrides.isSealed()));
                    }
                }
            }
        }
        return breaches;
    }

    /** Key by key, since the list of one check is limited, and those that count may come last. */
    private List<Violation> violations(Overrides overrides, Schema schema) {
        List<Violation> all = new ArrayList<>();
        for (String key : overrides.changedKeys()) {
            Violations found = new Violations();
            new ValueChecks(schema, Spellings.ALL, overrides.values(), overrides::text, found)
                    .checkChanged(List.of(key));
            for (KeyRule rule : schema.leftToNodeFor(key, Spellings.ALL)) {
                String text = overrides.text(key, rule);
                if (text != null) {
                    ruleChecker.value(new RuleChecker.Target(overrides.namespace(), key), rule, schema, text, found);
                }
            }
            all.addAll(found.listed());
        }
        return all;
    }
}
