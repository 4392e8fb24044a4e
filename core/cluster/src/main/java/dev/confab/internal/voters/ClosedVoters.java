package dev.confab.internal.voters;

import dev.confab.gossip.membership.MemberState;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.context.NodeContext;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.gossip.membership.MemberView;
import dev.confab.internal.gossip.wire.MessageReader;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.local.DataDirectory;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.raft.Ledger;
import dev.confab.internal.raft.VoterId;
import dev.confab.internal.raft.Voters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * The voters that are no seeds, and are closing or have closed in order. Each tells all other voters when it begins to close, since any
 * of them may lead next, and gossip reports a goodbye too late for two that close at once. It also passes on the notices that it has got,
 * which a leader that has restarted lacks. A notice counts until its node starts again. Thread-safe.
 */
public final class ClosedVoters {

    private static final String SUBJECT = "raft.closed";
    private static final int FORMAT = 1;
    private static final int NAME_BYTES_MAX = 64;
    private static final int NOTICES_MAX = 64;
    private static final Duration ANSWER_MAX = Duration.ofMillis(500);

    /** How long a spare node has to take the vote. The removals must fit into the rest of the default {@code closeWithin}. */
    private static final Duration SPARE_MAX = Duration.ofSeconds(1);

    private final NodeContext context;
    private final VoterLifecycle lifecycle;
    private final LongSupplier nanoTime;
    private final Map<VoterId, Long> closedIncarnations = new ConcurrentHashMap<>();
    private volatile long lastNoticeNanos;

    private record Notice(VoterId voter, long incarnation) {

        static Notice read(WireReader reader) {
            PeerId node = PeerId.of(reader.readString(NAME_BYTES_MAX));
            return new Notice(new VoterId(node, reader.readLong()), reader.readLong());
        }

        static void write(WireWriter writer, Notice notice) {
            writer.writeString(notice.voter.node().name())
                    .writeLong(notice.voter.disk())
                    .writeLong(notice.incarnation);
        }
    }

    ClosedVoters(NodeContext context, VoterLifecycle lifecycle, LongSupplier nanoTime) {
        this.context = context;
        this.lifecycle = lifecycle;
        this.nanoTime = nanoTime;
        context.transport().onRequest(SUBJECT, (from, notices) -> {
            onNotices(notices);
            return CompletableFuture.completedFuture(new byte[0]);
        });
    }

    /**
     * Tells the other voters that this node is closing, if it is a member of the group and no seed.
     *
     * @return a future that completes when they know, or have not answered in time
     */
    public CompletableFuture<?> announce() {
        Voters voters = voters();
        VoterId self = lifecycle.self();
        if (!voters.isMember(self) || isSeed(self)) {
            return CompletableFuture.completedFuture(null);
        }
        closedIncarnations.put(self, context.gossip().self().incarnation());
        List<Notice> notices = closedIncarnations.entrySet().stream()
                .filter(entry -> voters.isMember(entry.getKey()) && isClosed(entry.getKey()))
                .map(entry -> new Notice(entry.getKey(), entry.getValue()))
                .toList();
        byte[] message = WireWriter.create()
                .writeByte(FORMAT)
                .writeList(notices, Notice::write)
                .toBytes();
        Duration atMost = context.options().timeoutScale().apply(ANSWER_MAX);
        return CompletableFuture.allOf(voters.seats().stream()
                        .map(Voters.Seat::id)
                        .filter(id -> !id.equals(self) && !hasLeft(id))
                        .flatMap(id -> context.gossip().addressOfVoter(id.node()).stream())
                        .map(address -> context.transport().request(address, SUBJECT, message, atMost))
                        .toArray(CompletableFuture<?>[]::new))
                .handle((done, failure) -> null);
    }

    /** Whether this closing node may hand the leadership to that voter: one that is closing too could not remove it. */
    public boolean mayLeadNext(VoterId voter) {
        return !isClosed(lifecycle.self()) || !isClosed(voter);
    }

    ShrinkPolicy policy() {
        if (closedIncarnations.isEmpty()) {
            return ShrinkPolicy.NONE;
        }
        return new ShrinkPolicy(
                closedIncarnations.keySet().stream().filter(this::isClosed).collect(Collectors.toSet()),
                nanoTime.getAsLong() - lastNoticeNanos >= SPARE_MAX.toNanos());
    }

    /** Forgets the nodes that are back, or are gone and no members any more. */
    void tidy() {
        Voters voters = voters();
        closedIncarnations.forEach((id, incarnation) -> {
            boolean isGone = member(id).map(member -> member.state().isGone()).orElse(true);
            if (!isClosed(id) || (isGone && !voters.isMember(id))) {
                closedIncarnations.remove(id, incarnation);
            }
        });
    }

    /**
     * If the lists of seeds differ, a node is a seed if its own list or this node's has it. Notices of unknown voters count, since this
     * node may still be opening its ledger.
     */
    private void onNotices(byte[] message) {
        List<Notice> notices = MessageReader.read(
                WireReader.of(message),
                "notices of closed voters",
                FORMAT,
                reader -> reader.readList(Voters.SEATS_MAX, () -> Notice.read(reader)));
        if (context.options().isReplaceable()) {
            return;
        }
        lastNoticeNanos = nanoTime.getAsLong();
        if (closedIncarnations.size() >= NOTICES_MAX) {
            tidy();
        }
        notices.stream()
                .filter(notice -> !isSeed(notice.voter()) && closedIncarnations.size() < NOTICES_MAX)
                .forEach(notice -> closedIncarnations.merge(notice.voter(), notice.incarnation(), Math::max));
    }

    /** A closing node may still raise its incarnation, to refute a suspicion. */
    private boolean isClosed(VoterId id) {
        Long incarnation = closedIncarnations.get(id);
        return incarnation != null
                && (hasLeft(id)
                        || member(id)
                                .filter(member -> member.incarnation() > incarnation)
                                .isEmpty());
    }

    private boolean hasLeft(VoterId id) {
        return member(id).filter(member -> member.state() == MemberState.LEFT).isPresent();
    }

    /** Founders count too, since a list may have them under another host name. So does this node if it has no list. */
    boolean isSeed(VoterId id) {
        NodeOptions options = context.options();
        return (id.equals(lifecycle.self()) && options.seeds().isEmpty())
                || isFounder(id)
                || member(id)
                        .filter(member ->
                                options.seeds().stream().anyMatch(seed -> seed.means(member.id(), member.address())))
                        .isPresent();
    }

    private boolean isFounder(VoterId id) {
        return Optional.ofNullable(context.directory())
                .map(DataDirectory::identity)
                .flatMap(identity -> identity.record())
                .filter(record -> record.founders().stream()
                        .anyMatch(founder -> founder.name().equals(id.node())))
                .isPresent();
    }

    private Optional<Member> member(VoterId id) {
        return Optional.ofNullable(context.gossip().members().get(id.node())).map(MemberView::member);
    }

    private Voters voters() {
        Ledger own = lifecycle.ledger();
        return own == null ? Voters.NONE : own.voters();
    }
}
