package dev.confab.cli.write;

import dev.confab.cli.Failure;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.types.ImportedFile;
import dev.confab.internal.api.message.PlanMessages.SavedPlan;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.api.message.WriteMessages.DryRunView;
import dev.confab.internal.directory.ConfigDirectory;
import dev.confab.internal.findings.Force;
import dev.confab.internal.format.FileFault;
import dev.confab.internal.format.StoredValues;
import dev.confab.model.BreakingWriteException;
import dev.confab.model.Finding;
import dev.confab.model.ImportMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The refusals that a command finds in its files, and a node cannot see: foreign notations, and forgotten or unknown profiles. Confined to its thread. */
public final class FileRefusals {

    private final ClusterClient cluster;
    private final Force force;
    private List<Finding> refusals = List.of();
    private List<Finding> findings = List.of();

    /** What the force overrules is printed as a warning. */
    public FileRefusals(ClusterClient cluster, Force force) {
        this.cluster = cluster;
        this.force = force;
    }

    /** Returns the refusals of a plan, and throws none of them. Only the keys that the plan changes count. */
    public List<Finding> ofPlan(ConfigDirectory files, SavedPlan plan) {
        StoredValues stored = new ClusterValues(cluster, files.rules());
        List<FileFault> faults = new ArrayList<>(files.profileFaults());
        files.checks().forEach((namespace, check) -> {
            var changed = plan.values(namespace).keySet();
            if (!changed.isEmpty()) {
                faults.addAll(check.faults(namespace, ImportMode.REPLACE, stored, key -> !changed.contains(key)));
            }
        });
        return judge(faults);
    }

    /** Throws a {@link BreakingWriteException} if the import has a refusal, unless it is a dry run. */
    void checkImport(ImportedFile file, String namespace, ImportMode mode, boolean isDryRun) {
        List<FileFault> faults = new ArrayList<>(file.profileFaults());
        if (!file.check().isEmpty()) {
            cluster.trySync(); // a lagging node may not know of a rule or a value
            faults.addAll(file.check().faults(namespace, mode, new ClusterValues(cluster, Map.of())));
        }
        if (!judge(faults).isEmpty() && !isDryRun) {
            throw new BreakingWriteException(refusals);
        }
    }

    private List<Finding> judge(List<FileFault> faults) {
        findings = faults.stream().map(FileFault::finding).toList();
        refusals = FileFault.refusals(faults, force, cluster.program()::warn).stream()
                .map(FileFault::finding)
                .toList();
        return refusals;
    }

    /** The refusals of the last check, or its warnings if it had none. */
    public List<Finding> findings() {
        return refusals.isEmpty() ? findings : refusals;
    }

    /** Returns the lines of other refusals, followed by those of the findings. */
    public static List<String> lines(List<String> others, List<Finding> refusals) {
        return refusals.isEmpty()
                ? others
                : Stream.concat(
                                others.stream(),
                                Failure.text(new BreakingWriteException(refusals))
                                        .lines())
                        .toList();
    }

    /** Returns the dry run as if the node had found the refusals of the last check too. Prints them if it is refused for more than findings. */
    public DryRunView addTo(DryRunView dryRun) {
        Optional<Problem> ofNode = dryRun.refusal().map(Problem::read);
        if (refusals.isEmpty()) {
            return dryRun;
        } else if (ofNode.isPresent() && ofNode.get().type() != Problem.Type.BREAKING_WRITE) {
            cluster.program().complain(Failure.text(new BreakingWriteException(refusals)));
            return dryRun;
        }
        List<Finding> all = new ArrayList<>(refusals);
        ofNode.ifPresent(problem -> all.addAll(problem.findings()));
        return new DryRunView(
                false,
                dryRun.revision(),
                dryRun.position(),
                dryRun.differences(),
                Optional.of(Problem.of(new BreakingWriteException(all)).json()),
                dryRun.denial(),
                dryRun.mayBeDenied(),
                dryRun.plan(),
                dryRun.endedTemporaryValues(),
                dryRun.abortedRollouts(),
                dryRun.openRollouts(),
                dryRun.breaches(),
                dryRun.warnings(),
                dryRun.findings());
    }
}
