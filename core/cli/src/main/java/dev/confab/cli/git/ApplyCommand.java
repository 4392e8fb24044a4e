package dev.confab.cli.git;

import dev.confab.cli.ExitCode;
import dev.confab.cli.RefusedException;
import dev.confab.cli.Report;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.rollout.RolloutOptions;
import dev.confab.cli.write.DryRunReport;
import dev.confab.cli.write.ForceOption;
import dev.confab.cli.write.WriteCommand;
import dev.confab.cli.write.Written;
import dev.confab.internal.api.message.PlanMessages.SavedPlan;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.api.message.RolloutMessages.CandidatesBody;
import dev.confab.internal.api.message.RolloutMessages.RolloutNotice;
import dev.confab.internal.api.message.WriteMessages.DryRunView;
import dev.confab.internal.api.message.WriteMessages.NamespacePatch;
import dev.confab.internal.api.message.WriteMessages.PatchBody;
import dev.confab.internal.api.message.WriteMessages.WriteView;
import dev.confab.internal.api.plan.Safeguards;
import dev.confab.internal.api.plan.SealedTexts;
import dev.confab.internal.findings.Code;
import dev.confab.internal.findings.Force;
import dev.confab.internal.json.Json;
import dev.confab.internal.text.Escapes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = "Writes a saved plan as one change, unless one of its namespaces has changed since.",
        footer = {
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
            description = "Start a rollout instead. Numbers of nodes, shares, then node labels: 1,10%%,region=eu.")
    private @Nullable List<String> steps;

    @Mixin
    private RolloutOptions options = new RolloutOptions();

    @Mixin
    private ForceOption force = new ForceOption();

    private SavedPlan plan = new SavedPlan("", Map.of(), List.of(), List.of(), Map.of(), List.of());

    @Override
    protected void prepare() {
        options.requireStepsIfGiven(steps);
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

    /** The dry run checks the conditions before a rollout is aborted, and those on schemas, which a rollout does not have. */
    private Report apply(ClusterClient cluster, List<String> changed) {
        cluster.sync();
        ApiRequest patch = writeOptions
                .addTo(PlanFile.patch(steps == null ? plan : plan.withoutOrders()))
                .forcedBy(forceOfWrite());
        Safeguards safeguards = new Safeguards(plan, cluster.rolloutsWithDigests());
        requireCurrent(cluster, safeguards, changed);
        if (steps != null || !plan.aborts().isEmpty() || !plan.leftToRollouts().isEmpty()) {
            requireAccepted(cluster.dryRun(patch));
        }
        Optional<PatchBody> orders =
                steps == null ? Optional.empty() : RolloutOrders.ahead(plan, cluster, program()::warn);
        plan.aborts().forEach(id -> abort(cluster, id));
        List<String> abortedValues = safeguards.abortedValues();
        if (steps == null && !force.get().covers(Code.ABORTED_VALUE) && !abortedValues.isEmpty()) {
            throw new RefusedException(Stream.concat(
                            abortedValues.stream(),
                            Stream.of(
                                    "no value was written; take these out of the files, roll them out with --steps, or give them to everybody with --force=aborted-value"))
                    .toList());
        }
        Report report = steps == null || changed.isEmpty()
                ? report(
                        cluster,
                        new Written(
                                changed.isEmpty() ? plan.namespaces().keySet() : changed,
                                cluster.send(
                                        patch.with("setByAll", wait.isGiven() && changed.isEmpty()), WriteView.class)))
                : startRollout(cluster, rollout(steps, writeAhead(cluster, orders)));
        return report.with("", Json.object("aborts", plan.aborts().isEmpty() ? null : plan.aborts()));
    }

    /** The plan has judged the emergency steps, so a pipeline may give both commands the same codes. */
    private Force forceOfWrite() {
        return force.get().without(Code.EMERGENCY_STEP);
    }

    /** The cluster is asked again, since a rollout may have been aborted or a prefix sealed after the plan. */
    private void requireCurrent(ClusterClient cluster, Safeguards safeguards, List<String> changed) {
        SealedTexts sealed = new SealedTexts(cluster);
        List<String> refusals = new ArrayList<>();
        changed.forEach(
                namespace -> sealed.plaintext(namespace, plan.values(namespace)).ifPresent(refusals::add));
        safeguards
                .conflict(cluster.pending())
                .ifPresent(text -> refusals.add("conflict: " + text + "; nothing was written, plan again"));

        if (!refusals.isEmpty()) {
            refusals.addAll(notStopped(plan));
            throw new RefusedException(refusals);
        }
        safeguards.laterRollouts().forEach(program()::warn);
        safeguards.abortsWithoutDigests().forEach(program()::warn);
    }

    private void requireAccepted(DryRunView dryRun) {
        Optional<Problem> refusal = DryRunReport.refusal(dryRun);
        if (refusal.isPresent() && !plan.aborts().isEmpty()) {
            notStopped(plan).forEach(program()::warn);
            throw refusal.get();
        }
        for (RolloutNotice ended : dryRun.abortedRollouts()) {
            if (plan.leftToRollouts().containsKey(ended.id())) {
                throw new RefusedException("the plan leaves keys to rollout " + ended.id()
                        + ", but would also abort it; nothing was written. Promote or abort it, and plan again");
            }
        }
    }

    /** A sentence for each rollout that goes on because its plan was refused. */
    static List<String> notStopped(SavedPlan plan) {
        return plan.aborts().stream()
                .map(id -> "rollout " + id + " was not stopped; to do that now: confab rollout abort " + id)
                .toList();
    }

    /** It is said at once, because it holds even if the write fails. */
    private void abort(ClusterClient cluster, String id) {
        WriteView answer = cluster.send(
                writeOptions.addTo(ApiRequest.of("POST", "rollouts", id, "actions", "abort")), WriteView.class);
        if (answer.outcome().equals("committed")) {
            program().complain(Escapes.line("aborted rollout " + id + ": the files no longer have its values"));
        }
    }

    /** Returns the position after which the namespaces of the plan must not have changed. */
    private String writeAhead(ClusterClient cluster, Optional<PatchBody> orders) {
        return orders.map(body -> writeOptions.addTo(PlanFile.patch(plan).withBody(body)))
                .map(request -> cluster.send(request, WriteView.class).position())
                .orElse(plan.position());
    }

    private ApiRequest rollout(List<String> given, String position) {
        Map<String, CandidatesBody> values = new TreeMap<>();
        plan.namespaces()
                .forEach((namespace, changes) -> values.put(namespace, new CandidatesBody(changes.newValues())));
        return options.addTo(request("POST", "rollouts").with("fromPlan", true).forcedBy(forceOfWrite()), values, given)
                .ifUnchangedSince(position);
    }
}
