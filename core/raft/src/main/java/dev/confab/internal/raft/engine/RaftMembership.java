package dev.confab.internal.raft.engine;

import dev.confab.internal.raft.VoterId;
import io.atomix.cluster.ClusterMembershipEventListener;
import io.atomix.cluster.ClusterMembershipService;
import io.atomix.cluster.Member;
import io.atomix.cluster.MemberId;
import io.atomix.utils.net.Address;
import java.util.Set;

/**
 * What the engine hears of the membership: that it exists. It gets no verdicts, for a member that is said to be gone makes it
 * expire sessions ({@code LeaderRole:192}). Addresses are looked up where messages are sent. Immutable.
 */
public final class RaftMembership implements ClusterMembershipService {

    private final Member self;

    public RaftMembership(VoterId self, dev.confab.gossip.wire.Address advertised) {
        this.self = Member.member(self.memberId(), Address.from(advertised.host(), Math.max(1, advertised.port())));
    }

    @Override
    public Member getLocalMember() {
        return self;
    }

    @Override
    public Set<Member> getMembers() {
        return Set.of(self);
    }

    @Override
    public Member getMember(MemberId memberId) {
        return self.id().equals(memberId) ? self : Member.member(memberId, self.address());
    }

    /** Nothing is told, so nobody has to be remembered. */
    @Override
    public void addListener(ClusterMembershipEventListener listener) {}

    /** As {@link #addListener}. */
    @Override
    public void removeListener(ClusterMembershipEventListener listener) {}
}
