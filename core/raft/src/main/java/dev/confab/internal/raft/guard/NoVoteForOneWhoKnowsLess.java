package dev.confab.internal.raft.guard;

import dev.confab.internal.journal.Position;
import dev.confab.internal.raft.storage.AcknowledgedPositionStore;
import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.protocol.RaftRequest;

/**
 * No vote for one whose log ends before what this voter has acknowledged, and none while that is not known. The engine goes
 * by its log, and with an empty one votes for anyone, also where it holds a snapshot ({@code ActiveRole.isLogUpToDate:192}):
 * a damaged or emptied log would elect a leader that never had what this voter acknowledged.
 *
 * <p>The same test on this voter itself: it does not stand while its own log ends before its own promise. A candidate whose
 * log is empty above a snapshot names the snapshot, or this guard would leave a group leaderless for ever ({@code
 * CandidateRole.voteRequest}).
 */
record NoVoteForOneWhoKnowsLess(EngineState engine, AcknowledgedPositionStore positionStore) implements RaftGuard {

    @Override
    public GuardDecision hear(MemberId from, RaftRequest request) {
        if (VoteRequests.candidate(request) == null) {
            return new GuardDecision.Pass(request);
        }
        Position candidates = VoteRequests.last(request);
        boolean knowsEnough =
                positionStore.acknowledgedPosition().isKeptBy(candidates) && candidates.compareTo(last()) >= 0;
        return knowsEnough
                ? new GuardDecision.Pass(request)
                : new GuardDecision.Answer(VoteRequests.no(request, engine.term()));
    }

    @Override
    public GuardDecision say(MemberId to, RaftRequest request) {
        if (VoteRequests.candidate(request) == null) {
            return new GuardDecision.Pass(request);
        }
        return mayStand()
                ? new GuardDecision.Pass(VoteRequests.withLast(request, last()))
                : new GuardDecision.Refusal("this voter's log ends at " + last() + ", it has acknowledged "
                        + positionStore.acknowledgedPosition()
                        + "; it stands when a leader or all other voters have brought it up to date");
    }

    /** Whether this voter's own log keeps its own promise. */
    boolean mayStand() {
        return positionStore.acknowledgedPosition().isKeptBy(last());
    }

    /** Called before a candidacy: an empty log goes on behind the snapshot, or a leader would write below it. */
    boolean prepareToStand() {
        long snapshot = positionStore.snapshot().index();
        if (engine.lastEntry().equals(Position.NONE) && engine.firstIndex() <= snapshot) {
            engine.beginLogAfter(snapshot);
        }
        return mayStand();
    }

    /** Where the log ends; an empty one ends where the snapshot below it does. */
    Position last() {
        Position last = engine.lastEntry();
        return last.equals(Position.NONE) ? positionStore.snapshot() : last;
    }
}
