package dev.confab.internal.usage;

import dev.confab.internal.context.NodeContext;
import dev.confab.internal.gossip.Query;
import dev.confab.internal.gossip.Replies;
import dev.confab.internal.gossip.Survey;
import dev.confab.internal.gossip.membership.MemberView;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.local.ReadPath;
import dev.confab.internal.replica.Layers;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Asks single nodes for their whole lists of layers, which decide who may see their texts. Confined to the node loop. */
public final class NodeLayerSurvey {

    /** A node with more lists names none. */
    static final int LISTS_MAX = 1_000;

    private static final String SUBJECT = "node.layers";

    private final NodeContext context;
    private final Survey survey;

    /** Also answers other nodes. */
    public NodeLayerSurvey(NodeContext context, ReadPath reads, Survey survey) {
        this.context = context;
        this.survey = survey;
        survey.answer(SUBJECT, context.threads().checks(), question -> {
            List<String> namespaces = readNames(question);
            return () -> LayerSurvey.encode(over(reads, namespaces));
        });
    }

    /** The lists of this node that have one of those namespaces, each with its highest layer first. */
    public static List<List<String>> over(ReadPath reads, Collection<String> namespaces) {
        List<List<String>> lists = namespaces.stream()
                .flatMap(namespace -> reads.views().over(namespace).stream())
                .map(Layers::namespaces)
                .distinct()
                .toList();
        return lists.size() > LISTS_MAX ? List.of() : lists;
    }

    /** Completes with what {@link #over} returns on each of those nodes. One that is silent is missing. */
    public CompletableFuture<Map<String, List<List<String>>>> ask(Set<String> nodes, Collection<String> namespaces) {
        List<MemberView> asked = context.gossip().applications().stream()
                .filter(node -> nodes.contains(node.member().id().name()))
                .toList();
        Query query = new Query(SUBJECT, writer -> writer.writeList(namespaces, WireWriter::writeString));
        return survey.ask(asked, query, (node, answer) -> readLists(WireReader.of(answer)))
                .thenApply(Replies::byName);
    }

    static List<List<String>> readLists(WireReader reader) {
        return reader.readList(LISTS_MAX, () -> readNames(reader)).stream()
                .filter(layers -> !layers.isEmpty())
                .toList();
    }

    static List<String> readNames(WireReader reader) {
        return reader.readList(reader.remaining(), () -> reader.readString(reader.remaining()));
    }
}
