package dev.confab.internal.raft.engine;

import dev.confab.internal.concurrent.SerialExecutor;
import dev.confab.internal.raft.Voters;
import dev.confab.internal.raft.guard.EngineDefect;
import dev.confab.internal.raft.storage.RaftFiles;
import dev.confab.internal.raft.storage.RaftJournal;
import io.atomix.cluster.ClusterMembershipService;
import io.atomix.cluster.MemberId;
import io.atomix.primitive.PrimitiveTypeRegistry;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.cluster.RaftMember;
import io.atomix.protocols.raft.impl.RaftContext;
import io.atomix.protocols.raft.protocol.RaftServerProtocol;
import io.atomix.protocols.raft.storage.snapshot.SnapshotStore;
import io.atomix.utils.concurrent.SingleThreadContext;
import io.atomix.utils.concurrent.ThreadContextFactory;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The engine's state, with guards where it forgets. The second place where guards act: what is overridden here runs on the engine's own thread,
 * so nothing races with messages in flight. Confined to that thread, but for {@link #isReady}.
 */
public final class GuardedRaftContext extends RaftContext {

    private final RaftJournal log;
    private final Set<EngineDefect> leftOut;
    private final ElectionBackOff backOff = new ElectionBackOff();
    private final SlowDiskWarning slowDisk;
    private BooleanSupplier mayStand = () -> true;
    private Consumer<Voters> onOtherVoters = voters -> {};
    private long yieldedTerm = -1;
    private volatile @Nullable Thread serviceThread;

    /** @param leftOut guards to do without: empty but in tests that look at the defect behind one */
    public GuardedRaftContext(
            MemberId self,
            ClusterMembershipService membership,
            RaftServerProtocol protocol,
            RaftFiles storage,
            PrimitiveTypeRegistry types,
            ThreadContextFactory threads,
            Set<EngineDefect> leftOut) {
        super(self.id(), self, membership, protocol, storage, types, threads, true);
        this.log = storage.log();
        this.slowDisk = new SlowDiskWarning(self.id(), System::nanoTime);
        this.leftOut = leftOut.isEmpty() ? EnumSet.noneOf(EngineDefect.class) : EnumSet.copyOf(leftOut);
    }

    /** The engine's thread. */
    public SerialExecutor executor() {
        return ((SingleThreadContext) getThreadContext()).executor();
    }

    /** Adds a condition for each candidacy; if one fails, this node stays a follower and asks again later. */
    public void standOnlyIf(BooleanSupplier mayStandNow) {
        BooleanSupplier earlier = mayStand;
        mayStand = () -> mayStandNow.getAsBoolean() && earlier.getAsBoolean();
    }

    /** Told where this engine has to be opened anew because of its voters. */
    void onOtherVoters(Consumer<Voters> reopen) {
        onOtherVoters = reopen;
    }

    /** This engine cannot go back behind its configuration; it falls silent until it is opened anew. */
    public void endBecauseOf(Voters others) {
        super.transition(RaftServer.Role.INACTIVE);
        onOtherVoters.accept(others);
    }

    /** How long a follower or candidate waits for a leader at least. */
    public Duration electionTimeoutWithBackOff() {
        return backOff.applyTo(getElectionTimeout());
    }

    /** Whether this voter may give up its poll for another's. True once in a term: the other may get no answers, and never stand. */
    public boolean tryYield() {
        boolean isFirst = yieldedTerm != getTerm();
        yieldedTerm = getTerm();
        return isFirst;
    }

    /** Only a newer term counts, as in the engine. */
    @Override
    public void setTerm(long term) {
        if (term > getTerm()) {
            backOff.onNewTerm();
            slowDisk.time(() -> super.setTerm(term), getElectionTimeout());
        }
    }

    /**
     * The engine forgets its vote whenever a leader becomes known or is lost ({@code RaftContext:370}), and could then vote
     * twice in one term. The vote stays until the term changes.
     */
    @Override
    public void setLeader(MemberId leader) {
        MemberId vote = getLastVotedFor();
        super.setLeader(leader);
        boolean isLost =
                vote != null && getLastVotedFor() == null && getCluster().getMember(vote) != null;
        if (isLost && !leftOut.contains(EngineDefect.TWO_VOTES_IN_A_TERM)) {
            setLastVotedFor(vote);
        }
    }

    /**
     * The leader counts itself as one of the majority, flushed or not ({@code LeaderAppender:316-349}), and a leader of a group
     * of one asks nobody at all ({@code :139}): what it commits must be on its own disk.
     */
    @Override
    public long setCommitIndex(long commitIndex) {
        boolean isOwnWord =
                getRole() == RaftServer.Role.LEADER && !leftOut.contains(EngineDefect.ACKNOWLEDGED_BEFORE_DURABLE);
        if (isOwnWord && commitIndex > log.forcedIndex()) {
            log.force();
        }
        if (commitIndex > getCommitIndex()) {
            backOff.onCommit();
        }
        return super.setCommitIndex(commitIndex);
    }

    /**
     * A group of one asks nobody for a vote, so what keeps a node from standing is asked here too. Nor does one stand that has
     * no vote by its own configuration: the engine counts a candidate as a voter whatever it is ({@code
     * RaftClusterContext.getQuorum}), and a voter that was demoted or removed stays a follower until it hears of the commit.
     *
     * <p>A member without a vote keeps its log at a start. The engine cuts it to what it knows to be committed, which is nothing
     * then ({@code PassiveRole:67}); but a leader may count what this member said that it has, once it is promoted.
     */
    @Override
    public void transition(RaftServer.Role role) {
        if (role == RaftServer.Role.PASSIVE && !leftOut.contains(EngineDefect.MEMBER_WITHOUT_VOTE_CUTS_ITS_LOG)) {
            log.keeping(() -> super.transition(role));
        } else if (role != RaftServer.Role.CANDIDATE || isVoter() && mayStand.getAsBoolean()) {
            super.transition(role);
        }
    }

    /** The engine asks only when it creates the service or a session of it. */
    @Override
    public PrimitiveTypeRegistry getPrimitiveTypes() {
        serviceThread = Thread.currentThread();
        return super.getPrimitiveTypes();
    }

    /** Asked before each entry. If Kryo wrapped an {@code Error} while the service was created, the engine would skip them in silence. */
    @Override
    public SnapshotStore getSnapshotStore() {
        if (Thread.currentThread() == serviceThread && getServices().getService(RaftNames.SERVICE) == null) {
            throw new AssertionError("the engine could not create its service");
        }
        return super.getSnapshotStore();
    }

    private boolean isVoter() {
        RaftMember self = getCluster().getMember();
        return leftOut.contains(EngineDefect.REMOVED_VOTER_STANDS)
                || getCluster().getMembers().contains(self) && self.getType() == RaftMember.Type.ACTIVE;
    }

    /** Whether what was committed before the start is applied. Thread-safe. */
    public boolean isReady() {
        return getState() == State.READY;
    }
}
