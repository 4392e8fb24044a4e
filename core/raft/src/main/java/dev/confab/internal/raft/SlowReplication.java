package dev.confab.internal.raft;

import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.transport.Traffic;
import dev.confab.internal.gossip.transport.Transport;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.raft.guard.RaftGuard;
import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.cluster.impl.RaftMemberContext;
import io.atomix.protocols.raft.impl.RaftContext;
import io.atomix.protocols.raft.protocol.RaftRequest;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.atomix.protocols.raft.roles.FollowerRole;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Keeps a leader in office while its requests are slow. The engine sends a voter no heartbeat until the last request is answered
 * ({@code RaftMemberContext.canHeartbeat}), which on a slow link takes longer than an election timeout. So this class sends heartbeats of
 * its own meanwhile. They name the term and come from the engine's thread, so a hung or deposed leader extends no timer. They are not
 * answered, and prove no quorum. Confined to the engine's thread.
 */
public final class SlowReplication implements RaftGuard {

    static final String SUBJECT = "raft.heartbeat";

    private final Transport transport;
    private final Function<PeerId, Optional<Address>> addresses;
    private final RaftContext context;
    private final Consumer<MemberId> onLeaderHeard;
    private final Set<MemberId> contactedSinceTick = new HashSet<>();

    public SlowReplication(
            Transport transport,
            Function<PeerId, Optional<Address>> addresses,
            RaftContext context,
            Consumer<MemberId> onLeaderHeard) {
        this.transport = transport;
        this.addresses = addresses;
        this.context = context;
        this.onLeaderHeard = onLeaderHeard;
        transport.onMessage(SUBJECT, (from, payload) -> {
            long term = WireReader.of(payload).readVarLong();
            context.getThreadContext()
                    .execute(() -> onHeartbeat(VoterId.of(from).memberId(), term));
        });
    }

    @Override
    public void said(MemberId to, RaftRequest request, CompletableFuture<RaftResponse> answer) {
        contactedSinceTick.add(to);
    }

    /** Call it about once per heartbeat. Returns whether an uncommitted entry waits for a transfer that makes progress. */
    boolean onTick() {
        boolean isProgressing = false;
        if (context.getRole() == RaftServer.Role.LEADER) {
            for (RaftMemberContext voter : context.getCluster().getActiveMemberStates()) {
                MemberId id = voter.getMember().memberId();
                Optional<Address> address =
                        isAwaited(voter) ? addresses.apply(VoterId.of(id).node()) : Optional.empty();
                address.filter(any -> !contactedSinceTick.contains(id)).ifPresent(this::sendHeartbeat);
                isProgressing |= address.filter(this::isProgressing).isPresent();
            }
        }
        contactedSinceTick.clear();
        if (!isProgressing || context.getCommitIndex() >= context.getLogWriter().getLastIndex()) {
            return false;
        }
        transport.reportProgress();
        return true;
    }

    /** After a failed request the voter must be free to elect a leader that reaches it. */
    private static boolean isAwaited(RaftMemberContext voter) {
        return voter.getFailureCount() == 0 && !(voter.canHeartbeat() && voter.canInstall());
    }

    private void sendHeartbeat(Address address) {
        var unused = transport.send(
                address,
                SUBJECT,
                WireWriter.create().writeVarLong(context.getTerm()).toBytes());
    }

    private boolean isProgressing(Address address) {
        return transport.transfers().isProgressing(address, Traffic.CONSENSUS);
    }

    private void onHeartbeat(MemberId leader, long term) {
        if (term == context.getTerm() && context.getRole() == RaftServer.Role.FOLLOWER) {
            onLeaderHeard.accept(leader);
            context.setLeader(leader);
            ((FollowerRole) context.getRaftRole()).waitForLeader();
        }
    }
}
