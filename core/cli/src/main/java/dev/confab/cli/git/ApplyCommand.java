package dev.confab.cli.git;

import dev.confab.cli.ExitCode;
import dev.confab.cli.RefusedException;
import dev.confab.cli.Report;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.rollout.RolloutOptions;
import dev.confab.cli.sealing.SealedOption;
import dev.confab.cli.write.WriteCommand;
import dev.confab.cli.write.Written;
import dev.confab.internal.api.Problem;
import dev.confab.internal.api.message.RolloutMessages.CandidatesBody;
import dev.confab.internal.api.message.RolloutMessages.RolloutView;
import dev.confab.internal.api.message.WriteMessages.NamespacePatch;
import dev.confab.internal.api.message.WriteMessages.WriteView;
import dev.confab.internal.json.Json;
import dev.confab.internal.text.Escapes;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description =
                "Writes exactly what plan saved, as one change; nothing if one of its namespaces has changed since.",
        footer = {
            "",
            "Examples:",
            "  confab apply plan.json --because \"$GIT_COMMIT\" --wait",
            "  confab apply plan.json --steps 1,10%%,50%% --observe 5m"
        })
public final class ApplyCommand extends WriteCommand {
    @Parameters(paramLabel = "PLAN", description = "The file of confab plan --out.")
    private Path file = Path.of("");

    @Option(
            names = "--steps",
            split = ",",
            paramLabel = "STEP",
            description = "Start a rollout instead. Numbers of nodes, shares, then labels: 1,10%%,region=eu.")
    private @Nullable List<String> steps;

    @Mixin
    private RolloutOptions options = new RolloutOptions();

    private PlanFile plan = new PlanFile("", Map.of(), List.of());

    @Override
    protected void prepare() {
        if (steps == null && options.isAnyGiven()) {
            throw new IllegalArgumentException(
                    "--observe, --requests, --label and --paused are for a rollout, so they need --steps");
        }
        plan = PlanFile.read(file);
        if (steps != null && !plan.changing(NamespacePatch::newRules).isEmpty()) {
            throw new RefusedException("the plan changes the schema of "
                    + plan.changing(NamespacePatch::newRules).get(0)
                    + ", which a rollout cannot; apply that change first, without --steps");
        }
    }

    @Override
    protected Report run(ClusterClient cluster) {
        try {
            return apply(cluster, plan.changing(NamespacePatch::newValues));
        } catch (Problem e) {
            if (e.type() == Problem.Type.OTHER_EPOCH) {
                throw new RefusedException(
                        "the plan is for another cluster, or from before this one was restored or recovered; nothing was written, plan again");
            } else if (!Written.isConflict(e)) {
                throw e;
            }
            Problem.Conflict conflict = e.details(Problem.Conflict.class);
            return new Report(
                    ExitCode.REFUSED,
                    "",
                    Escapes.line("conflict: " + conflict.namespace() + " was changed in revision " + conflict.actual()
                                    + ", after the plan; nothing was written, plan again")
                            + "\n",
                    Json.object(
                            "outcome", "conflict", "revision", conflict.revision(), "namespace", conflict.namespace()));
        }
    }

    /** A rollout has no conditions on schemas, so a dry run checks those. */
    private Report apply(ClusterClient cluster, List<String> changed) {
        ApiRequest patch = plan.addTo(request("PATCH", "namespaces"));
        cluster.sync();
        changed.forEach(namespace -> SealedOption.refusePlaintext(cluster, namespace, plan.values(namespace)));
        requireNoLaterRollout(cluster, changed);
        if (steps == null || changed.isEmpty()) {
            return report(cluster, new Written(changed, cluster.send(patch, WriteView.class)));
        }
        cluster.dryRun(patch);
        return startRollout(cluster, rollout(steps));
    }

    /** A rollout changes no namespace until it is promoted. The plan may abort it unannounced, or have started it. */
    private void requireNoLaterRollout(ClusterClient cluster, List<String> changed) {
        for (RolloutView rollout : cluster.rollouts()) {
            if (!plan.rollouts().contains(rollout.id()) && !Collections.disjoint(rollout.namespaces(), changed)) {
                throw new RefusedException("conflict: rollout " + rollout.id()
                        + " was started after the plan; nothing was written, plan again");
            }
        }
    }

    private ApiRequest rollout(List<String> given) {
        Map<String, CandidatesBody> values = new TreeMap<>();
        plan.namespaces()
                .forEach((namespace, changes) -> values.put(namespace, new CandidatesBody(changes.newValues())));
        return options.addTo(request("POST", "rollouts"), values, given).ifUnchangedSince(plan.position());
    }
}
