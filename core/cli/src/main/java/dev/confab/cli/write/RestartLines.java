package dev.confab.cli.write;

import dev.confab.internal.text.NameList;
import dev.confab.rollout.PendingRestarts.Key;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Words the keys that nodes have not taken: one line for each cause, however many keys and nodes it has. */
final class RestartLines {

    private RestartLines() {}

    static List<String> of(List<Key> all) {
        return Stream.of(
                        line(all, key -> key.isCertain() && !key.isProgramDown(), RestartLines::needsRestart),
                        line(all, Key::isProgramDown, RestartLines::isNotReloaded),
                        line(all, key -> key.mayHelp() && !key.isCertain(), RestartLines::mayNeedRestart),
                        line(all, key -> !key.mayHelp(), RestartLines::hasNoEffect))
                .flatMap(line -> line)
                .toList();
    }

    private static Stream<String> line(List<Key> all, Predicate<Key> cause, Function<List<Key>, String> words) {
        List<Key> keys = all.stream().filter(cause).toList();
        return keys.isEmpty() ? Stream.empty() : Stream.of(words.apply(keys));
    }

    private static String needsRestart(List<Key> keys) {
        boolean isOneBean = isOne(keys, Key::bean);
        return names(keys, Key::node)
                + (isOne(keys, Key::node) ? " needs a restart: its " : " need a restart: their ")
                + (isOneBean ? "bean " : "beans ") + names(keys, Key::bean) + (isOneBean ? " takes " : " take ")
                + names(keys, Key::key) + " only at the start";
    }

    private static String isNotReloaded(List<Key> keys) {
        return "warning: " + names(keys, Key::node) + (isOne(keys, Key::node) ? " has" : " have") + " written "
                + names(keys, Key::key) + " to " + names(keys, Key::bean)
                + "; start the program, or correct the command's pid file, socket or URL";
    }

    private static String mayNeedRestart(List<Key> keys) {
        return names(keys, Key::node) + " may need a restart for " + names(keys, Key::key) + ": copied by the "
                + (isOne(keys, Key::bean) ? "bean " : "beans ") + names(keys, Key::bean);
    }

    private static String hasNoEffect(List<Key> keys) {
        return "warning: " + names(keys, Key::node) + (isOne(keys, Key::node) ? " does" : " do") + " not take "
                + names(keys, Key::key) + ": " + names(keys, Key::bean);
    }

    private static String names(List<Key> keys, Function<Key, String> part) {
        return NameList.of(keys.stream().map(part).collect(Collectors.toCollection(TreeSet::new)));
    }

    private static boolean isOne(List<Key> keys, Function<Key, String> part) {
        return keys.stream().map(part).distinct().count() == 1;
    }
}
