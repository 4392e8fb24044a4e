package dev.confab.internal.raft.guard;

import dev.confab.internal.journal.Position;
import dev.confab.internal.raft.engine.GuardedRaftContext;
import dev.confab.internal.raft.storage.AcknowledgedPositionStore;
import dev.confab.internal.raft.storage.RaftJournal;
import dev.confab.internal.text.Log;
import dev.confab.internal.text.RateLimitedLog;
import io.atomix.cluster.MemberId;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * All guards on messages between voters, in the order in which a request meets them: those that refuse come before those that act on
 * what is let through. Confined to the engine's thread.
 */
public final class RaftGuards {

    private static final Log log = Log.of(RaftGuards.class);

    private final GuardedRaftContext context;
    private final LongSupplier nanoTime;
    private final Set<EngineDefect> leftOut;
    private final NoVoteWhileALeaderIsHeard stickiness;
    private final NoVoteForOneWhoKnowsLess knowledge;
    private final ShortBackOff backOff;
    private final NoHangingEntry hanging;
    private final NoMemberIsForgotten forgotten;
    private final List<RaftGuard> inOrder;
    private final RateLimitedLog failures;

    private record Guard(EngineDefect engineDefect, RaftGuard raftGuard) {}

    /** Leaving guards out is for tests that look at the defect behind one. */
    public RaftGuards(
            GuardedRaftContext context,
            AcknowledgedPositionStore positionStore,
            RaftJournal storedLog,
            LongSupplier nanoTime,
            Set<EngineDefect> leftOut) {
        this.context = context;
        this.nanoTime = nanoTime;
        this.leftOut = Set.copyOf(leftOut);
        this.failures = new RateLimitedLog(nanoTime);
        EngineState engine = new EngineState(context);
        long heartbeatNanos = context.getHeartbeatInterval().toNanos();
        CommitNoFurtherThanMatched matching = new CommitNoFurtherThanMatched(engine);
        this.stickiness = new NoVoteWhileALeaderIsHeard(
                engine, context.getElectionTimeout().toNanos(), heartbeatNanos, nanoTime);
        this.knowledge = new NoVoteForOneWhoKnowsLess(engine, positionStore);
        NoAnswerBeforeItIsDurable durable = new NoAnswerBeforeItIsDurable(storedLog);
        this.backOff = new ShortBackOff(context, nanoTime.getAsLong());
        this.forgotten = new NoMemberIsForgotten(context);
        this.hanging = new NoHangingEntry(context, 2 * heartbeatNanos);
        List<Guard> guards = List.of(
                new Guard(EngineDefect.POISONED_VOTER_REVIVED, new PoisonedStaysSilent(engine)),
                new Guard(EngineDefect.LONG_BACK_OFF, backOff),
                new Guard(EngineDefect.HEARTBEAT_REPEATED, new NoHeartbeatTwice(context)),
                new Guard(EngineDefect.MEMBER_FORGOTTEN, forgotten),
                new Guard(EngineDefect.VOTERS_CHANGE_UNASKED, new NoChangeUnasked(engine)),
                new Guard(EngineDefect.LIVE_LEADER_DEPOSED, stickiness),
                new Guard(EngineDefect.VOTE_FOR_ONE_WHO_KNOWS_LESS, knowledge),
                new Guard(EngineDefect.REPEATED_VOTE_REFUSED, new RepeatedVoteIsGranted(engine)),
                new Guard(EngineDefect.OLDER_CONFIGURATION_APPLIED, new NoOlderConfiguration(engine)),
                new Guard(EngineDefect.ENTRIES_BEFORE_THE_VOTERS, new NoEntriesBeforeTheVoters(engine)),
                new Guard(EngineDefect.LATE_FRAME_CUTS_THE_LOG, new NoLateFrameCutsTheLog(engine)),
                new Guard(EngineDefect.COMMIT_BEYOND_WHAT_MATCHED, matching),
                new Guard(EngineDefect.LEADER_OF_AN_OLDER_TERM_STAYS, new NoStaleLeader(engine)),
                new Guard(EngineDefect.NEWER_TERM_MISSED, new NoNewerTermIsMissed(context, engine)),
                new Guard(
                        EngineDefect.VOTE_FOR_ONE_WHO_KNOWS_LESS,
                        new UnknownPositionIsSettledByALeader(engine, positionStore, matching)),
                new Guard(EngineDefect.VOTERS_NOT_WRITTEN_DOWN, new VotersAreWrittenDown(engine)),
                new Guard(EngineDefect.ACKNOWLEDGED_BEFORE_DURABLE, durable));
        this.inOrder = guards.stream()
                .filter(guard -> !leftOut.contains(guard.engineDefect()))
                .map(Guard::raftGuard)
                .toList();
        if (!leftOut.contains(EngineDefect.ACKNOWLEDGED_BEFORE_DURABLE)) {
            context.executor().afterRun(durable::force);
        }
        if (!leftOut.contains(EngineDefect.VOTE_FOR_ONE_WHO_KNOWS_LESS)) {
            context.standOnlyIf(knowledge::prepareToStand);
        }
    }

    public List<RaftGuard> inOrder() {
        return inOrder;
    }

    /** Where this voter's log ends, or the snapshot below an empty one. */
    public Position last() {
        return knowledge.last();
    }

    public NoVoteWhileALeaderIsHeard stickiness() {
        return stickiness;
    }

    /** That peer is reached again: a leader tries it with the next heartbeat, whatever its back-off says. */
    public void onPeerBack(MemberId peer) {
        if (!leftOut.contains(EngineDefect.LONG_BACK_OFF)) {
            backOff.onBack(peer);
        }
    }

    /** Called about once per heartbeat; logs failures, so that the other checks still run. */
    public void onTick() {
        try {
            long now = nanoTime.getAsLong();
            if (!leftOut.contains(EngineDefect.LONG_BACK_OFF)) {
                backOff.onTick(now);
            }
            if (!leftOut.contains(EngineDefect.HANGING_ENTRY)) {
                hanging.onTick(now);
            }
            if (!leftOut.contains(EngineDefect.MEMBER_FORGOTTEN)) {
                forgotten.onTick();
            }
        } catch (RuntimeException e) {
            failures.say(count -> log.warn(
                    "[{}] a periodic check of the ledger failed and is tried again{}",
                    context.getName(),
                    RateLimitedLog.suffix(count),
                    e));
        }
    }
}
