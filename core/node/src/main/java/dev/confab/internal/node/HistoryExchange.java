package dev.confab.internal.node;

import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.Gossip;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.gossip.membership.MemberView;
import dev.confab.internal.gossip.transport.ConnectionState;
import dev.confab.internal.gossip.transport.Transport;
import dev.confab.internal.history.History;
import dev.confab.internal.history.PeerHistories;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** How nodes ask each other for what was before their own histories: any node any other that it believes, for the hash chain does not cover the values that a commit replaced. Thread-safe. */
record HistoryExchange(Gossip gossip, Transport transport, Random random) implements PeerHistories {

    /** How many nodes are named at a time. */
    static final int SOME = 5;

    private static final int NEAR_MAX = 3;

    private static final String SUBJECT = "history.earlier";
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    /** Lets that history answer others, and ask them. */
    static void open(History history, Gossip gossip, Transport transport, Random random) {
        transport.onRequest(SUBJECT, (from, question) -> history.answer(question));
        if (history.isOn()) {
            history.fillFrom(new HistoryExchange(gossip, transport, random));
        }
    }

    @Override
    public List<PeerId> some() {
        return some(
                gossip.voterCandidates(),
                this::isNear,
                address -> transport.state(address) == ConnectionState.CONNECTED,
                random);
    }

    private boolean isNear(PeerId peer) {
        String region = gossip.self().nodeMetadata().region();
        MemberView known = gossip.members().get(peer);
        return !region.isEmpty()
                && known != null
                && known.member().nodeMetadata().region().equals(region);
    }

    /**
     * Some of the node's own region come first, but not only those, since all of them may be new. Those with a connection are preferred:
     * another one may be gone, and its answer is awaited until the deadline.
     */
    static List<PeerId> some(
            List<Member> peers, Predicate<PeerId> isNear, Predicate<Address> isConnected, Random random) {
        List<Member> shuffled = new ArrayList<>(peers);
        Collections.shuffle(shuffled, random);
        List<PeerId> all = shuffled.stream()
                .sorted(Comparator.comparing(peer -> !isConnected.test(peer.address())))
                .map(Member::id)
                .toList();
        return Stream.concat(all.stream().filter(isNear).limit(NEAR_MAX), all.stream())
                .distinct()
                .limit(SOME)
                .toList();
    }

    @Override
    public CompletableFuture<byte[]> ask(PeerId peer, byte[] question) {
        return gossip.addressOf(peer)
                .map(address -> transport.request(address, SUBJECT, question, DEADLINE))
                .orElseGet(() -> CompletableFuture.failedFuture(
                        new IllegalStateException("the address of node " + peer + " is not known")));
    }
}
