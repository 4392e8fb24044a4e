package dev.confab.internal.voters;

import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.context.NodeContext;
import dev.confab.internal.gossip.membership.FormationOutcome;
import dev.confab.internal.gossip.membership.FoundingRecord;
import dev.confab.internal.local.DataDirectory;
import dev.confab.internal.text.Log;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries out what the formation has decided: stores the founding record and starts to vote, or abandons an unfinished founding. Confined to
 * the node loop, but for {@link #missingVote}.
 */
final class FoundingExecutor {

    private static final Log log = Log.of(FoundingExecutor.class);

    /** With {@code founders} the reason for waiting changes with each node that comes. */
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(5);

    private static final String EMPTIED =
            "this node was a founder, but its data directory is another one than the founder had, so it follows without a"
                    + " vote until it gets a new one";

    private final NodeContext context;
    private final PeerId name;
    private final LocalLedger own;
    private final Consumer<FoundingRecord> startVoting;
    private @Nullable FormationOutcome unfinished; // while a step of it runs, or after that was cut short
    private @Nullable String unloggedReason;
    private long nextLogNanos = System.nanoTime();
    private volatile @Nullable FoundingRecord missedBy;

    FoundingExecutor(NodeContext context, LocalLedger own, Consumer<FoundingRecord> startVoting) {
        this.context = context;
        this.name = context.options().node();
        this.own = own;
        this.startVoting = startVoting;
        context.threads().supervisor().addRepair(this::repair);
    }

    private void repair() {
        if (unfinished != null && (own.get() == null || unfinished instanceof FormationOutcome.Abandon)) {
            onOutcome(unfinished);
        }
        unfinished = null;
    }

    void onOutcome(FormationOutcome outcome) {
        unfinished = outcome;
        unloggedReason = null;
        context.readiness()
                .advise(outcome instanceof FormationOutcome.Undecided && isSeed() ? WaitReason.ALL_SEEDS : null);
        if (outcome instanceof FormationOutcome.Undecided undecided) {
            waitFor(undecided.reason());
            unloggedReason = undecided.reason();
            onTick();
        } else if (outcome instanceof FormationOutcome.Form form) {
            store(form, form.record(), () -> found(form.record()));
        } else if (outcome instanceof FormationOutcome.Join join) {
            store(join, join.record(), () -> follow(join.record()));
        } else if (outcome instanceof FormationOutcome.Abandon abandon) {
            abandon(abandon.reason());
        }
        unfinished = null;
    }

    private boolean isSeed() {
        Address address = context.gossip().self().address();
        return context.options().seeds().stream().anyMatch(seed -> seed.means(name, address));
    }

    void onTick() {
        boolean isReplaceable = context.options().isReplaceable();
        if (unloggedReason != null && (!isReplaceable || System.nanoTime() - nextLogNanos >= 0)) {
            log.info("[{}] not in a cluster yet{} {}", name, isReplaceable ? ", it waits for:" : ":", unloggedReason);
            unloggedReason = null;
            nextLogNanos = System.nanoTime() + LOG_INTERVAL.toNanos();
        }
    }

    /** With {@code founders} a joiner has its state first, and by then waits for other things. */
    private boolean isWaitingForFounding() {
        return !context.options().isReplaceable() || context.replica().state().revision() == 0;
    }

    private void waitFor(String what) {
        if (isWaitingForFounding()) {
            context.readiness().waitsFor(what);
        }
    }

    /** Others hear of it when it is on disk, and not before. */
    private void store(FormationOutcome outcome, FoundingRecord record, Runnable then) {
        Runnable settle = () -> {
            unfinished = outcome;
            waitFor(WaitReason.ofFollower(record, !context.options().seeds().isEmpty()));
            context.gossip().settle(record);
            then.run();
            unfinished = null;
        };
        DataDirectory directory = context.directory();
        if (directory == null || directory.identity().record().isPresent()) {
            settle.run();
            return;
        }
        if (isWaitingForFounding()) {
            context.readiness().waitsFor(() -> WaitReason.ofDisk(directory.failure()));
        }
        if (context.options().isReplaceable()) {
            directory.storeFounding(record, context.threads(), settle);
        } else {
            directory.change(identity -> identity.withFounding(record), context.threads(), settle);
        }
    }

    private void found(FoundingRecord record) {
        if (context.options().isReplaceable() && context.replica().state().revision() == 0) {
            log.info("[{}] founds a new cluster with {}", name, record);
        }
        if (context.mayVote()) {
            startVoting.accept(record);
        }
    }

    /** A node that got a vote after the founding knows from its ledger with whom. */
    private void follow(FoundingRecord record) {
        log.info("[{}] joined the cluster that {} founded; it does not vote", name, record);
        DataDirectory directory = context.directory();
        boolean hasLedger = directory != null && directory.identity().hasLedger();
        boolean isFounderByName =
                record.founders().stream().anyMatch(founder -> founder.name().equals(name));
        if (isFounderByName
                && !hasLedger
                && !context.options().isReplaceable()) { // a pod's directory is expected to go
            missedBy = record;
            log.warn("[{}] {}", name, EMPTIED);
        }
        if (hasLedger && context.mayVote()) {
            startVoting.accept(record);
        }
    }

    private void abandon(String reason) {
        DataDirectory directory = context.directory();
        if (directory != null) {
            log.warn("[{}] abandons a founding that has no first commit: {}; it starts over", name, reason);
            long nonce = new SecureRandom().nextLong();
            context.readiness().waitsFor(() -> WaitReason.ofDisk(directory.failure()));
            own.leave();
            directory.abandonFounding(
                    nonce, context.threads(), () -> context.gossip().abandoned(nonce));
        }
    }

    /** See {@link VoterLifecycle#missingVote}. Thread-safe. */
    Optional<String> missingVote() {
        FoundingRecord record = missedBy;
        return record == null
                        || own.isVoting()
                        || countVoters() >= record.founders().size()
                ? Optional.empty()
                : Optional.of(EMPTIED);
    }

    private long countVoters() {
        return context.gossip().members().values().stream()
                .filter(row -> row.isVoter() && !row.member().state().isGone())
                .count();
    }
}
