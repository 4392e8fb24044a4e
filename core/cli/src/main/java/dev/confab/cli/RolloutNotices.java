package dev.confab.cli;

import dev.confab.Confab;
import dev.confab.DryRun;
import dev.confab.internal.text.Escapes;
import dev.confab.model.Outcome;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.RolloutStatus;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Names the rollouts that a command aborts, and those that it leaves open in its namespaces: their candidates stay in use, whatever the
 * command says about the stable values. Immutable.
 *
 * @param verb what happens to the aborted ones, such as {@code would abort}
 */
record RolloutNotices(String verb, List<RolloutStatus> aborted, List<RolloutStatus> open) {

    /** For a command that aborts none. */
    static RolloutNotices of(Confab confab, Collection<String> namespaces) {
        return of(confab, namespaces, "", rollout -> false);
    }

    /** For a write that is not made yet. */
    static RolloutNotices of(Confab confab, String namespace, DryRun dryRun) {
        return of(
                confab,
                List.of(namespace),
                "this would abort",
                rollout -> dryRun.abortedRollouts().contains(rollout.id()));
    }

    /** For a write that was decided. */
    static RolloutNotices of(Confab confab, Collection<String> namespaces, Outcome outcome) {
        return of(
                confab,
                namespaces,
                "this aborted",
                rollout -> outcome instanceof Outcome.Committed
                        && rollout.phase() == RolloutPhase.ABORTED
                        && rollout.revision() == outcome.revision());
    }

    private static RolloutNotices of(
            Confab confab, Collection<String> namespaces, String verb, Predicate<RolloutStatus> isAborted) {
        List<RolloutStatus> all = confab.rollouts();
        List<RolloutStatus> open = all.stream()
                .filter(rollout -> rollout.phase().isOpen() && !isAborted.test(rollout))
                .filter(rollout -> !Collections.disjoint(rollout.namespaces(), namespaces))
                .toList();
        return new RolloutNotices(verb, all.stream().filter(isAborted).toList(), open);
    }

    /** A line for each rollout. */
    String text() {
        return aborted.stream().map(rollout -> line(verb + " " + name(rollout))).collect(Collectors.joining())
                + open.stream().map(RolloutNotices::staysOpen).collect(Collectors.joining());
    }

    /** The members {@code abortedRollouts} and {@code openRollouts}, each only if there are any. */
    Map<String, Object> json() {
        Map<String, Object> members = new LinkedHashMap<>();
        if (!aborted.isEmpty()) {
            members.put(
                    "abortedRollouts",
                    aborted.stream().map(RolloutNotices::json).toList());
        }
        if (!open.isEmpty()) {
            members.put(
                    "openRollouts", open.stream().map(RolloutNotices::openJson).toList());
        }
        return members;
    }

    private static String staysOpen(RolloutStatus rollout) {
        return line(name(rollout) + " stays open (" + rollout.progress() + "), so some "
                + (rollout.audience().isForRequests() ? "requests" : "nodes")
                + " may get its candidates in place of the stable values; to end it: " + abortCommand(rollout));
    }

    private static String name(RolloutStatus rollout) {
        return "rollout " + rollout.id() + " of " + rollout.author() + " in " + String.join(", ", rollout.namespaces());
    }

    private static String abortCommand(RolloutStatus rollout) {
        return "confab rollout abort " + rollout.id();
    }

    private static String line(String text) {
        return Escapes.line(text) + "\n";
    }

    private static Map<String, Object> json(RolloutStatus rollout) {
        return Json.object("id", rollout.id(), "namespaces", rollout.namespaces(), "author", rollout.author());
    }

    private static Map<String, Object> openJson(RolloutStatus rollout) {
        Map<String, Object> json = json(rollout);
        json.putAll(Json.object("progress", rollout.progress(), "abort", abortCommand(rollout)));
        return json;
    }
}
