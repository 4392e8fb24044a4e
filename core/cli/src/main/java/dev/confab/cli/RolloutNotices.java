package dev.confab.cli;

import dev.confab.internal.json.Json;
import dev.confab.internal.json.JsonObject;
import dev.confab.internal.text.Escapes;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names the rollouts that a command aborts, and those that it leaves open in its namespaces: their candidates stay in use, whatever the
 * command says about the stable values. Immutable.
 *
 * @param verb what happens to the aborted ones, such as {@code this would abort}
 */
record RolloutNotices(String verb, List<JsonObject> aborted, List<JsonObject> open) {
    /** For a command that aborts none. */
    static RolloutNotices of(ClusterClient cluster, Collection<String> namespaces) {
        return new RolloutNotices(
                "",
                List.of(),
                cluster.openRollouts().stream()
                        .filter(rollout -> !Collections.disjoint(rollout.texts("namespaces"), namespaces))
                        .toList());
    }

    /** Takes them from the answer to a write. */
    static RolloutNotices of(String verb, JsonObject answer) {
        return new RolloutNotices(verb, answer.objects("abortedRollouts"), answer.objects("openRollouts"));
    }

    static RolloutNotices ofDryRun(JsonObject dryRun) {
        return of("this would abort", dryRun);
    }

    List<String> abortedIds() {
        return aborted.stream().map(rollout -> rollout.text("id")).toList();
    }

    /** A line for each rollout. */
    String text() {
        return Stream.concat(
                        aborted.stream().map(rollout -> verb + " " + name(rollout)),
                        open.stream().map(RolloutNotices::staysOpen))
                .map(line -> Escapes.line(line) + "\n")
                .collect(Collectors.joining());
    }

    /** The members {@code abortedRollouts} and {@code openRollouts}, each only if there are any. */
    Map<String, Object> json() {
        return Json.object(
                "abortedRollouts",
                        aborted.isEmpty()
                                ? null
                                : aborted.stream()
                                        .map(rollout -> rollout.select("id", "namespaces", "author"))
                                        .toList(),
                "openRollouts",
                        open.isEmpty()
                                ? null
                                : open.stream().map(RolloutNotices::openJson).toList());
    }

    private static String staysOpen(JsonObject rollout) {
        return name(rollout) + " stays open (" + rollout.text("progress") + "), so some " + rollout.text("audience")
                + " may get its candidates in place of the stable values; to end it: " + abortCommand(rollout);
    }

    private static String name(JsonObject rollout) {
        return "rollout " + rollout.text("id") + " of " + rollout.text("author") + " in "
                + String.join(", ", rollout.texts("namespaces"));
    }

    private static String abortCommand(JsonObject rollout) {
        return "confab rollout abort " + rollout.text("id");
    }

    private static Map<String, Object> openJson(JsonObject rollout) {
        Map<String, Object> json = rollout.select("id", "namespaces", "author", "progress");
        json.put("abort", abortCommand(rollout));
        return json;
    }
}
