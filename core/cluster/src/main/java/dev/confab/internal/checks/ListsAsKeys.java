package dev.confab.internal.checks;

import dev.confab.internal.findings.Code;
import dev.confab.internal.state.ListKeys;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.text.ShellLine;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the lists whose names a command removes as if they were keys, and which it otherwise leaves alone. Pure. */
final class ListsAsKeys {

    private ListsAsKeys() {}

    /** Takes the command's keys in that namespace that may belong to lists, with null for a removal. */
    static List<Found> find(Trial trial, String namespace, Map<String, @Nullable String> named) {
        Namespace before = trial.before().namespace(namespace);
        Namespace after = trial.after().namespace(namespace);
        boolean isRollback = Edits.isRollback(trial.command());
        return named.keySet().stream().collect(Collectors.groupingBy(ListKeys::rootOf)).values().stream()
                .filter(keys -> keys.size() == 1)
                .map(keys -> keys.get(0))
                .filter(key -> named.get(key) == null && after.value(key) == null && before.value(key) == null)
                .filter(key -> !ListKeys.indexesOf(after, key).isEmpty() || (isRollback && hadItems(after, key)))
                .sorted()
                .map(list -> {
                    String why = list + " in " + namespace + ", whose items are keys of their own; "
                            + advice(namespace, list, isRollback);
                    return new Found(
                            Code.LIST_AS_KEY,
                            "nothing was done to the list " + why,
                            "this removal would do nothing to the list " + why);
                })
                .toList();
    }

    private static boolean hadItems(Namespace namespace, String list) {
        return namespace.tombstones().sortedKeys().stream().anyMatch(key -> key.startsWith(list + "["));
    }

    private static String advice(String namespace, String list, boolean isRollback) {
        return isRollback
                ? "to roll it back: " + ShellLine.of("confab rollback", namespace) + ShellLine.of(" --list", list)
                        + " --to MOMENT"
                : "to remove it: " + ShellLine.of("confab list remove", namespace, list);
    }
}
