package dev.confab.cli.git;

import dev.confab.cli.ClusterCommand;
import dev.confab.cli.Diff;
import dev.confab.cli.DiffContext;
import dev.confab.cli.ExitCode;
import dev.confab.cli.Failure;
import dev.confab.cli.RefusedException;
import dev.confab.cli.Report;
import dev.confab.cli.WarningFilter;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.node.StatusReport;
import dev.confab.cli.rollout.RolloutNotices;
import dev.confab.cli.sealing.SealedOption;
import dev.confab.cli.write.Approval;
import dev.confab.cli.write.FileRefusals;
import dev.confab.cli.write.ForceOption;
import dev.confab.cli.write.Preview;
import dev.confab.cli.write.Written;
import dev.confab.internal.api.message.HistoryMessages.DifferenceView;
import dev.confab.internal.api.message.PlanMessages.PlanBody;
import dev.confab.internal.api.message.PlanMessages.PlanView;
import dev.confab.internal.api.message.PlanMessages.SavedPlan;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.api.message.WriteMessages.DryRunView;
import dev.confab.internal.api.message.WriteMessages.NamespacePatch;
import dev.confab.internal.api.plan.Planner;
import dev.confab.internal.api.plan.SealedTexts;
import dev.confab.internal.checks.FlagWarnings;
import dev.confab.internal.checks.OffFlags;
import dev.confab.internal.directory.ConfigDirectory;
import dev.confab.internal.directory.NamespaceFiles;
import dev.confab.internal.directory.SchemaFile;
import dev.confab.internal.findings.Code;
import dev.confab.internal.findings.Force;
import dev.confab.internal.json.Json;
import dev.confab.internal.text.Escapes;
import dev.confab.internal.text.NameList;
import dev.confab.internal.text.ReleasedText;
import dev.confab.model.Finding;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = "Compares a directory of files with the cluster, and saves the changes for apply.",
        footer = {
            "  confab plan config/ --out plan.json",
            "  confab plan config/ --check",
            "",
            "config/prod/acme/orders.yml has the values of prod/acme/orders, and orders.schema beside it the schema."
        })
public final class PlanCommand extends ClusterCommand {
    private static final String LEFT_ALONE = "left alone without a file or --prune: ";

    @Parameters(paramLabel = "DIRECTORY", description = "Has a file for each namespace.")
    private Path directory = Path.of("");

    @Option(names = "--out", paramLabel = "FILE", description = "Save the plan for confab apply.")
    private @Nullable Path out;

    @Option(names = "--check", description = "Exit with 1 if the cluster differs from the files.")
    private boolean isChecking;

    @Option(names = "--prune", description = "Also remove the values and schemas that have no file.")
    private boolean isPruning;

    @Mixin
    private ForceOption force = new ForceOption();

    @Option(names = "--in", paramLabel = "PATH", description = "Only this namespace and those below it.")
    private @Nullable String path;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            split = ",",
            description = "An active profile; documents for others are left out.")
    private List<String> profiles = List.of();

    private ConfigDirectory files = new ConfigDirectory(new TreeMap<>(), new TreeMap<>());

    /** The grants of the user's token are checked too. */
    @Override
    protected boolean isWriting() {
        return true;
    }

    /** Files for none of the namespaces mean a wrong directory more often than a wish to prune them all. */
    @Override
    protected void prepare() {
        if (out != null) {
            if (!directory
                    .toAbsolutePath()
                    .normalize()
                    .relativize(out.toAbsolutePath().normalize())
                    .toString()
                    .startsWith(".")) {
                throw new IllegalArgumentException(
                        "--out must be outside of " + directory + ", or the next plan would take it for a namespace");
            }
            PlanFile.deleteEarlier(out);
        }
        files = ConfigDirectory.read(directory, path, profiles, program()::warn);
        if (files.namespaces().isEmpty()) {
            throw new RefusedException(directory + " has no file of values or rules"
                    + (path == null
                            ? ""
                            : " for " + path + ", such as " + directory.resolve(NamespaceFiles.path(path)) + ".yml")
                    + "; confab export --all writes them");
        }
    }

    @Override
    protected Report run(ClusterClient cluster) {
        cluster.sync();
        FileRefusals fileRefusals = new FileRefusals(cluster, force.get());
        Map<String, Map<String, String>> rules = new TreeMap<>();
        files.rules().forEach((namespace, all) -> rules.put(namespace, SchemaFile.texts(all, Map.of())));
        PlanBody body = new PlanBody(
                files.values(),
                rules,
                Optional.ofNullable(path),
                isPruning,
                force.get().covers(Code.EMERGENCY_STEP));
        for (int attempt = 1; ; attempt++) {
            PlanView view = new Planner(body, cluster).plan();
            List<Finding> ofFiles = fileRefusals.ofPlan(files, view.plan());
            if (!view.refusals().isEmpty()) {
                throw refusal(cluster, view, FileRefusals.lines(view.refusals(), ofFiles));
            }
            try {
                DryRunView dryRun = fileRefusals.addTo(dryRun(cluster, view));
                warn(cluster, view);
                dryRun.warnings().forEach(program()::warn);
                if (dryRun.refusal().isPresent()) {
                    ApplyCommand.notStopped(view.plan()).forEach(program()::warn);
                } else if (out != null) {
                    PlanFile.write(view, out);
                }
                return report(view, dryRun).withFindings(fileRefusals.findings());
            } catch (Problem e) {
                if (!Written.isConflict(e) || attempt == Approval.ATTEMPTS_MAX) {
                    throw e;
                }
            }
        }
    }

    private DryRunView dryRun(ClusterClient cluster, PlanView view) {
        ApiRequest patch = PlanFile.patch(view.plan());
        DryRunView dryRun = cluster.dryRun(patch.forcedBy(force.get().without(Code.EMERGENCY_STEP)));
        dryRun.refusal()
                .map(Problem::read)
                .filter(problem -> problem.type() == Problem.Type.BREAKING_WRITE)
                .ifPresent(problem -> {
                    // A node looks for warnings only in a write that it accepts.
                    DryRunView forced = withoutRepeats(cluster.dryRun(patch.forcedBy(Force.ALL)), view.plan());
                    forced.findings().stream()
                            .filter(finding -> !problem.findings().contains(finding)
                                    && !dryRun.findings().contains(finding))
                            .forEach(finding -> program().warn(finding.message()));
                });
        return withoutRepeats(dryRun, view.plan());
    }

    /** Adds the warnings and the dry run's refusal, so that one round shows all. Skips the dry run if it would send plaintext for a sealed namespace. */
    private RefusedException refusal(ClusterClient cluster, PlanView view, List<String> refusals) {
        view.warnings().forEach(program()::warn);
        RefusedException refusal = new RefusedException(refusals);
        SealedTexts sealed = new SealedTexts(cluster);
        if (files.values().entrySet().stream()
                .anyMatch(
                        file -> sealed.plaintext(file.getKey(), file.getValue()).isPresent())) {
            return refusal;
        }
        DryRunView dryRun = dryRun(cluster, view);
        dryRun.warnings().forEach(program()::warn);
        return new RefusedException(refusal.getMessage()
                + dryRun.refusal()
                        .map(Problem::read)
                        .map(problem -> "\n" + Failure.text(problem))
                        .orElse(""));
    }

    /** The plan itself names each schedule that its reader may read, and each flag that it switches on. */
    private static DryRunView withoutRepeats(DryRunView dryRun, SavedPlan plan) {
        Set<String> named = dryRun.warnings().stream()
                .filter(ReleasedText.SCHEDULED_CHANGE::begins)
                .collect(Collectors.toCollection(HashSet::new));
        for (String namespace : plan.namespaces().keySet()) {
            plan.values(namespace).keySet().stream()
                    .filter(FlagWarnings::isFlag)
                    .forEach(key -> named.add(OffFlags.switchedOnWarning(namespace, key)));
        }
        return new WarningFilter(named).apply(dryRun);
    }

    /** A missing right to write is no refusal here: a plan for review often has only {@code READ}. */
    private Report report(PlanView view, DryRunView dryRun) {
        SavedPlan plan = view.plan();
        Optional<String> refusal = dryRun.refusal().map(Problem::read).map(Failure::text);
        List<DifferenceView> differences = Preview.titled(dryRun);
        int keys = Diff.keys(differences) + view.reordered().size();
        boolean differs = keys > 0
                || refusal.isPresent()
                || !plan.leftToRollouts().isEmpty()
                || !plan.aborts().isEmpty()
                || !plan.leftTemporary().isEmpty()
                || !view.leftOff().isEmpty()
                || !view.leftRolledBack().isEmpty();
        String summary = differs
                ? keys + (keys == 1 ? " change\n" : " changes\n")
                : "no changes: the cluster has what the files say\n";
        StringBuilder notes = new StringBuilder(StatusReport.lines(LEFT_ALONE, view.leftAlone())
                + StatusReport.lines(LEFT_ALONE + "the schema of ", view.schemasLeftAlone()));
        plan.leftToRollouts()
                .forEach((id, left) -> notes.append(StatusReport.lines("left to rollout " + id + ": ", left)));
        notes.append(
                StatusReport.lines("the files no longer have its values, so apply aborts rollout ", plan.aborts()));
        if (!view.endsSteps().isEmpty()) {
            notes.append(Escapes.line("the files no longer have what an emergency step took away, so apply ends it for "
                            + NameList.of(view.endsSteps()))
                    + "\n");
        }
        Map<String, List<?>> places = new TreeMap<>();
        differences.forEach(diff -> places.put(diff.namespace(), diff.moves()));
        places.values().removeIf(List::isEmpty);
        return new Report(
                        refusal.isPresent() || (isChecking && differs) ? ExitCode.REFUSED : ExitCode.DONE,
                        Diff.text(differences, DiffContext.of(program())) + (refusal.isEmpty() ? summary : ""),
                        notes + refusal.map(text -> text + "\n").orElse(""),
                        Json.object()
                                .with("accepted", refusal.isEmpty())
                                .with("differs", differs)
                                .with("changes", Diff.jsonByNamespace(differences))
                                .with("leftAlone", view.leftAlone())
                                .with("schemasLeftAlone", view.schemasLeftAlone())
                                .with("leftToRollouts", plan.leftToRollouts())
                                .with("refusal", refusal)
                                .with("aborts", plan.aborts())
                                .with("leftTemporary", plan.leftTemporary())
                                .with("leftOff", view.leftOff())
                                .with("leftRolledBack", view.leftRolledBack())
                                .with("endsSteps", view.endsSteps())
                                .with("abortedValues", view.abortedValues())
                                .with(
                                        "warnings",
                                        Stream.concat(view.warnings().stream(), dryRun.warnings().stream())
                                                .toList())
                                .with("reordered", view.reordered())
                                .with("moves", places))
                .withFindings(dryRun.refusal()
                        .map(Problem::read)
                        .map(Problem::findings)
                        .orElse(dryRun.findings()))
                .with(RolloutNotices.ofDryRun(dryRun).without(plan.aborts()));
    }

    private void warn(ClusterClient cluster, PlanView view) {
        SavedPlan plan = view.plan();
        view.warnings().forEach(program()::warn);
        view.abortedValues()
                .forEach(
                        text -> program().warn(text + "; apply refuses that without --steps or --force=aborted-value"));
        for (String namespace : plan.changing(NamespacePatch::newValues)) {
            Map<String, String> changed = new TreeMap<>(files.values().getOrDefault(namespace, Map.of()));
            changed.keySet().retainAll(plan.values(namespace).keySet());
            if (cluster.sealKey(namespace).isEmpty()) {
                SealedOption.warnOfSealedTexts(cluster, namespace, changed);
            } else if (!changed.isEmpty() && files.rules().containsKey(namespace)) {
                program()
                        .warn("the values of " + namespace
                                + " are sealed already, so of its schema only required is checked");
            }
        }
    }
}
