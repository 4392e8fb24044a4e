package dev.confab.internal.rollout;

import dev.confab.internal.gossip.Steppable;
import dev.confab.internal.local.NodeThreads;
import dev.confab.internal.local.ReadPath;
import dev.confab.internal.replica.CandidateFaults;
import dev.confab.internal.replica.CandidateOverlay;
import dev.confab.internal.state.State;
import dev.confab.internal.state.rollout.Candidates;
import dev.confab.internal.state.rollout.RolloutRecord;
import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.internal.text.Log;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Takes the candidates of the rollouts that include this node, watches how the application fares, and gives them up if it is unwell and
 * no abort comes. They are taken after the commits that arrived together, so a node that catches up skips rollouts that have ended
 * meanwhile. Confined to the node loop, but for {@link #report}, {@link #isEmpty}, {@link #find}, {@link #findings}, {@link #faults} and {@link #problem}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // saving does not fail, and only taking waits for it
final class CandidateTrials implements CandidateFaults {

    private static final Log log = Log.of(CandidateTrials.class);
    private static final long STEP_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Writes of this node wait for the candidates, so a disk or check that hangs must not hold these back. */
    private static final long PREPARE_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    private final OwnRollouts own;
    private final Host host;
    private final TrialsFile file;
    private final HealthChecks checks;
    private final Map<String, Trial> trials = new ConcurrentHashMap<>();
    private Predicate<String> mayBegin = rollout -> true;
    private @Nullable List<RolloutRecord> seenRollouts;
    private CompletableFuture<Void> saved = CompletableFuture.completedFuture(null);
    private CompletableFuture<Void> taken = CompletableFuture.completedFuture(null);
    private long takeDeadlineNanos;
    private long nextStepNanos;

    /**
     * What it needs of its node.
     *
     * @param hasTold whether settings and listeners have all up to a revision
     * @param isStarted whether the application has started, as far as that is known
     * @param disk runs what blocks on the disk, in order
     */
    record Host(CandidateOverlay overlay, LongPredicate hasTold, BooleanSupplier isStarted, Executor disk) {

        static Host of(ReadPath reads, NodeThreads threads) {
            return new Host(
                    reads.readableState(),
                    reads::hasTold,
                    reads.beans()::isStarted,
                    task -> threads.disk().run(task, Duration.ZERO));
        }
    }

    CandidateTrials(OwnRollouts own, Host host, TrialsFile file, HealthChecks checks) {
        this.own = own;
        this.host = host;
        this.file = file;
        this.checks = checks;
    }

    /** Begins no trial until the id of its rollout passes that test. */
    void beginOnlyIf(Predicate<String> test) {
        mayBegin = test;
    }

    /** Takes what the copy on disk has for this node, so that the first read has it. Blocks on the disk. */
    void start(long nowNanos) {
        follow(Runnable::run, nowNanos);
    }

    /** Returns a future that completes, on the loop, when this node shows the candidates that it is to have now. */
    CompletableFuture<Void> follow(long nowNanos) {
        follow(host.disk(), nowNanos);
        return taken;
    }

    private void follow(Executor disk, long nowNanos) {
        List<RolloutRecord> wanted = own.in(host.overlay().state());
        List<RolloutRecord> rollouts = wanted.isEmpty()
                ? wanted
                : wanted.stream()
                        .filter(rollout -> trials.containsKey(rollout.id()) || mayBegin.test(rollout.id()))
                        .toList();
        if (!rollouts.equals(seenRollouts)) {
            seenRollouts = null; // until all of this is done
            Map<String, RolloutRecord> included =
                    rollouts.stream().collect(Collectors.toMap(RolloutRecord::id, rollout -> rollout));
            List.copyOf(trials.keySet()).stream()
                    .filter(id -> !included.containsKey(id))
                    .forEach(this::end);
            included.values().stream()
                    .filter(rollout -> !trials.containsKey(rollout.id()))
                    .forEach(rollout -> begin(rollout, nowNanos));
            save(disk, nowNanos);
            seenRollouts = rollouts;
        }
        if (!taken.isDone() && (isPrepared() || nowNanos - takeDeadlineNanos >= 0)) {
            trials.forEach((id, trial) -> takeIfWaiting(id, trial, nowNanos));
            taken.complete(null);
        }
    }

    /** Ends all trials. Those that are still due begin again. */
    void endAll() {
        seenRollouts = null;
        List.copyOf(trials.keySet()).forEach(this::end);
    }

    private boolean isPrepared() {
        return saved.isDone()
                && trials.values().stream()
                        .allMatch(trial -> trial.phase() != Trial.Phase.WAITING || trial.hasBaseline());
    }

    private void begin(RolloutRecord rollout, long nowNanos) {
        String id = rollout.id();
        Trial trial = new Trial(
                file.get(id),
                rollout.plan(),
                checks.baseline(nowNanos),
                fault -> log.warn("[{}] is unwell with the candidates of rollout {}: {}", own.node(), id, fault));
        nextStepNanos = nowNanos;
        if (trial.phase() == Trial.Phase.GIVEN_UP) {
            log.warn("[{}] {}", own.node(), givenUp(id, trial));
        } else if (taken.isDone()) {
            taken = new CompletableFuture<>();
            takeDeadlineNanos = nowNanos + PREPARE_NANOS_MAX;
        }
        trials.put(id, trial);
    }

    /** After a recovery the rollout may be at an earlier step, and still open. */
    private void end(String id) {
        file.set(id, LastRun.WELL);
        host.overlay().giveUp(id);
        find(id).ifPresent(Trial::end);
        trials.remove(id);
    }

    private void takeIfWaiting(String id, Trial trial, long nowNanos) {
        if (trial.phase() != Trial.Phase.WAITING) {
            return;
        }
        Optional<String> unreadable =
                own.unreadableCandidate(host.overlay().state().stable(), id);
        if (unreadable.isPresent()) {
            trial.refuse("a candidate is unreadable: " + unreadable.get(), nowNanos);
            log.warn("[{}] {}", own.node(), givenUp(id, trial));
        } else {
            log.info("[{}] takes the candidates of rollout {}", own.node(), id);
            if (!isOverlaid(id)) {
                host.overlay().take(id);
            }
            trial.take(host.overlay().state().revision(), nowNanos);
        }
    }

    void onTick(long nowNanos) {
        follow(nowNanos);
        if (isAnyShown() && nowNanos - nextStepNanos >= 0) {
            nextStepNanos = nowNanos + STEP_NANOS;
            for (Candidates each : host.overlay().state().candidates()) {
                find(each.rollout()).ifPresent(trial -> trial.onServed(servedStep(each), nowNanos));
            }
            checks.run(nowNanos);
            trials.values().stream()
                    .filter(Trial::isShown)
                    .forEach(
                            trial -> trial.step(host.hasTold(), host.isStarted().getAsBoolean(), checks, nowNanos));
            save(host.disk(), nowNanos);
        }
        trials.forEach(this::giveUpIfDue);
    }

    private boolean isOverlaid(String id) {
        return host.overlay().state().candidates().stream().anyMatch(each -> id.equals(each.rollout()));
    }

    /** A sealed candidate can have the plaintext of the stable value. If all do, no request can tell, and none is waited for. */
    private int servedStep(Candidates candidates) {
        boolean isSameAsStable = candidates.namespaces().stream()
                .allMatch(name -> candidates.valuesIn(name).isEmpty());
        if (!isSameAsStable || candidates.isForNode()) {
            return candidates.servedStep();
        }
        return Rollouts.findOpen(host.overlay().state(), candidates.rollout())
                .map(rollout -> rollout.progress().step())
                .orElse(0);
    }

    long nanosUntilDue(long nowNanos) {
        if (!taken.isDone()) {
            return 0;
        }
        return isAnyShown() ? nextStepNanos - nowNanos : Steppable.NEVER;
    }

    private boolean isAnyShown() {
        return !trials.isEmpty() && trials.values().stream().anyMatch(Trial::isShown);
    }

    private void giveUpIfDue(String id, Trial trial) {
        if (trial.phase() == Trial.Phase.GIVEN_UP && isOverlaid(id)) {
            log.warn("[{}] {}", own.node(), givenUp(id, trial));
            host.overlay().giveUp(id);
        }
    }

    private void save(Executor disk, long nowNanos) {
        trials.forEach((id, trial) -> file.set(id, trial.ifEnded(LastRun.DIED, nowNanos)));
        saved = CompletableFuture.allOf(saved, file.save(disk));
    }

    /** Writes down that this node did not die. Call it after the loop has ended. */
    void close(long nowNanos) {
        trials.forEach((id, trial) -> file.set(id, trial.ifEnded(LastRun.CLOSED, nowNanos)));
        file.save(host.disk());
    }

    @Override
    public void report(String rollout, String fault) {
        find(rollout).ifPresent(trial -> trial.fail(fault));
    }

    boolean isEmpty() {
        return trials.isEmpty();
    }

    Optional<Trial> find(String rollout) {
        return Optional.ofNullable(trials.get(rollout));
    }

    /** Returns what the leader is told of each open rollout, in a new map. Not on the node loop. */
    Map<String, NodeReport.Finding> findings(ReadPath reads) {
        State stable = reads.stableState();
        Map<String, NodeReport.Finding> findings = new HashMap<>();
        for (RolloutRecord rollout : Rollouts.open(stable)) {
            RolloutKeys keys = RolloutKeys.of(stable, rollout);
            KeyUse use = KeyUse.of(reads, keys);
            Optional<Trial> trial = find(rollout.id());
            trial.ifPresent(open -> open.onKeyUse(use));
            findings.put(
                    rollout.id(), trial.map(open -> open.finding(use, keys)).orElse(NodeReport.Finding.without(use)));
        }
        return findings;
    }

    /** What went wrong, by rollout. */
    Map<String, String> faults() {
        return trials.entrySet().stream()
                .filter(entry -> !entry.getValue().fault().isEmpty())
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().fault()));
    }

    /** Names a rollout whose candidates this node has given up. */
    Optional<String> problem() {
        return trials.entrySet().stream()
                .filter(entry -> entry.getValue().phase() == Trial.Phase.GIVEN_UP)
                .map(entry -> givenUp(entry.getKey(), entry.getValue()))
                .findFirst();
    }

    private static String givenUp(String id, Trial trial) {
        return "this node uses the stable values in place of rollout " + id + ": " + trial.fault()
                + "; the leader aborts it once it reaches this node";
    }
}
