package dev.confab.internal.api;

import dev.confab.DryRun;
import dev.confab.Rollback;
import dev.confab.access.Right;
import dev.confab.history.Comparison;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.api.message.RolloutMessages.RolloutNotice;
import dev.confab.internal.api.message.ValueMessages.PendingView;
import dev.confab.internal.api.message.ValueMessages.ViolationView;
import dev.confab.internal.api.message.WriteMessages.DryRunView;
import dev.confab.internal.api.message.WriteMessages.WriteView;
import dev.confab.internal.state.OrderRecords;
import dev.confab.internal.state.ScheduleIndex;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.model.Condition;
import dev.confab.model.Finding;
import dev.confab.model.Limit;
import dev.confab.model.LimitExceededException;
import dev.confab.model.Outcome;
import dev.confab.model.Pending;
import dev.confab.model.Token;
import dev.confab.model.VersionedValue;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.RolloutPreview;
import dev.confab.rollout.RolloutStatus;
import dev.confab.schema.Violation;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What all writes share: the check of rights, the dry run, and the form of the answer. Used once. */
final class Write {
    /** Asking whether a revision is applied takes one question to all nodes. */
    static final int REVISIONS_MAX = 50;

    private final Call call;
    private final boolean isDryRun;
    private final Map<String, Set<String>> keysByNamespace = new TreeMap<>();
    private final Set<String> wholeNamespaces = new HashSet<>();
    private Optional<Problem> denial = Optional.empty();
    private Optional<List<ViolationView>> breaches = Optional.empty();
    private @Nullable List<RolloutStatus> concerned;

    Write(Call call) {
        this.call = call;
        this.isDryRun = call.query().is("dryRun");
    }

    /** Returns a change of permissions under that prefix, which takes no condition. */
    static Write byAdministrator(Call call, String prefix) {
        Conditions.of(call).requireNone();
        return new Write(call).requireRight(Right.ADMIN, prefix);
    }

    boolean isDryRun() {
        return isDryRun;
    }

    /**
     * Checks that right in a namespace that it changes. A dry run needs only {@code READ}, and reports what is missing.
     *
     * @throws Problem if it is missing, and either {@code READ} below the namespace is missing too, or it is a real write that the voters do not check
     */
    Write requireRight(Right right, String namespace) {
        keysByNamespace.computeIfAbsent(Call.namespace(namespace), absent -> new HashSet<>());
        if (isDryRun) {
            call.requireReadable(namespace);
        }
        Optional<Problem> missing = call.denial(right, namespace);
        if (missing.isPresent()
                && !isDryRun
                && !(call.mayReadBelow(namespace) && call.caller().isKnownToVoters())) {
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

    /** Lets the answer name the commits that set any key of that namespace. */
    void reportAllKeysOf(String namespace) {
        wholeNamespaces.add(namespace);
    }

    /** The namespaces that it changes. */
    Set<String> namespaces() {
        return keysByNamespace.keySet();
    }

    /** Throws the conflict if one of the namespaces has changed after that revision, as far as this node knows. */
    void requireUnchanged(Collection<String> namespaces, long revision) {
        for (String namespace : namespaces) {
            long last = OrderRecords.lastChange(call.state(), namespace);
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
            call.syncForWrite();
        }
        requireUnchanged(named, revision);
        return (named.size() > max ? changed : named)
                .stream()
                        .<Condition>map(namespace -> new Condition.Unchanged(namespace, revision))
                        .toList();
    }

    /** Makes the dry run or the write, whichever the call asks for. */
    Record run(Supplier<DryRun> dryRun, Supplier<CompletableFuture<Outcome>> commit) {
        return isDryRun ? dryRunAnswer(dryRun.get()) : answer(commit.get().join());
    }

    DryRunView dryRunAnswer(DryRun dryRun) {
        return dryRunAnswer(dryRun, dryRun.differences());
    }

    /** Each difference of a rollback is from {@code namespace@revision}. */
    DryRunView dryRunAnswer(Rollback rollback) {
        DryRun dryRun = rollback.dryRun();
        Map<String, Comparison> named = new LinkedHashMap<>();
        for (Comparison each : rollback.preview().differences()) {
            named.put(each.from().substring(0, each.from().lastIndexOf('@')), each);
        }
        return dryRunAnswer(dryRun, named);
    }

    /** Returns the answer to a dry run, with those differences by namespace. */
    private DryRunView dryRunAnswer(DryRun dryRun, Map<String, Comparison> differences) {
        Optional<Problem> refusal = dryRun.failure()
                .map(Problem::of)
                .or(() -> dryRun.outcome()
                        .filter(Outcome.Conflict.class::isInstance)
                        .map(outcome -> conflict((Outcome.Conflict) outcome)));
        return dryRunAnswer(refusal, differences, dryRun.abortedRollouts(), Optional.empty(), dryRun.findings());
    }

    /** The position is from before the dry run, so a write with it in {@code If-Match} does what was shown, or nothing. */
    private DryRunView dryRunAnswer(
            Optional<Problem> refusal,
            Map<String, Comparison> differences,
            Collection<String> aborted,
            Optional<List<String>> plan,
            List<Finding> findings) {
        return new DryRunView(
                refusal.isEmpty() && denial.isEmpty(),
                call.state().revision(),
                call.position().toString(),
                differences.entrySet().stream()
                        .filter(entry -> call.mayRead(SystemNamespaces.subject(entry.getKey())))
                        .map(entry -> Views.difference(call.state(), entry.getKey(), entry.getValue(), false))
                        .toList(),
                refusal.map(Problem::json),
                denial.map(problem -> call.approvals().advised(call, problem).json()),
                call.caller().mayBeDenied(call.state()),
                plan,
                temporaryValues(differences),
                rollouts(rollout -> aborted.contains(rollout.id())),
                openRollouts(aborted),
                breaches,
                plan.isPresent()
                        ? List.of()
                        : findings.stream().map(Finding::message).toList(), // a plan has them
                findings);
    }

    /** Those of the keys that it names or changes. */
    private List<PendingView> temporaryValues(Map<String, Comparison> differences) {
        Map<String, Set<String>> written = new HashMap<>();
        keysByNamespace.forEach((name, keys) -> {
            if (call.state().namespace(SystemNamespaces.expiry(name)).size() > 0) {
                Set<String> all = new HashSet<>(keys);
                Optional.ofNullable(differences.get(name)).ifPresent(changed -> {
                    all.addAll(changed.keys());
                    changed.expiries().forEach(expiry -> all.add(expiry.key()));
                });
                written.put(name, all);
            }
        });
        return written.isEmpty()
                ? List.of()
                : ScheduleIndex.pending(call.state()).stream()
                        .filter(one -> one instanceof Pending.Expiry expiry
                                && written.getOrDefault(expiry.namespace(), Set.of())
                                        .contains(expiry.key()))
                        .map(one -> PendingOperations.view(call, one))
                        .toList();
    }

    DryRunView dryRunAnswer(RolloutPreview preview, List<String> plan) {
        return dryRunAnswer(
                preview.failure().map(Problem::of),
                preview.changes(),
                List.of(),
                Optional.of(plan),
                preview.findings());
    }

    /** Adds to the answer the values that break forced rules. */
    Write withBreaches(List<Violation> violations) {
        breaches = Optional.of(ViolationView.of(violations));
        return this;
    }

    /** Returns the answer to a write that was decided, or throws its conflict. */
    WriteView answer(Outcome outcome) {
        if (outcome instanceof Outcome.Conflict conflict) {
            throw conflict(conflict);
        }
        call.refreshWithoutTokenCheck();
        boolean isCommitted = outcome instanceof Outcome.Committed;
        Token position =
                outcome instanceof Outcome.Committed committed ? committed.token() : call.position(outcome.revision());
        return new WriteView(
                isCommitted ? "committed" : "unchanged",
                outcome.revision(),
                position.toString(),
                setBy(outcome),
                rollouts(rollout -> isCommitted
                        && rollout.phase() == RolloutPhase.ABORTED
                        && rollout.revision() == outcome.revision()),
                openRollouts(List.of()),
                breaches,
                outcome.warnings(),
                outcome.findings(),
                outcome.isBackedUp());
    }

    private Problem conflict(Outcome.Conflict conflict) {
        String namespace = SystemNamespaces.subject(conflict.failed().namespace());
        Optional<String> key =
                conflict.failed() instanceof Condition.Version version ? Optional.of(version.key()) : Optional.empty();
        String change = SystemNamespaces.isCandidates(conflict.failed().namespace())
                ? "a rollout in " + namespace + " started or ended"
                : namespace + " was changed";
        String what = key.map(name -> name + " of " + namespace + " has the version " + conflict.actual())
                .orElse(change + " in revision " + conflict.actual());
        return new Problem(
                Conditions.of(call).isGiven() ? Problem.Type.PRECONDITION_FAILED : Problem.Type.CONFLICT,
                what + ", so nothing was written; read again, then decide",
                new Problem.Conflict(conflict.revision(), namespace, key, conflict.actual()));
    }

    /** Its commit and the commits that set its keys, newest first: a repeated import changes nothing, and may still be rejected by a node. */
    private List<Long> setBy(Outcome outcome) {
        Stream<Long> own = outcome instanceof Outcome.Committed ? Stream.of(outcome.revision()) : Stream.empty();
        Map<String, Set<String>> reported = new HashMap<>(keysByNamespace);
        wholeNamespaces.forEach(
                name -> reported.put(name, call.state().namespace(name).keys()));
        Stream<Long> earlier = reported.entrySet().stream()
                .flatMap(keys -> keys.getValue().stream()
                        .flatMap(key -> call.state().namespace(keys.getKey()).get(key).stream()))
                .map(VersionedValue::revision)
                .filter(revision -> revision <= outcome.revision());
        Stream<Long> removals = wholeNamespaces.stream()
                .map(name -> call.state().namespace(name).revision())
                .filter(revision -> revision > 0 && revision <= outcome.revision());
        return Stream.of(own, earlier, removals)
                .flatMap(some -> some)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .limit(REVISIONS_MAX)
                .toList();
    }

    /** The rollouts that stay open in its namespaces: their candidates stay in use. */
    List<RolloutNotice> openRollouts(Collection<String> aborted) {
        return rollouts(rollout -> rollout.phase().isOpen() && !aborted.contains(rollout.id()));
    }

    private List<RolloutNotice> rollouts(Predicate<RolloutStatus> which) {
        if (concerned == null) {
            concerned = call.confab().rollouts().stream()
                    .filter(rollout -> !Collections.disjoint(rollout.namespaces(), namespaces()))
                    .toList();
        }
        return concerned.stream()
                .filter(which)
                .filter(call::maySee)
                .map(rollout -> Views.notice(call, rollout))
                .toList();
    }
}
