package dev.confab.internal.api.plan;

import dev.confab.access.Grant;
import dev.confab.history.Comparison;
import dev.confab.internal.api.message.PlanMessages.PlanBody;
import dev.confab.internal.api.message.PlanMessages.PlanView;
import dev.confab.internal.api.message.PlanMessages.SavedPlan;
import dev.confab.internal.api.message.ProposalKeys;
import dev.confab.internal.api.message.RolloutMessages.RolloutList;
import dev.confab.internal.api.message.RolloutMessages.RolloutView;
import dev.confab.internal.api.message.ValueMessages.Contents;
import dev.confab.internal.api.message.ValueMessages.PendingView;
import dev.confab.internal.api.message.WriteMessages.NamespacePatch;
import dev.confab.internal.directory.SchemaFile;
import dev.confab.internal.state.GuardedFile;
import dev.confab.internal.state.PendingKeys;
import dev.confab.internal.state.PendingKeys.Fate;
import dev.confab.internal.text.NameList;
import dev.confab.schema.Rule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Compares files with the cluster, and with what the cluster is about to do by itself. Used once. */
public final class Planner {

    private final PlanBody files;
    private final ClusterReader cluster;

    /** The new values of the namespaces that the plan is in charge of, with null for a removal. */
    private final Map<String, Map<String, @Nullable String>> values = new TreeMap<>();

    private final Map<String, NamespacePatch> patches = new TreeMap<>();

    /** By namespace and key, what expiries and promotions would bring; empty for a removal. */
    private final Map<String, Map<String, Optional<String>>> restored = new HashMap<>();

    private final Map<String, Map<String, Optional<String>>> promoted = new HashMap<>();
    private final Map<String, PendingKeys> pendingKeys = new HashMap<>();
    private final List<String> leftAlone = new ArrayList<>();
    private final List<String> schemasLeftAlone = new ArrayList<>();
    private final Map<String, List<String>> leftToRollouts = new TreeMap<>();
    private final List<String> leftTemporary = new ArrayList<>();
    private final List<String> aborts = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final Map<String, String> reordered = new TreeMap<>();
    private final PlannedFlags flags = new PlannedFlags();
    private final String position;
    private final PlannedSteps steps;

    /** The files as the emergency steps let them be written. */
    private final Map<String, Map<String, String>> guarded = new HashMap<>();

    /** Reads the position first, so a write with it fails if what was read after it has changed. */
    public Planner(PlanBody files, ClusterReader cluster) {
        this.files = files;
        this.cluster = cluster;
        this.position = cluster.position();
        this.steps = new PlannedSteps(files, cluster);
    }

    public PlanView plan() {
        RolloutList rollouts = cluster.rolloutsWithDigests();
        List<RolloutView> open = rollouts.rollouts().stream()
                .filter(each -> each.phase().isOpen())
                .toList();
        List<PendingView> pending =
                cluster.pending().stream().filter(each -> !isProposal(each)).toList();
        for (PendingView each : pending) {
            each.key()
                    .ifPresent(
                            key -> in(restored, each.namespace().orElseThrow()).put(key, each.restores()));
        }
        open.stream()
                .flatMap(Candidate::of)
                .forEach(each -> in(promoted, each.namespace()).put(each.key(), each.value()));
        compareAll();
        pending.forEach(this::consider);
        open.forEach(this::consider);
        warnings.addAll(steps.warnings);
        warnings.addAll(flags.warnings(values));
        warnings.addAll(Rotations.warnings(steps.rotations, values));

        SavedPlan plan = new SavedPlan(
                position,
                patches,
                rollouts.rollouts().stream().map(RolloutView::id).toList(),
                aborts,
                leftToRollouts,
                leftTemporary);
        Safeguards safeguards = new Safeguards(plan, rollouts);
        warnings.addAll(safeguards.abortsWithoutDigests());
        SealedTexts sealed = new SealedTexts(cluster);
        List<String> refusals = new ArrayList<>(steps.refusals);
        files.values()
                .forEach((namespace, all) -> sealed.plaintext(namespace, all).ifPresent(refusals::add));
        refusals.addAll(sealed.moved(values));
        return new PlanView(
                plan,
                leftAlone,
                schemasLeftAlone,
                safeguards.abortedValues(),
                warnings,
                refusals,
                reordered,
                steps.leftOff,
                steps.leftRolledBack,
                steps.ended);
    }

    /** In a namespace that has a file, all keys count. */
    private boolean isProposal(PendingView pending) {
        return pending.key().filter(ProposalKeys::matches).isPresent()
                && pending.namespaces().stream().noneMatch(files.values()::containsKey);
    }

    private void compareAll() {
        Set<String> unseen = new TreeSet<>(files.values().keySet());
        unseen.addAll(files.rules().keySet());
        if (unseen.isEmpty() || !unseen.stream().allMatch(files::covers)) {
            throw new IllegalArgumentException("a plan must have values or rules, all at or below its path");
        }
        cluster.forEachNamespace(
                files.in().filter(path -> !path.equals(Grant.EVERYTHING)).orElse(null), (namespace, present) -> {
                    unseen.remove(namespace);
                    compare(namespace, files.values().containsKey(namespace) ? present : present.withoutProposals());
                });
        unseen.forEach(namespace -> compare(namespace, Contents.NONE));
    }

    private void compare(String namespace, Contents present) {
        if (restored.containsKey(namespace) || promoted.containsKey(namespace)) {
            pendingKeys.put(namespace, newPendingKeys(namespace, present.values()));
        }
        Map<String, @Nullable String> newRules = null;
        Optional<List<String>> order = Optional.empty();
        List<String> ends = List.of();
        if (files.values().containsKey(namespace)
                || (files.prune() && (!present.values().isEmpty() || steps.hasAny(namespace)))) {
            ends = guard(namespace, present.values());
            Map<String, @Nullable String> changes = changes(present.values(), wanted(namespace));
            flags.consider(namespace, present.values(), restored.getOrDefault(namespace, Map.of()), changes);
            values.put(namespace, changes);
            order = newOrder(namespace, present.values());
        } else if (!present.values().isEmpty()) {
            leftAlone.add(namespace);
        }
        if (files.rules().containsKey(namespace)
                || (files.prune() && !present.rules().isEmpty())) {
            List<Rule> wanted = files.rules().getOrDefault(namespace, Map.of()).entrySet().stream()
                    .map(rule -> Rule.parse(rule.getKey(), rule.getValue()))
                    .toList();
            newRules = changes(present.rules(), SchemaFile.texts(wanted, present.rules()));
            steps.holdRules(namespace, present.rules(), newRules);
        } else if (!present.rules().isEmpty()) {
            schemasLeftAlone.add(namespace);
        }
        if (values.containsKey(namespace) || newRules != null) {
            patches.put(
                    namespace,
                    new NamespacePatch(
                            Optional.ofNullable(values.get(namespace)),
                            Optional.ofNullable(newRules),
                            order,
                            Optional.of(ends).filter(any -> !any.isEmpty())));
        }
    }

    /** Returns the steps that the file ends. What an expiry or a rollout brings anyway is left to that. */
    private List<String> guard(String namespace, Map<String, String> present) {
        Map<String, String> file = wanted(namespace);
        PendingKeys pending = pendingKeys.get(namespace);
        Predicate<String> comesAnyway = key -> pending != null
                && (pending.matchesFileAfter(key, in(restored, namespace))
                        || pending.matchesFileAfter(key, in(promoted, namespace)));
        GuardedFile result = steps.guard(
                namespace,
                present,
                file,
                key -> !Objects.equals(present.get(key), file.get(key)) && !comesAnyway.test(key));
        guarded.put(namespace, result.values());
        pendingKeys.computeIfPresent(namespace, (same, old) -> newPendingKeys(namespace, present));
        return result.ends();
    }

    private Optional<List<String>> newOrder(String namespace, Map<String, String> present) {
        List<String> keys = keysToStore(namespace, present);
        OrderChange change = OrderChange.of(present, keys);
        if (change.kind() == OrderChange.Kind.NONE) {
            return Optional.empty();
        }
        if (change.kind() == OrderChange.Kind.FIRST) {
            warnings.add("the order of the keys of " + namespace
                    + " is not stored yet, so they are sorted; apply stores it");
        } else if (change.kind() == OrderChange.Kind.MOVES) {
            reordered.put(namespace, change.move());
        }
        return Optional.of(keys);
    }

    /** Those of the file. A list that is left to a rollout keeps its order, which is also that of its stable items. */
    private List<String> keysToStore(String namespace, Map<String, String> present) {
        Set<String> held = new HashSet<>();
        for (String key : promoted.getOrDefault(namespace, Map.of()).keySet()) {
            if (key.contains("[")
                    && !held.contains(key)
                    && pendingKeys(namespace).matchesFileAfter(key, in(promoted, namespace))) {
                held.addAll(pendingKeys(namespace).withItsList(key));
            }
        }
        held.removeIf(key -> !present.containsKey(key) || !wanted(namespace).containsKey(key));
        Iterator<String> kept = present.keySet().stream().filter(held::contains).iterator();
        return wanted(namespace).keySet().stream()
                .map(key -> held.contains(key) ? kept.next() : key)
                .toList();
    }

    /** A temporary value stays if the file agrees with what will return. */
    private void consider(PendingView pending) {
        if (pending.namespaces().stream().noneMatch(this::isInCharge)) {
            return;
        } else if (pending.key().isEmpty()) {
            warnings.add("scheduled change " + pending.id() + " of " + pending.author() + " is due at " + pending.due()
                    + " in " + String.join(", ", pending.namespaces())
                    + ", whatever the files say; to drop it: confab pending cancel " + pending.id());
            return;
        }
        String namespace = pending.namespace().orElseThrow();
        String key = pending.key().get();
        String temporary = pending.id() + " has a temporary value of " + pending.author() + " until " + pending.due();
        Fate fate = pendingKeys(namespace).fateOf(key, in(restored, namespace));
        if (fate == Fate.RETURNS_TO_FILE) {
            pendingKeys(namespace).withItsList(key).forEach(newValues(namespace)::remove);
            leftTemporary.add(pending.id());
            warnings.add(temporary + ", which stays; the files match the value that will be restored");
        } else if (fate == Fate.REPLACED) {
            newValues(namespace).put(key, wanted(namespace).get(key));
            warnings.add(temporary + ", which this plan replaces");
        } else {
            warnings.add(temporary + ", and will then differ from its file; to keep it: confab pending cancel "
                    + pending.id());
        }
    }

    /** To write a candidate would give it to everybody at once, so a rollout that goes on keeps its keys and its lists. */
    private void consider(RolloutView rollout) {
        List<Candidate> candidates = Candidate.of(rollout)
                .filter(each -> files.covers(each.namespace()))
                .toList();
        List<Candidate> unwanted = candidates.stream()
                .filter(each ->
                        !pendingKeys(each.namespace()).matchesFileAfter(each.key(), in(promoted, each.namespace())))
                .toList();
        if (rollout.fromPlan()
                && rollout.namespaces().stream().allMatch(files::covers)
                && unwanted.stream().map(Candidate::namespace).anyMatch(this::isInCharge)) {
            aborts.add(rollout.id());
        } else if (unwanted.stream().noneMatch(each -> isWritten(each.namespace(), each.key()))) {
            leaveTo(rollout, candidates, unwanted);
        } else if (candidates.stream()
                .noneMatch(each -> newValues(each.namespace()).containsKey(each.key()))) {
            aborts.add(rollout.id()); // the voters abort it anyway; plan files and JSON name it
        }
    }

    private void leaveTo(RolloutView rollout, List<Candidate> candidates, List<Candidate> unwanted) {
        for (Candidate each : candidates) {
            if (newValues(each.namespace()).remove(each.key(), each.value().orElse(null))) {
                leftToRollouts
                        .computeIfAbsent(rollout.id(), absent -> new ArrayList<>())
                        .add(each.name());
            }
        }
        if (!unwanted.isEmpty()) {
            warnings.add("rollout " + rollout.id() + " of " + rollout.author()
                    + " continues with values that differ from the files: "
                    + NameList.of(unwanted.stream().map(Candidate::name).toList())
                    + "; to end it: confab rollout abort " + rollout.id());
        }
    }

    /** Whether the plan writes that key, or another of its list. */
    private boolean isWritten(String namespace, String key) {
        return pendingKeys(namespace).withItsList(key).stream().anyMatch(newValues(namespace)::containsKey);
    }

    private PendingKeys pendingKeys(String namespace) {
        return pendingKeys.computeIfAbsent(namespace, any -> newPendingKeys(namespace, Map.of()));
    }

    private PendingKeys newPendingKeys(String namespace, Map<String, String> present) {
        Set<String> pending = new HashSet<>(in(restored, namespace).keySet());
        pending.addAll(in(promoted, namespace).keySet());
        return new PendingKeys(present, wanted(namespace), pending);
    }

    private static Map<String, Optional<String>> in(
            Map<String, Map<String, Optional<String>>> byNamespace, String namespace) {
        return byNamespace.computeIfAbsent(namespace, any -> new HashMap<>());
    }

    private boolean isInCharge(String namespace) {
        return values.containsKey(namespace) || (files.prune() && files.covers(namespace));
    }

    private Map<String, String> wanted(String namespace) {
        return guarded.getOrDefault(namespace, files.values().getOrDefault(namespace, Map.of()));
    }

    private Map<String, @Nullable String> newValues(String namespace) {
        return values.getOrDefault(namespace, new TreeMap<>());
    }

    private static Map<String, @Nullable String> changes(Map<String, String> present, Map<String, String> wanted) {
        Map<String, @Nullable String> changes = new TreeMap<>();
        Comparison.of("", present, "", wanted).keys().forEach(key -> changes.put(key, wanted.get(key)));
        return changes;
    }
}
