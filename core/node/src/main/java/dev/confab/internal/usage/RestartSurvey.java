package dev.confab.internal.usage;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.MemberView;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.local.BeanContainer;
import dev.confab.internal.local.BeanContainer.PendingRestart;
import dev.confab.internal.voters.NodeContext;
import dev.confab.rollout.PendingRestarts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Finds out which changed keys wait for a restart, by one question to each node. Confined to the node loop. */
public final class RestartSurvey {

    /** How many a node names in its answer. */
    static final int KEYS_MAX = 1_000;

    private static final String SUBJECT = "restarts.pending";

    private final NodeContext context;
    private final MarkedSurvey survey;

    /** Also answers other nodes. */
    public RestartSurvey(NodeContext context, BeanContainer beans, MarkedSurvey survey) {
        this.context = context;
        this.survey = survey;
        survey.answer(
                SUBJECT,
                question -> CompletableFuture.supplyAsync(
                        () -> encode(beans.pendingRestarts()), context.threads().checks()));
    }

    public CompletableFuture<PendingRestarts> ask() {
        List<MemberView> nodes = context.gossip().applications();
        Set<String> silent = new HashSet<>();
        nodes.forEach(node -> silent.add(node.member().id().name()));
        List<PendingRestarts.Key> keys = new ArrayList<>();
        return survey.ask(nodes, SUBJECT, new byte[0], (node, answer) -> {
                    keys.addAll(decode(node, answer));
                    silent.remove(node.name());
                })
                .thenApplyAsync(
                        outdated -> new PendingRestarts(keys, List.copyOf(silent)),
                        context.threads().checks());
    }

    static byte[] encode(List<PendingRestart> all) {
        List<PendingRestart> first = all.subList(0, Math.min(all.size(), KEYS_MAX));
        WireWriter writer = WireWriter.create().writeCount(first.size());
        first.forEach(one ->
                writer.writeString(one.namespace()).writeString(one.key()).writeString(one.bean()));
        return writer.toBytes();
    }

    static List<PendingRestarts.Key> decode(PeerId node, byte[] answer) {
        WireReader reader = WireReader.of(answer);
        int max = answer.length;
        return reader.readList(
                KEYS_MAX,
                () -> new PendingRestarts.Key(
                        node.name(), reader.readString(max), reader.readString(max), reader.readString(max)));
    }
}
