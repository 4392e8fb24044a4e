package dev.confab.internal.api;

import dev.confab.DryRun;
import dev.confab.access.Right;
import dev.confab.history.Comparison;
import dev.confab.internal.json.Json;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.model.Condition;
import dev.confab.model.Limit;
import dev.confab.model.LimitExceededException;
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
     * @throws Problem if it is missing, and either {@code READ} is missing too, or it is a real write that the voters do not check
     */
    Write requireRight(Right right, String namespace) {
        keysByNamespace.computeIfAbsent(Call.namespace(namespace), absent -> new HashSet<>());
        if (isDryRun) {
            call.requireReadable(namespace);
        }
        Optional<Problem> missing = call.caller().denial(call.state(), right, namespace);
        if (missing.isPresent()
                && (!call.mayRead(namespace) || !(isDryRun || call.caller().isKnownToVoters()))) {
            throw missing.get();
        }
        denial = denial.or(() -> missing);
        return this;
    }

    /** As {@link #requireRight} with {@code WRITE}, for keys that it names, whether they change or not. */
    Write requireWrite(String namespace, Collection<String> keys) {
        requireRight(Right.WRITE, namespace);
        keysByNamespace.computeIfAbsent(namespace, absent -> new HashSet<>()).addAll(keys);
        return this;
    }

    /** The namespaces that it changes. */
    Set<String> namespaces() {
        return keysByNamespace.keySet();
    }

    /** Throws the conflict if one of the namespaces has changed after that revision, as far as this node knows. */
    void requireUnchanged(Collection<String> namespaces, long revision) {
        for (String namespace : namespaces) {
            long last = call.state().namespace(namespace).revision();
            if (last > revision) {
                throw conflict(new Outcome.Conflict(
                        call.state().revision(), new Condition.Unchanged(namespace, revision), last));
            }
        }
    }

    /**
     * Returns the conditions that the named namespaces have not changed after that revision, and checks them here first. If a command cannot
     * carry so many, those that it does not change are checked here alone, against all that was committed before.
     */
    List<Condition> conditions(Collection<String> named, Collection<String> changed, long revision) {
        long max = call.state().settings().limits().max(Limit.TRANSACTION_CHANGES);
        if (changed.size() > max) {
            throw new LimitExceededException(
                    Limit.TRANSACTION_CHANGES,
                    max,
                    changed.size(),
                    "the list of changed namespaces and schemas",
                    "split it, as with confab plan --in");
        } else if (named.size() > max) {
            call.confab().sync().join();
            call.refresh();
        }
        requireUnchanged(named, revision);
        return (named.size() > max ? changed : named)
                .stream()
                        .<Condition>map(namespace -> new Condition.Unchanged(namespace, revision))
                        .toList();
    }

    /** Makes the dry run or the write, whichever the call asks for. */
    Map<String, Object> run(Supplier<DryRun> dryRun, Supplier<CompletableFuture<Outcome>> commit) {
        return isDryRun ? dryRunAnswer(dryRun.get()) : answer(commit.get().join());
    }

    Map<String, Object> dryRunAnswer(DryRun dryRun) {
        return dryRunAnswer(dryRun, dryRun.differences());
    }

    /** Returns the answer to a dry run, with those differences by namespace. */
    Map<String, Object> dryRunAnswer(DryRun dryRun, Map<String, Comparison> differences) {
        Optional<Problem> refusal = dryRun.failure()
                .map(Problem::of)
                .or(() -> dryRun.outcome()
                        .filter(Outcome.Conflict.class::isInstance)
                        .map(outcome -> conflict((Outcome.Conflict) outcome)));
        return withRollouts(
                dryRunAnswer(refusal, differences),
                rollout -> dryRun.abortedRollouts().contains(rollout.id()));
    }

    /** The position is from before the dry run, so a write with it in {@code If-Match} does what was shown, or nothing. */
    Map<String, Object> dryRunAnswer(Optional<Problem> refusal, Map<String, Comparison> differences) {
        return Json.object()
                .with("accepted", refusal.isEmpty() && denial.isEmpty())
                .with("revision", call.state().revision())
                .with("position", call.position())
                .with(
                        "differences",
                        differences.entrySet().stream()
                                .filter(entry -> call.mayRead(SystemNamespaces.subject(entry.getKey())))
                                .map(entry -> SharedJson.difference(call.state(), entry.getKey(), entry.getValue()))
                                .toList())
                .with("refusal", refusal.map(Problem::json))
                .with("denial", denial.map(Problem::json))
                .flag("mayBeDenied", call.caller().mayBeDenied(call.state()));
    }

    /** Returns the answer to a write that was decided, or throws its conflict. */
    Map<String, Object> answer(Outcome outcome) {
        if (outcome instanceof Outcome.Conflict conflict) {
            throw conflict(conflict);
        }
        call.refreshWithoutTokenCheck();
        boolean isCommitted = outcome instanceof Outcome.Committed;
        Map<String, Object> answer = Json.object()
                .with("outcome", isCommitted ? "committed" : "unchanged")
                .with("revision", outcome.revision())
                .with(
                        "position",
                        outcome instanceof Outcome.Committed committed
                                ? committed.token()
                                : call.position(outcome.revision()))
                .with("setBy", setBy(outcome));
        return withRollouts(
                answer,
                rollout -> isCommitted
                        && rollout.phase() == RolloutPhase.ABORTED
                        && rollout.revision() == outcome.revision());
    }

    private Problem conflict(Outcome.Conflict conflict) {
        String namespace = SystemNamespaces.subject(conflict.failed().namespace());
        Optional<String> key =
                conflict.failed() instanceof Condition.Version version ? Optional.of(version.key()) : Optional.empty();
        String what = key.map(name -> name + " of " + namespace + " has the version " + conflict.actual())
                .orElse(namespace + " was changed in revision " + conflict.actual());
        return new Problem(
                Conditions.of(call).isGiven() ? Problem.Type.PRECONDITION_FAILED : Problem.Type.CONFLICT,
                what + ", so nothing was written; read again, then decide",
                Json.object()
                        .with("revision", conflict.revision())
                        .with("namespace", namespace)
                        .with("key", key)
                        .with("actual", conflict.actual()));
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
        return Json.copyOf(answer)
                .with(
                        "abortedRollouts",
                        concerned.stream()
                                .filter(isAborted)
                                .map(rollout -> SharedJson.notice(call, rollout))
                                .toList())
                .with(
                        "openRollouts",
                        concerned.stream()
                                .filter(rollout -> rollout.phase().isOpen() && !isAborted.test(rollout))
                                .map(rollout -> SharedJson.notice(call, rollout))
                                .toList());
    }
}
