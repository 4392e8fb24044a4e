package io.atomix.protocols.raft.roles;

import dev.confab.internal.raft.engine.GuardedRaftContext;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.cluster.RaftMember;
import io.atomix.protocols.raft.cluster.impl.DefaultRaftMember;
import io.atomix.protocols.raft.cluster.impl.RaftMemberContext;
import io.atomix.protocols.raft.impl.RaftContext;
import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.AppendResponse;
import io.atomix.protocols.raft.protocol.ConfigureRequest;
import io.atomix.protocols.raft.protocol.ConfigureResponse;
import io.atomix.protocols.raft.protocol.InstallRequest;
import io.atomix.protocols.raft.protocol.InstallResponse;
import io.atomix.protocols.raft.protocol.PollRequest;
import io.atomix.protocols.raft.protocol.PollResponse;
import io.atomix.protocols.raft.protocol.VoteRequest;
import io.atomix.protocols.raft.protocol.VoteResponse;
import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.protocols.raft.utils.Quorum;
import io.atomix.storage.journal.Indexed;
import io.atomix.utils.concurrent.Scheduled;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Takes the place of the engine's own class: a voter that follows a leader, or waits for one. It has a single timer. The engine's
 * could have two: the one that was not the latest was never stopped, and then a follower lost the leader that it heard once or
 * twice a second. Confined to the engine's thread.
 */
public class FollowerRole extends ActiveRole {

    /**
     * How often a voter that is still applying what was committed before its start lets the timeout pass: it is slow itself, and would
     * depose a living leader. Without a limit it would wait for ever for entries that only a dead leader has.
     */
    private static final int WAITS_TO_CATCH_UP_MAX = 2;

    /** The numbers of the polls that may still make this voter stand. They overlap if answers are slow. */
    private final Set<Long> openPolls = new HashSet<>();

    private long polls;
    private Scheduled timer;
    private int waitedToCatchUp;

    public FollowerRole(RaftContext context) {
        super(context);
    }

    @Override
    public RaftServer.Role role() {
        return RaftServer.Role.FOLLOWER;
    }

    @Override
    public CompletableFuture<RaftRole> start() {
        return super.start().thenApply(started -> {
            waitForLeader();
            return this;
        });
    }

    @Override
    public CompletableFuture<Void> stop() {
        return super.stop().thenRun(() -> timer.cancel());
    }

    /** Polls the other voters after one to two election timeouts, times the back-off, unless a leader is heard before. */
    public final void waitForLeader() {
        Duration timeout = raft instanceof GuardedRaftContext guarded ? guarded.electionTimeoutWithBackOff() : raft.getElectionTimeout();
        startTimer(timeout.plusNanos(ThreadLocalRandom.current().nextLong(timeout.toNanos())), this::timedOut);
    }

    void timedOut() {
        boolean isCatchingUp = raft.getFirstCommitIndex() > 0 && raft.getState() != RaftContext.State.READY;
        if (isCatchingUp && ++waitedToCatchUp <= WAITS_TO_CATCH_UP_MAX) {
            waitForLeader();
        } else {
            poll();
        }
    }

    private void startTimer(Duration delay, Runnable task) {
        if (timer != null) {
            timer.cancel();
        }
        if (isRunning()) {
            timer = raft.getThreadContext().schedule(delay, task);
        }
    }

    /** The leader is gone: asks the other voters whether they would vote for this one, and stands if a majority would. */
    public void poll() {
        raft.setLeader(null);
        startTimer(raft.getElectionTimeout(), this::waitForLeader);
        List<DefaultRaftMember> others = otherVoters();
        if (others.isEmpty()) {
            stand();
            return;
        }
        long number = ++polls;
        openPolls.add(number);
        Quorum quorum = new Quorum(raft.getCluster().getQuorum(), isInFavour -> polled(number, isInFavour));
        PollRequest request = pollRequest();
        CompletableFuture<?>[] answers = others.stream()
                .map(voter -> raft.getProtocol()
                        .poll(voter.memberId(), request)
                        .whenCompleteAsync(
                                (response, failure) -> answered(voter, response, failure, quorum),
                                raft.getThreadContext()))
                .toArray(CompletableFuture<?>[]::new);
        // An even number of voters can tie, and the quorum reports no tie.
        var unused = CompletableFuture.allOf(answers)
                .whenCompleteAsync((all, failure) -> openPolls.remove(number), raft.getThreadContext());
    }

    /** Stands for election in the next term. */
    void stand() {
        raft.transition(RaftServer.Role.CANDIDATE);
    }

    final List<DefaultRaftMember> otherVoters() {
        return raft.getCluster().getActiveMemberStates().stream()
                .map(RaftMemberContext::getMember)
                .toList();
    }

    private PollRequest pollRequest() {
        Indexed<RaftLogEntry> last = raft.getLogWriter().getLastEntry();
        return PollRequest.builder()
                .withTerm(raft.getTerm())
                .withCandidate(raft.getCluster().getMember().memberId())
                .withLastLogIndex(last == null ? 0 : last.index())
                .withLastLogTerm(last == null ? 0 : last.entry().term())
                .build();
    }

    private void answered(RaftMember voter, PollResponse response, Throwable failure, Quorum quorum) {
        if (!isRunning()) {
            return;
        }
        if (failure != null) {
            log.debug("{} does not answer the poll: {}", voter.memberId(), failure.getMessage());
            quorum.fail();
            return;
        }
        raft.setTerm(response.term()); // only a newer one counts
        if (response.accepted() && response.term() == raft.getTerm()) {
            quorum.succeed();
        } else {
            quorum.fail();
        }
    }

    /** A leader may have been heard meanwhile, and then the timer is its own. */
    private void polled(long number, boolean isMajorityInFavour) {
        if (!openPolls.remove(number) || raft.getLeader() != null) {
            return;
        }
        if (isMajorityInFavour) {
            stand();
        } else {
            waitForLeader();
        }
    }

    @Override
    public CompletableFuture<InstallResponse> onInstall(InstallRequest request) {
        CompletableFuture<InstallResponse> answer = super.onInstall(request);
        waitForLeader();
        return answer;
    }

    @Override
    public CompletableFuture<ConfigureResponse> onConfigure(ConfigureRequest request) {
        CompletableFuture<ConfigureResponse> answer = super.onConfigure(request);
        waitForLeader();
        return answer;
    }

    @Override
    public CompletableFuture<AppendResponse> onAppend(AppendRequest request) {
        CompletableFuture<AppendResponse> answer = super.onAppend(request);
        waitForLeader();
        return answer;
    }

    /** Two voters whose polls cross would both stand, and split the vote. So one yields, and polls again only after a timeout. */
    @Override
    protected PollResponse handlePoll(PollRequest request) {
        PollResponse answer = super.handlePoll(request);
        boolean shouldYield = answer.accepted() && !openPolls.isEmpty() && goesFirst(request);
        if (shouldYield && raft instanceof GuardedRaftContext guarded && guarded.tryYield()) {
            openPolls.clear();
            waitForLeader();
        }
        return answer;
    }

    /** The log of an accepted poll is at least as new as this voter's. The newer log goes first, and else the earlier name. */
    private boolean goesFirst(PollRequest accepted) {
        PollRequest own = pollRequest();
        return accepted.lastLogTerm() != own.lastLogTerm()
                || accepted.lastLogIndex() != own.lastLogIndex()
                || accepted.candidate().id().compareTo(own.candidate().id()) < 0;
    }

    @Override
    protected VoteResponse handleVote(VoteRequest request) {
        VoteResponse answer = super.handleVote(request);
        if (answer.voted()) {
            waitForLeader();
        }
        return answer;
    }
}
