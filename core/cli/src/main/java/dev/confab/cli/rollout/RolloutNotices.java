package dev.confab.cli.rollout;

import dev.confab.cli.client.ClusterClient;
import dev.confab.internal.api.message.RolloutMessages.RolloutNotice;
import dev.confab.internal.api.message.RolloutMessages.RolloutView;
import dev.confab.internal.api.message.WriteMessages.DryRunView;
import dev.confab.internal.json.Json;
import dev.confab.internal.json.Members;
import dev.confab.internal.text.Escapes;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Names the rollouts that a command aborts, and those that it leaves open in its namespaces: their candidates stay in use, whatever the
 * command says about the stable values. Immutable.
 *
 * @param verb what happens to the aborted ones, such as {@code this would abort}
 */
public record RolloutNotices(String verb, List<RolloutNotice> aborted, List<RolloutNotice> open) {
    /** For a command that aborts none. */
    public static RolloutNotices of(ClusterClient cluster, Collection<String> namespaces) {
        return new RolloutNotices(
                "",
                List.of(),
                cluster.openRollouts().stream()
                        .map(RolloutView::notice)
                        .filter(rollout -> !Collections.disjoint(rollout.namespaces(), namespaces))
                        .toList());
    }

    public static RolloutNotices ofDryRun(DryRunView dryRun) {
        return new RolloutNotices("this would abort", dryRun.abortedRollouts(), dryRun.openRollouts());
    }

    public List<String> abortedIds() {
        return aborted.stream().map(rollout -> rollout.id()).toList();
    }

    /** Returns this without those rollouts, which the command names itself. */
    public RolloutNotices without(List<String> ids) {
        return new RolloutNotices(
                verb,
                aborted,
                open.stream().filter(each -> !ids.contains(each.id())).toList());
    }

    /** A line for each rollout. */
    public String text() {
        return Escapes.lines(Stream.concat(
                aborted.stream().map(rollout -> verb + " " + name(rollout)),
                open.stream().map(RolloutNotices::staysOpen)));
    }

    /** The members {@code abortedRollouts} and {@code openRollouts}, each only if there are any. */
    public Map<String, Object> json() {
        return Json.object(
                "abortedRollouts",
                        aborted.isEmpty()
                                ? null
                                : aborted.stream().map(RolloutNotices::jsonOf).toList(),
                "openRollouts",
                        open.isEmpty()
                                ? null
                                : open.stream().map(RolloutNotices::openJson).toList());
    }

    private static String staysOpen(RolloutNotice rollout) {
        return name(rollout) + " stays open (" + rollout.progress() + "), so some " + rollout.audience()
                + " may get its candidates in place of the stable values; to end it: " + abortCommand(rollout);
    }

    private static String name(RolloutNotice rollout) {
        return "rollout " + rollout.id() + " of " + rollout.author() + " in " + String.join(", ", rollout.namespaces());
    }

    private static String abortCommand(RolloutNotice rollout) {
        return "confab rollout abort " + rollout.id();
    }

    private static Map<String, Object> openJson(RolloutNotice rollout) {
        return jsonOf(rollout).with("progress", rollout.progress()).with("abort", abortCommand(rollout));
    }

    private static Members jsonOf(RolloutNotice rollout) {
        return Json.object("id", rollout.id(), "namespaces", rollout.namespaces(), "author", rollout.author());
    }
}
