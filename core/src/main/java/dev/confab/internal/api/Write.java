package dev.confab.internal.api;

import dev.confab.DryRun;
import dev.confab.access.Right;
import dev.confab.history.Comparison;
import dev.confab.internal.json.Json;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.model.Condition;
import dev.confab.model.Outcome;
import dev.confab.model.VersionedValue;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.RolloutStatus;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What all writes share: the check of rights, the dry run, and the form of the answer. Used once. */
final class Write {
    /** Asking whether a revision is applied takes one question to all nodes, and a node allows a hundred at a time. */
    static final int REVISIONS_MAX = 50;

    private final Call call;
    private final boolean isDryRun;
    private final Map<String, Set<String>> keysByNamespace = new TreeMap<>();
    private Optional<Problem> denial = Optional.empty();

    Write(Call call) {
        this.call = call;
        this.isDryRun = call.query().is("dryRun");
    }

    boolean isDryRun() {
        return isDryRun;
    }

    /**
     * Checks that right in a namespace that it changes. A dry run needs only {@code READ}, and reports what is missing.
     *
     * @throws Problem if the caller lacks it, and the voters would not deny it or must not be asked
     */
    Write needs(Right right, String namespace) {
        keysByNamespace.computeIfAbsent(Call.namespace(namespace), absent -> new HashSet<>());
        Optional<Problem> missing = call.caller().denial(call.state(), right, namespace);
        if (missing.isPresent()
                && (!call.mayRead(namespace) || !(isDryRun || call.caller().isKnownToVoters()))) {
            throw missing.get();
        }
        denial = denial.or(() -> missing);
        return this;
    }

    /** As {@link #needs} with {@code WRITE}, for keys that it names, whether they change or not. */
    Write sets(String namespace, Collection<String> keys) {
        needs(Right.WRITE, namespace);
        keysByNamespace.computeIfAbsent(namespace, absent -> new HashSet<>()).addAll(keys);
        return this;
    }

    /** The namespaces that it changes. */
    Set<String> namespaces() {
        return keysByNamespace.keySet();
    }

    /** Makes the dry run or the write, whichever the call asks for. */
    Map<String, Object> run(Supplier<DryRun> dryRun, Supplier<CompletableFuture<Outcome>> commit) {
        return isDryRun ? tried(dryRun.get()) : committed(commit.get().join());
    }

    Map<String, Object> tried(DryRun dryRun) {
        return tried(dryRun, dryRun.differences());
    }

    /** Returns the answer to a dry run, with those differences by namespace. */
    Map<String, Object> tried(DryRun dryRun, Map<String, Comparison> differences) {
        Optional<Problem> refusal = dryRun.failure()
                .map(Problem::of)
                .or(() -> dryRun.outcome()
                        .filter(Outcome.Conflict.class::isInstance)
                        .map(outcome -> conflict((Outcome.Conflict) outcome)));
        return withRollouts(
                tried(refusal, differences), rollout -> dryRun.abortedRollouts().contains(rollout.id()));
    }

    /** The position is from before the dry run, so a write with it in {@code If-Match} does what was shown, or nothing. */
    Map<String, Object> tried(Optional<Problem> refusal, Map<String, Comparison> differences) {
        return Json.object(
                "accepted", refusal.isEmpty() && denial.isEmpty(),
                "revision", call.state().revision(),
                "position", call.position(),
                "differences",
                        differences.entrySet().stream()
                                .filter(entry -> call.mayRead(SystemNamespaces.subject(entry.getKey())))
                                .map(entry -> Shapes.difference(call.state(), entry.getKey(), entry.getValue()))
                                .toList(),
                "refusal", refusal.map(Problem::json),
                "denial", denial.map(Problem::json),
                "mayBeDenied", Shapes.onlyIf(call.caller().mayBeDenied(call.state())));
    }

    /** Returns the answer to a write that was decided, or throws its conflict. */
    Map<String, Object> committed(Outcome outcome) {
        if (outcome instanceof Outcome.Conflict conflict) {
            throw conflict(conflict);
        }
        call.advance();
        boolean isCommitted = outcome instanceof Outcome.Committed;
        Map<String, Object> answer = Json.object(
                "outcome",
                isCommitted ? "committed" : "unchanged",
                "revision",
                outcome.revision(),
                "position",
                outcome instanceof Outcome.Committed committed ? committed.token() : call.position(outcome.revision()),
                "setBy",
                setBy(outcome));
        return withRollouts(
                answer,
                rollout -> isCommitted
                        && rollout.phase() == RolloutPhase.ABORTED
                        && rollout.revision() == outcome.revision());
    }

    Problem conflict(Outcome.Conflict conflict) {
        String namespace = SystemNamespaces.subject(conflict.failed().namespace());
        Optional<String> key =
                conflict.failed() instanceof Condition.Version version ? Optional.of(version.key()) : Optional.empty();
        String what = key.map(name -> name + " of " + namespace + " has the version " + conflict.actual())
                .orElse(namespace + " was changed in revision " + conflict.actual());
        return new Problem(
                Conditions.of(call).isGiven() ? Problem.Type.PRECONDITION_FAILED : Problem.Type.CONFLICT,
                what + ", so nothing was written; read again, then decide",
                Json.object(
                        "revision",
                        conflict.revision(),
                        "namespace",
                        namespace,
                        "key",
                        key,
                        "actual",
                        conflict.actual()));
    }

    /** Its commit and the commits that set its keys, newest first: a repeated import changes nothing, and may still be rejected by a node. */
    private List<Long> setBy(Outcome outcome) {
        Stream<Long> own = outcome instanceof Outcome.Committed ? Stream.of(outcome.revision()) : Stream.empty();
        Stream<Long> earlier = keysByNamespace.entrySet().stream()
                .flatMap(keys -> keys.getValue().stream()
                        .flatMap(key -> call.state().namespace(keys.getKey()).get(key).stream()))
                .map(VersionedValue::revision)
                .filter(revision -> revision <= outcome.revision());
        return Stream.concat(own, earlier)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .limit(REVISIONS_MAX)
                .toList();
    }

    /** Names the rollouts that it aborts, and those that stay open in its namespaces: their candidates stay in use. */
    Map<String, Object> withRollouts(Map<String, Object> answer, Predicate<RolloutStatus> isAborted) {
        List<RolloutStatus> concerned = call.confab().rollouts().stream()
                .filter(rollout -> !Collections.disjoint(rollout.namespaces(), namespaces()))
                .toList();
        return Shapes.with(
                answer,
                "abortedRollouts",
                concerned.stream()
                        .filter(isAborted)
                        .map(rollout -> Shapes.notice(call, rollout))
                        .toList(),
                "openRollouts",
                concerned.stream()
                        .filter(rollout -> rollout.phase().isOpen() && !isAborted.test(rollout))
                        .map(rollout -> Shapes.notice(call, rollout))
                        .toList());
    }
}
