package dev.confab.internal.voters;

import dev.confab.internal.context.NodeContext;
import dev.confab.internal.gossip.membership.MemberView;
import dev.confab.internal.raft.Ledger;
import dev.confab.internal.raft.VoterId;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Decision;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.write.BatchFactory;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The nodes that an operator has promoted or demoted, which {@link VoterSpread} leaves alone and {@link VoterPolicy} asks first or last. They are in the replicated state, so that
 * every later leader knows them. Confined to the node loop.
 */
record PinnedVoters(NodeContext context, Random random) {

    /** How many are remembered; the oldest are forgotten first. */
    static final int NODES_MAX = 64;

    private static final String PROMOTE = "promote";
    private static final String DEMOTE = "demote";

    /** The nodes that were last promoted, and those that were last demoted. Immutable. */
    record Pins(Map<String, String> requestByNode) {

        static final Pins NONE = new Pins(Map.of());

        static Pins of(State state) {
            return new Pins(state.namespace(SystemNamespaces.PINNED_VOTERS).toMap());
        }

        boolean isPromoted(VoterId id) {
            return PROMOTE.equals(requestByNode.get(id.node().name()));
        }

        boolean isDemoted(VoterId id) {
            return DEMOTE.equals(requestByNode.get(id.node().name()));
        }
    }

    /** On the leader: records a request that was carried out. */
    CompletableFuture<Void> record(Ledger own, VoterChangeRequest request, Cause cause) {
        if (!isPlacement(request)) {
            return CompletableFuture.completedFuture(null);
        }
        State state = context.replica().state();
        byte[] pin = BatchFactory.of(state.head(), random, cause, command(state, request));
        return own.propose(pin).handle((answers, failure) -> {
            if (failure != null || !(answers.get(0).decision() instanceof Decision.Decided)) {
                throw new IllegalStateException(
                        "the vote of " + request.node() + " has changed, but the cluster could not record the request,"
                                + " so the leader may move it again; check that writes work",
                        failure);
            }
            return null;
        });
    }

    /** A command that has recovered the cluster promotes any node, only to hand over. */
    private boolean isPlacement(VoterChangeRequest request) {
        MemberView node = context.gossip().members().get(request.node());
        return (request.kind() == VoterChangeRequest.Kind.PROMOTE || request.kind() == VoterChangeRequest.Kind.DEMOTE)
                && context.options().nodeMetadata().isApplication()
                && (node == null || node.member().nodeMetadata().isApplication());
    }

    private static Command command(State state, VoterChangeRequest request) {
        String node = request.node().name();
        Namespace known = state.namespace(SystemNamespaces.PINNED_VOTERS);
        Stream<Operation> oldest = known.keys().stream()
                .filter(other -> !other.equals(node))
                .sorted(Comparator.comparingLong(
                        other -> -known.get(other).orElseThrow().revision()))
                .skip(NODES_MAX - 1)
                .map(other -> new Operation.Remove(SystemNamespaces.PINNED_VOTERS, other));
        Operation pin = new Operation.Put(
                SystemNamespaces.PINNED_VOTERS,
                node,
                request.kind() == VoterChangeRequest.Kind.PROMOTE ? PROMOTE : DEMOTE);
        return new Command.Update(
                List.of(), Stream.concat(oldest, Stream.of(pin)).toList(), true);
    }
}
