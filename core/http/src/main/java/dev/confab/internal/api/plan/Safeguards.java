package dev.confab.internal.api.plan;

import dev.confab.internal.api.message.PlanMessages.SavedPlan;
import dev.confab.internal.api.message.RolloutMessages.AbortedCandidates;
import dev.confab.internal.api.message.RolloutMessages.RolloutList;
import dev.confab.internal.api.message.RolloutMessages.RolloutView;
import dev.confab.internal.api.message.ValueMessages.PendingView;
import dev.confab.internal.api.message.WriteMessages.NamespacePatch;
import dev.confab.internal.state.rollout.RolloutNotes;
import dev.confab.internal.text.NameList;
import dev.confab.rollout.RolloutPhase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks a plan against the rollouts as they are now: when it is made, and again when it is applied. Immutable. */
public record Safeguards(SavedPlan plan, RolloutList now) {

    /** A sentence for each rollout whose candidates the plan would give to everybody, although it was aborted or is aborted by the plan. */
    public List<String> abortedValues() {
        Map<String, List<String>> keys = new TreeMap<>();
        for (AbortedCandidates aborted : now.aborted().orElse(List.of())) {
            Set<String> digests = Set.copyOf(aborted.digests());
            plan.values(aborted.namespace()).forEach((key, value) -> {
                if (digests.contains(RolloutNotes.digest(key, value))) {
                    keys.computeIfAbsent("rollout " + aborted.rollout() + " was aborted", any -> new ArrayList<>())
                            .add(aborted.namespace() + ":" + key);
                }
            });
        }
        for (RolloutView open : now.rollouts()) {
            Candidate.of(open)
                    .filter(this::isWritten)
                    .forEach(each -> keys.computeIfAbsent(
                                    "rollout " + open.id() + " would be aborted by this plan", any -> new ArrayList<>())
                            .add(each.name()));
        }
        return keys.entrySet().stream()
                .map(entry -> entry.getKey() + ", but the plan has its values for " + NameList.of(entry.getValue()))
                .toList();
    }

    /** A sentence for each aborted rollout in a changed namespace whose candidates are unknown, as under older rules. */
    public List<String> abortsWithoutDigests() {
        List<String> changed = plan.changing(NamespacePatch::newValues);
        Set<String> known = now.aborted().orElse(List.of()).stream()
                .map(AbortedCandidates::rollout)
                .collect(Collectors.toSet());
        return now.rollouts().stream()
                .filter(each -> each.phase() == RolloutPhase.ABORTED
                        && !known.contains(each.id())
                        && !Collections.disjoint(each.namespaces(), changed))
                .map(each -> "rollout " + each.id() + " in " + String.join(", ", each.namespaces())
                        + " was aborted; check that the files no longer have its values")
                .toList();
    }

    /** A sentence for each open rollout in the plan's namespaces that the plan could not name. */
    public List<String> laterRollouts() {
        return now.rollouts().stream()
                .filter(each -> each.phase().isOpen()
                        && !plan.rollouts().contains(each.id())
                        && !Collections.disjoint(
                                each.namespaces(), plan.namespaces().keySet()))
                .map(each -> "rollout " + each.id()
                        + " was started after the plan, and goes on; see confab rollout show " + each.id())
                .toList();
    }

    /** What has happened since the plan that its position cannot show, because no value has changed. */
    public Optional<String> conflict(List<PendingView> pending) {
        List<String> changed = plan.changing(NamespacePatch::newValues);
        Set<String> open = new HashSet<>();
        for (RolloutView rollout : now.rollouts()) {
            boolean leadsElsewhere = rollout.fromPlan() && rollout.phase().isOpen();
            if (!plan.rollouts().contains(rollout.id())
                    && !Collections.disjoint(
                            rollout.namespaces(),
                            leadsElsewhere ? plan.namespaces().keySet() : changed)) {
                return Optional.of("rollout " + rollout.id() + " was started after the plan");
            } else if (rollout.phase().isOpen()) {
                open.add(rollout.id());
            }
        }
        Set<String> temporary = pending.stream().map(PendingView::id).collect(Collectors.toSet());
        return Stream.concat(
                        plan.leftToRollouts().keySet().stream()
                                .filter(id -> !open.contains(id))
                                .map(id -> "rollout " + id + " has ended after the plan"),
                        plan.leftTemporary().stream()
                                .filter(id -> !temporary.contains(id))
                                .map(id -> id + " is no longer temporary"))
                .findFirst();
    }

    private boolean isWritten(Candidate candidate) {
        Map<String, @Nullable String> values = plan.values(candidate.namespace());
        return values.containsKey(candidate.key())
                && Optional.ofNullable(values.get(candidate.key())).equals(candidate.value());
    }
}
