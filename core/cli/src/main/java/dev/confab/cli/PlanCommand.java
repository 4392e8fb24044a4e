package dev.confab.cli;

import dev.confab.history.Comparison;
import dev.confab.internal.api.Problem;
import dev.confab.internal.json.Json;
import dev.confab.internal.json.JsonObject;
import dev.confab.internal.text.Escapes;
import dev.confab.schema.Rule;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = "Shows what would make the cluster equal to the files of a directory, and saves that for apply.",
        footer = {
            "",
            "Examples:",
            "  confab plan config/ --out plan.json",
            "  confab plan config/ --check",
            "",
            "config/prod/acme/orders.yml has the values of prod/acme/orders, and orders.schema beside it the schema."
        })
final class PlanCommand extends ClusterCommand {
    @Parameters(paramLabel = "DIRECTORY")
    private Path directory = Path.of("");

    @Option(names = "--out", paramLabel = "FILE", description = "Save the plan for confab apply.")
    private @Nullable Path out;

    @Option(names = "--check", description = "End with 1 if the cluster differs from the files.")
    private boolean isChecking;

    @Option(names = "--prune", description = "Also remove the values and schemas that have no file.")
    private boolean isPruning;

    @Option(names = "--in", paramLabel = "PATH", description = "Only this namespace and those below it.")
    private @Nullable String path;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            split = ",",
            description = "An active profile; documents for others are left out.")
    private List<String> profiles = List.of();

    private ConfigDirectory files = new ConfigDirectory(new TreeMap<>(), new TreeMap<>());

    /** A plan, and what has no file. */
    private record Draft(PlanFile plan, List<String> leftAlone, List<String> schemasLeftAlone) {}

    /** Takes the namespaces at or below the path, or all for null. */
    static Predicate<String> scope(@Nullable String path) {
        return namespace -> path == null || (namespace + "/").startsWith(path.endsWith("/") ? path : path + "/");
    }

    /** The grants of the user's token are checked too. */
    @Override
    boolean isWriting() {
        return true;
    }

    @Override
    void prepare() {
        files = ConfigDirectory.read(directory, scope(path), profiles, program()::warn);
        if (files.namespaces().isEmpty() && !(isPruning && path != null)) {
            throw new RefusedException(directory + " has no file of values or rules"
                    + (path == null ? "" : " for " + path) + "; confab export --all writes them");
        }
        Path within = out == null
                ? Path.of("..")
                : directory
                        .toAbsolutePath()
                        .normalize()
                        .relativize(out.toAbsolutePath().normalize());
        if (!within.toString().startsWith(".")) {
            throw new IllegalArgumentException(
                    "--out must be outside of " + directory + ", or the next plan would take it for a namespace");
        }
    }

    @Override
    Report run(Cluster cluster) {
        files.values().forEach((namespace, values) -> requireSealed(cluster, namespace, values));
        for (int attempt = 1; ; attempt++) {
            Draft draft = draft(cluster);
            try {
                return report(cluster, draft, cluster.dryRun(draft.plan().addTo(ApiRequest.of("PATCH", "namespaces"))));
            } catch (Problem e) {
                if (!Written.isConflict(e) || attempt == Approval.ATTEMPTS_MAX) {
                    throw e;
                }
            }
        }
    }

    private void requireSealed(Cluster cluster, String namespace, Map<String, String> values) {
        List<String> plain = values.entrySet().stream()
                .filter(value -> !Secrets.ALL.isSealed(value.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        if (cluster.sealKey(namespace).isPresent() && !plain.isEmpty()) {
            throw new RefusedException(Escapes.line(namespace + " is sealed, but its file has plaintext for "
                    + plain.get(0) + (plain.size() > 1 ? " and " + (plain.size() - 1) + " more" : "")
                    + "; encrypt it with: confab seal " + namespace
                    + " --values FILE. If it was pushed, change the secret"));
        }
    }

    /** The position comes first, so the dry run fails if what was read after it has changed. */
    private Draft draft(Cluster cluster) {
        String position = cluster.head().text("position");
        Map<String, Cluster.Contents> stored = new TreeMap<>();
        cluster.forEachNamespace(path, stored::put);
        files.namespaces().forEach(namespace -> stored.putIfAbsent(namespace, Cluster.Contents.NONE));
        Map<String, JsonObject> changes = new TreeMap<>();
        List<String> leftAlone = new ArrayList<>();
        List<String> schemasLeftAlone = new ArrayList<>();
        stored.forEach((namespace, present) -> {
            List<Rule> rules = files.rules().get(namespace);
            Map<String, Object> members = Json.object(
                    "values", changes(present.values(), files.values().get(namespace), () -> leftAlone.add(namespace)),
                    "rules",
                            changes(
                                    present.rules(),
                                    rules == null ? null : SchemaFile.texts(rules, present.rules()),
                                    () -> schemasLeftAlone.add(namespace)));
            if (!members.isEmpty()) {
                changes.put(namespace, JsonObject.parse(Json.write(members)));
            }
        });
        return new Draft(new PlanFile(position, changes), leftAlone, schemasLeftAlone);
    }

    /** Returns what leads to the wanted texts, which are null without a file. Empty if the plan has nothing to do with them. */
    private Optional<Map<String, @Nullable String>> changes(
            Map<String, String> present, @Nullable Map<String, String> wanted, Runnable onLeftAlone) {
        if (wanted == null && (present.isEmpty() || !isPruning)) {
            if (!present.isEmpty()) {
                onLeftAlone.run();
            }
            return Optional.empty();
        }
        Map<String, String> after = wanted == null ? Map.of() : wanted;
        Map<String, @Nullable String> changes = new TreeMap<>();
        Comparison.of("", present, "", after).keys().forEach(key -> changes.put(key, after.get(key)));
        return Optional.of(changes);
    }

    private Report report(Cluster cluster, Draft draft, JsonObject dryRun) {
        Optional<Problem> refusal = dryRun.findObject("refusal").map(Problem::read);
        List<Diff> differences = Diff.all(dryRun).stream().map(Preview::titled).toList();
        int keys = Diff.keys(differences);
        warn(cluster, draft.plan(), dryRun);
        if (out != null && refusal.isEmpty()) {
            draft.plan().write(out);
        }
        String summary = keys == 0
                ? "no changes: the cluster has what the files say\n"
                : keys + (keys == 1 ? " change\n" : " changes\n");
        return new Report(
                        refusal.isPresent() || (isChecking && keys > 0) ? ExitCode.REFUSED : ExitCode.DONE,
                        Diff.text(differences) + (refusal.isEmpty() ? summary : ""),
                        leftAlone("", draft.leftAlone())
                                + leftAlone("the schema of ", draft.schemasLeftAlone())
                                + refusal.map(failure -> Failure.text(failure) + "\n")
                                        .orElse(""),
                        Json.object(
                                "accepted",
                                refusal.isEmpty(),
                                "differs",
                                keys > 0 || refusal.isPresent(),
                                "changes",
                                Diff.jsonByNamespace(differences),
                                "leftAlone",
                                draft.leftAlone(),
                                "schemasLeftAlone",
                                draft.schemasLeftAlone(),
                                "refusal",
                                refusal.map(Failure::text)))
                .with(RolloutNotices.ofDryRun(dryRun));
    }

    private static String leftAlone(String what, List<String> namespaces) {
        return StatusReport.lines("left alone without a file or --prune: " + what, namespaces);
    }

    private void warn(Cluster cluster, PlanFile plan, JsonObject dryRun) {
        if (out != null) { // a plan for review often has only READ
            dryRun.findObject("denial")
                    .ifPresent(denial -> program()
                            .warn("you could not apply it yourself: " + Failure.message(Problem.read(denial))));
        }
        PendingCommand.temporaryValues(cluster)
                .filter(value -> plan.changes(value.text("namespace"), value.text("key")))
                .forEach(value -> program()
                        .warn(value.text("id") + " has a temporary value of " + value.text("author") + " until "
                                + value.text("due") + ", which this plan replaces"));
        for (String namespace : plan.changing("values")) {
            Map<String, String> changed = new TreeMap<>(files.values().getOrDefault(namespace, Map.of()));
            changed.keySet()
                    .retainAll(plan.namespaces()
                            .get(namespace)
                            .textsOrNulls("values")
                            .keySet());
            SealedOption.warnOfSealedTexts(program(), cluster, namespace, changed);
            if (cluster.sealKey(namespace).isPresent()
                    && !changed.isEmpty()
                    && files.rules().containsKey(namespace)) {
                program()
                        .warn("the values of " + namespace
                                + " are sealed already, so of its schema only required is checked");
            }
        }
    }
}
