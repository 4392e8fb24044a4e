package dev.confab.internal.checks;

import dev.confab.internal.findings.Code;
import dev.confab.internal.schema.Spellings;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.model.ImportMode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Refuses a new key that is a second spelling of one in its namespace, and a merge that takes {@code ip-1-11} for a spelling of
 * {@code ip-11-1} and so removes it. {@link FlagCheck} judges the second spelling of a flag.
 */
final class SpellingCheck implements Check {

    /** A write reads up to so many stored keys for each new one, which saves the memory of an index. */
    private static final int SCANNED_KEYS_MAX = 100;

    /** With how many of its spellings a new key is compared. */
    private static final int SPELLINGS_MAX = 16;

    private static final Pattern INDEX = Pattern.compile("\\[\\d++]");

    /** A new key, and another spelling that is stored or new too. */
    private record Pair(String namespace, String key, String other) {}

    @Override
    public Reach reach(State state, Command command, Instant now) {
        return Reach.refusesIf(!pairs(state, command).isEmpty());
    }

    @Override
    public List<Found> find(Trial trial) {
        List<Found> found = new ArrayList<>();
        for (Pair pair : pairs(trial.before(), trial.command())) {
            String subject = pair.key + " in " + pair.namespace;
            boolean isKept = trial.edited().namespace(pair.namespace).value(pair.other) != null;
            if (isKept && !FlagWarnings.isFlag(pair.key)) {
                String text =
                        subject + " is a second spelling of " + pair.other + ", and a setting cannot read a key that"
                                + " has two; use one of them, or a name that differs in more than case and separators";
                found.add(Found.of(Code.KEY_SPELLING, text, !mayBeMeant(trial, pair)));
            } else if (!isKept && isMergeOfOtherNumbers(trial, pair)) {
                String text = subject + " replaces " + pair.other + ", since a dash or an underscore does not tell keys"
                        + " apart; to keep both, put a letter between the numbers; to rename it, remove the old key first";
                found.add(Found.refused(Code.KEY_SPELLING, text));
            }
        }
        return found;
    }

    private static boolean mayBeMeant(Trial trial, Pair pair) {
        return pair.key.equalsIgnoreCase(pair.other)
                || trial.after().schemaOf(pair.namespace).rulesFor(pair.key, Spellings.EXACT).stream()
                        .anyMatch(rule -> rule.target().equals(pair.key));
    }

    /** A merge replaces a list as a whole, whatever its items are called. */
    private static boolean isMergeOfOtherNumbers(Trial trial, Pair pair) {
        return !KeyGroups.haveSameNumbers(pair.key, pair.other)
                && !INDEX.matcher(pair.other).find()
                && Edits.assignments(trial.command()).stream()
                        .anyMatch(each -> each.mode() == ImportMode.MERGE
                                && each.namespace().equals(pair.namespace));
    }

    /** Costs one lookup for a key that exists. */
    private static List<Pair> pairs(State state, Command command) {
        Edits.KeyTest isNew = (namespace, key, value) -> value != null
                && state.namespace(namespace).value(key) == null
                && !SystemNamespaces.isReserved(namespace);
        if (!Edits.hasKey(command, isNew) || Edits.isRollback(command)) {
            return List.of();
        }
        List<Pair> pairs = new ArrayList<>();
        WrittenKeys.of(state, command).forEach((namespace, values) -> {
            values.entrySet().removeIf(entry -> !isNew.test(namespace, entry.getKey(), entry.getValue()));
            Map<String, List<String>> spellings = stored(state.namespace(namespace), values.keySet());
            for (String key : values.keySet()) {
                List<String> others = spellings.computeIfAbsent(KeyGroups.uniform(key), any -> new ArrayList<>());
                others.stream().limit(SPELLINGS_MAX).forEach(other -> pairs.add(new Pair(namespace, key, other)));
                others.add(key);
            }
        });
        return pairs;
    }

    /** Returns the stored spellings of those keys, by their uniform form. */
    private static Map<String, List<String>> stored(Namespace namespace, Set<String> keys) {
        Map<String, List<String>> spellings = new HashMap<>();
        keys.forEach(key -> spellings.put(KeyGroups.uniform(key), new ArrayList<>()));
        if (namespace.size() > (long) keys.size() * SCANNED_KEYS_MAX) {
            spellings.forEach((uniform, found) -> found.addAll(namespace.spellings(uniform)));
        } else {
            for (String key : namespace.values().keys()) {
                spellings
                        .getOrDefault(KeyGroups.uniform(key), new ArrayList<>())
                        .add(key);
            }
        }
        return spellings;
    }
}
