package dev.confab.internal.kubernetes;

import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.internal.concurrent.Failures;
import dev.confab.internal.context.NodeContext;
import dev.confab.internal.gossip.transport.ConnectionFailures;
import dev.confab.internal.gossip.transport.FailureText;
import dev.confab.internal.gossip.transport.Hello;
import dev.confab.internal.gossip.transport.Transport;
import dev.confab.internal.gossip.transport.TransportException;
import dev.confab.internal.gossip.wire.HeadCodec;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.local.ClusterBinding;
import dev.confab.internal.state.State;
import dev.confab.internal.state.Timeline;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Asks every address of the discovery whether a cluster that seems closed has gone on. Thread-safe. */
public final class ContinuationCheck {

    private static final String SUBJECT = "node.head";
    private static final Duration ANSWER_MAX = Duration.ofSeconds(3);
    private static final int AT_ONCE_MAX = 16;

    /** A node knows a leader if one has confirmed its view within this time. */
    static final Duration CONFIRMED_WITHIN = Duration.ofSeconds(3);

    private final NodeContext context;
    private final Supplier<List<Address>> discovered;

    /** Answers the question from now on. */
    public ContinuationCheck(NodeContext context, Supplier<List<Address>> discovered) {
        this.context = context;
        this.discovered = discovered;
        context.transport().onRequest(SUBJECT, (from, question) -> CompletableFuture.completedFuture(answer()));
    }

    private byte[] answer() {
        WireWriter writer = WireWriter.create();
        HeadCodec.write(writer, context.replica().state().head());
        return writer.writeBoolean(wasConfirmedWithin(CONFIRMED_WITHIN)).toBytes();
    }

    /** Whether a leader has confirmed this node's view within that time. */
    boolean wasConfirmedWithin(Duration time) {
        Epoch epoch = context.replica().state().head().epoch();
        return context.gossip()
                        .viewAge()
                        .unconfirmedNanos(epoch, System.nanoTime())
                        .orElse(Long.MAX_VALUE)
                <= time.toNanos();
    }

    /** Returns the first reason not to continue from that state. Blocks. */
    Optional<String> objection(State closed) {
        return objectionOfListed(closed)
                .or(() -> context.transport().failures().flatMap(ConnectionFailures::refusedMember));
    }

    private Optional<String> objectionOfListed(State closed) {
        List<Address> listed = discovered.get();
        for (int i = 0; i < listed.size(); i += AT_ONCE_MAX) {
            List<CompletableFuture<Optional<String>>> answers = listed.stream()
                    .skip(i)
                    .limit(AT_ONCE_MAX)
                    .map(address -> ask(address, closed))
                    .toList();
            Optional<String> objection =
                    answers.stream().flatMap(answer -> answer.join().stream()).min(Comparator.naturalOrder());
            if (objection.isPresent()) {
                return objection;
            }
        }
        // An answer that lists this node is recent enough to list all older ones.
        return listed.stream().anyMatch(this::isOwn)
                ? Optional.empty()
                : Optional.of(
                        "the discovery does not list this node yet; if this lasts over a minute, check the selector of the headless service and that it has publishNotReadyAddresses: true");
    }

    private boolean isOwn(Address address) {
        Transport transport = context.transport();
        return transport.peerAt(address).map(Hello::advertised).orElse(address).equals(transport.advertised());
    }

    private CompletableFuture<Optional<String>> ask(Address address, State closed) {
        return context.transport()
                .request(address, SUBJECT, new byte[0], ANSWER_MAX)
                .thenApply(WireReader::of)
                .thenApply(answer -> judge(address, HeadCodec.read(answer), answer.readBoolean(), closed))
                .exceptionally(failure -> judgeFailure(address, Failures.unwrap(failure)));
    }

    private Optional<String> judge(Address address, Head head, boolean knowsLeader, State closed) {
        Optional<Hello> peer = context.transport().peerAt(address);
        String node = peer.map(hello -> "node " + hello.node() + " at ").orElse("") + address;
        if (knowsLeader) {
            return Optional.of(node + " knows a leader");
        }
        if (peer.filter(hello -> ClusterBinding.isForeign(hello.peerIdentity().clusterId(), closed))
                .isPresent()) {
            return Optional.of(
                    node + " is of another cluster with this name; mount that cluster's backups, or delete its pods");
        }
        return new Timeline(closed).locate(head).isReachedOrReplaced()
                ? Optional.empty()
                : Optional.of(node + " is at " + head
                        + "; if this lasts, the directory is a stale copy: mount the right one, or run confab recover");
    }

    /** A pod that refuses connections runs no node. One that is silent may lead, behind a partition. */
    private Optional<String> judgeFailure(Address address, Throwable failure) {
        if (failure instanceof TransportException e && e.isNobodyThere()) {
            return Optional.empty();
        }
        return Optional.of(
                address + " does not answer (" + FailureText.describe(failure)
                        + ") and may know more; if this lasts, open the way to its port, or run kubectl delete pod NAME --force if its machine is gone");
    }
}
