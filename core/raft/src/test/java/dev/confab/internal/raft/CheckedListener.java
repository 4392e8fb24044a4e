package dev.confab.internal.raft;

import dev.confab.internal.state.State;
import java.util.List;

/** Keeps what a voter told, lets the {@link InvariantChecker} see it, behind a {@link Replay}. */
final class CheckedListener implements LedgerListener {

    private final VoterId voter;
    private final RecordingListener kept;
    private final InvariantChecker checker;
    private final Replay replay;

    CheckedListener(VoterId voter, RecordingListener kept, InvariantChecker checker, Replay replay) {
        this.voter = voter;
        this.kept = kept;
        this.checker = checker;
        this.replay = replay;
    }

    @Override
    public void onCommits(List<AppliedCommit> steps) {
        replay.pass(voter.node());
        steps.forEach(step -> checker.applied(voter, step.after().head()));
        kept.onCommits(steps);
        kept.failures.forEach(failure -> checker.violated(voter + " cannot apply what follows: " + failure));
    }

    @Override
    public void onJump(State state) {
        checker.applied(voter, state.head());
        kept.onJump(state);
    }

    @Override
    public void onFailure(Throwable cause) {
        checker.poisoned(voter);
    }
}
