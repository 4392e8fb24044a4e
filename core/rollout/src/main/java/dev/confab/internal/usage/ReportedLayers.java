package dev.confab.internal.usage;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.context.NodeContext;
import dev.confab.internal.gossip.Query;
import dev.confab.internal.gossip.Steppable;
import dev.confab.internal.gossip.Survey;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.gossip.membership.MemberView;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.replica.LayeredViews;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * What nodes that no longer answer have read. Each application reports its {@linkplain LayeredViews#opened lists of layers} to the voters
 * when either changes, and these keep them in memory. Confined to the node loop.
 */
public final class ReportedLayers implements Steppable {

    private static final String REPORT = "layers.report";
    private static final String LOOKUP = "layers.reported";
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final NodeContext context;
    private final LayeredViews views;
    private final Survey survey;
    private final Map<String, Report> reports = new ConcurrentHashMap<>(); // also used on the transport's thread
    private List<Object> sent = List.of();
    private boolean isConfirmed;
    private long sentNanos;
    private long checkedNanos = System.nanoTime();

    /** It counts only for that incarnation, since the node may have restarted with other layers. */
    private record Report(PeerId node, long incarnation, List<List<String>> lists) {}

    /** Also answers other nodes. */
    public ReportedLayers(NodeContext context, LayeredViews views, Survey survey) {
        this.context = context;
        this.views = views;
        this.survey = survey;
        survey.answer(REPORT, in -> {
            String name = in.readString(in.remaining());
            reports.put(name, new Report(PeerId.of(name), in.readLong(), NodeLayerSurvey.readLists(in)));
            return CompletableFuture.completedFuture(new byte[0]);
        });
        survey.answer(LOOKUP, in -> CompletableFuture.completedFuture(lookUp(NodeLayerSurvey.readNames(in))));
        views.onOpened(() -> context.threads().loop().execute(this::report));
    }

    /** Never wakes the node: the failure detector does so often enough. */
    @Override
    public long nanosUntilDue() {
        return NEVER;
    }

    @Override
    public void onTick() {
        if (System.nanoTime() - checkedNanos >= CHECK_NANOS) {
            checkedNanos = System.nanoTime();
            reports.values().removeIf(report -> !context.gossip().members().containsKey(report.node()));
            report();
        }
    }

    private void report() {
        Member self = context.gossip().self();
        List<MemberView> voters = voters(voter -> !voter.equals(self.id()));
        List<List<String>> lists = views.opened();
        List<Object> news =
                List.of(self, lists, voters.stream().map(MemberView::member).toList());
        boolean isDue = !news.equals(sent) || (!isConfirmed && System.nanoTime() - sentNanos >= RETRY_NANOS);
        if (isDue && self.nodeMetadata().isApplication()) {
            sent = news;
            sentNanos = System.nanoTime();
            isConfirmed = false;
            Query query = new Query(
                    REPORT,
                    out -> out.writeString(self.id().name())
                            .writeLong(self.incarnation())
                            .writeRaw(LayerSurvey.encode(lists)));
            var unused = survey.ask(voters, query.twice(), (voter, answer) -> true)
                    .thenAccept(replies -> isConfirmed =
                            news.equals(sent) && replies.silentNames().isEmpty());
        }
    }

    /** With this node, and with the leader, of whose vote a new node may not have heard yet. */
    private List<MemberView> voters(Predicate<PeerId> isWanted) {
        PeerId self = context.gossip().self().id();
        PeerId leader = context.route().confirmedLeader().orElse(self);
        return context.gossip().applications().stream()
                .filter(node -> node.isVoter()
                        || List.of(self, leader).contains(node.member().id()))
                .filter(node -> isWanted.test(node.member().id()))
                .toList();
    }

    private byte[] lookUp(List<String> nodes) {
        WireWriter out = WireWriter.create();
        for (String name : nodes) {
            Report report = reports.get(name);
            List<List<String>> lists = report != null && isCurrent(report) ? report.lists() : null;
            out.writeBoolean(lists != null).writeRaw(LayerSurvey.encode(lists != null ? lists : List.of()));
        }
        return out.toBytes();
    }

    private boolean isCurrent(Report report) {
        MemberView node = context.gossip().members().get(report.node());
        return node != null && node.member().incarnation() == report.incarnation();
    }

    /** Completes with the lists that those nodes reported, each with its highest layer first. A node whose lists are unknown is missing. */
    public CompletableFuture<Map<String, List<List<String>>>> ask(Collection<String> nodes) {
        List<String> names = List.copyOf(nodes);
        Map<String, List<List<String>>> found = new HashMap<>();
        Query query = new Query(LOOKUP, out -> out.writeList(names, WireWriter::writeString));
        List<MemberView> voters = names.isEmpty() ? List.of() : voters(voter -> !names.contains(voter.name()));
        return survey.ask(voters, query, (voter, answer) -> {
                    WireReader in = WireReader.of(answer);
                    for (String name : names) {
                        boolean isKnown = in.readBoolean();
                        List<List<String>> lists = NodeLayerSurvey.readLists(in);
                        if (isKnown) { // lists are only added, and a voter may have missed the last report
                            found.merge(name, lists, (one, other) -> one.size() > other.size() ? one : other);
                        }
                    }
                    return true;
                })
                .thenApply(replies -> {
                    found.values().removeIf(lists -> lists.contains(LayeredViews.ANY_LAYERS));
                    return found;
                });
    }

    /** Completes with those of the nodes that are known to read none of the layers that pass the test. */
    public CompletableFuture<List<String>> nonReaders(Collection<String> nodes, Predicate<String> isLayer) {
        return ask(nodes)
                .thenApply(found -> found.keySet().stream()
                        .filter(node -> found.getOrDefault(node, List.of()).stream()
                                .flatMap(List::stream)
                                .noneMatch(isLayer))
                        .toList());
    }
}
