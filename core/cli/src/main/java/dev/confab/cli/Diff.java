package dev.confab.cli;

import dev.confab.history.Comparison;
import dev.confab.history.ExpiryChange;
import dev.confab.history.KeyMove;
import dev.confab.internal.api.message.HistoryMessages.ChangeView;
import dev.confab.internal.api.message.HistoryMessages.DifferenceView;
import dev.confab.internal.json.Json;
import dev.confab.internal.json.Members;
import dev.confab.internal.text.Escapes;
import dev.confab.internal.text.Passwords;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What differs in one namespace. Immutable.
 *
 * @param isSealed whether no text may show its values
 */
public record Diff(
        String namespace, Comparison comparison, boolean isSealed, List<KeyMove> moves, List<ExpiryChange> expiries) {
    /** Returns the differences of an answer. */
    public static List<Diff> all(List<DifferenceView> views) {
        return views.stream().map(Diff::of).toList();
    }

    public static Diff of(DifferenceView view) {
        SortedMap<String, String> added = new TreeMap<>();
        SortedMap<String, Comparison.Values> changed = new TreeMap<>();
        SortedMap<String, String> removed = new TreeMap<>();
        for (ChangeView change : view.changes()) {
            if (change.before().isEmpty()) {
                added.put(change.key(), change.after().orElseThrow());
            } else if (change.after().isEmpty()) {
                removed.put(change.key(), change.before().orElseThrow());
            } else {
                changed.put(
                        change.key(),
                        new Comparison.Values(
                                change.before().orElseThrow(), change.after().orElseThrow()));
            }
        }
        return new Diff(
                view.namespace(),
                new Comparison(view.from(), view.to(), added, changed, removed),
                view.sealed(),
                view.moves(),
                view.expiries());
    }

    /** In the style of a unified diff, secrets hidden; empty if nothing differs. */
    public static String text(Collection<Diff> differences) {
        return Escapes.lines(differences.stream().flatMap(diff -> diff.text().lines()));
    }

    /** An object for each key that differs, secrets hidden. */
    public static List<Map<String, Object>> json(Collection<Diff> differences) {
        return differences.stream()
                .flatMap(diff -> diff.comparison.keys().stream().map(diff::change))
                .toList();
    }

    /** As {@link #json}, by namespace. */
    public static Map<String, Object> jsonByNamespace(Collection<Diff> differences) {
        Map<String, Object> changes = new TreeMap<>();
        differences.forEach(diff -> changes.put(diff.namespace, json(List.of(diff))));
        return changes;
    }

    /** The members {@code moves} and {@code expiries}, for a command about one namespace. */
    public static Members effects(Collection<Diff> differences) {
        var moves = differences.stream().flatMap(diff -> diff.moves.stream());
        var expiries = differences.stream().flatMap(diff -> diff.expiries.stream());
        return Json.object("moves", moves.toList(), "expiries", expiries.toList());
    }

    /** Whether a key that is there already changes its place. */
    public boolean reorders() {
        return moves.stream().anyMatch(move -> !comparison.added().keySet().containsAll(move.keys()));
    }

    public boolean isEmpty() {
        return comparison.isEmpty() && moves.isEmpty() && expiries.isEmpty();
    }

    public static int keys(Collection<Diff> differences) {
        return differences.stream()
                .mapToInt(diff -> diff.comparison.keys().size())
                .sum();
    }

    public Diff titled(String from, String to) {
        return new Diff(
                namespace,
                new Comparison(from, to, comparison.added(), comparison.changed(), comparison.removed()),
                isSealed,
                moves,
                expiries);
    }

    /** Returns this without the changed keys whose two values are the same by that test. */
    public Diff without(BiPredicate<String, Comparison.Values> isSame) {
        SortedMap<String, Comparison.Values> changed = new TreeMap<>(comparison.changed());
        changed.entrySet().removeIf(entry -> isSame.test(entry.getKey(), entry.getValue()));
        return new Diff(
                namespace,
                new Comparison(comparison.from(), comparison.to(), comparison.added(), changed, comparison.removed()),
                isSealed,
                moves,
                expiries);
    }

    private String text() {
        String title = "--- " + comparison.from() + "\n+++ " + comparison.to() + "\n";
        return isEmpty()
                ? ""
                : (comparison.isEmpty() ? title : values())
                        + sentences(moves, expiries)
                                .map(line -> "~" + line + "\n")
                                .collect(Collectors.joining());
    }

    public static Stream<String> sentences(List<KeyMove> moves, List<ExpiryChange> expiries) {
        return Stream.concat(moves.stream(), expiries.stream()).map(Object::toString);
    }

    private String values() {
        return isSealed
                ? comparison.toText(key -> true).replace("=" + Passwords.HIDDEN + "\n", "=" + Secrets.SEALED + "\n")
                : comparison.toText();
    }

    private Map<String, Object> change(String key) {
        Comparison.Values changed = comparison.changed().get(key);
        Secrets secrets = Secrets.of(isSealed);
        return changed == null
                ? secrets.change(
                        key,
                        Optional.ofNullable(comparison.removed().get(key)),
                        Optional.ofNullable(comparison.added().get(key)))
                : secrets.change(key, Optional.of(changed.before()), Optional.of(changed.after()));
    }
}
