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
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What nodes that no longer answer have read. Each application reports its {@linkplain LayeredViews#opened lists of layers} to the voters
 * when either changes, and these keep them in memory. Confined to the node loop.
 */
public final class ReportedLayers implements Steppable {

    private static final String REPORT = "layers.report";
    private static final String LOOKUP = "layers.reported";
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final NodeContext context;
    private final LayeredViews views;
    private final Survey survey;
    private final Map<PeerId, Report> reports = new ConcurrentHashMap<>(); // also used on the transport's thread
    private final Map<PeerId, Delivery> deliveries = new HashMap<>(); // by voter
    private long checkedNanos = System.nanoTime();

    private record Report(PeerId node, long incarnation, List<List<String>> lists) {
        static Report read(WireReader in) {
            return new Report(PeerId.of(in.readString(in.remaining())), in.readLong(), NodeLayerSurvey.readLists(in));
        }

        void write(WireWriter out) {
            out.writeString(node.name()).writeLong(incarnation).writeRaw(LayerSurvey.encode(lists));
        }

        /** Keeps the later of two reports. Within one incarnation, lists are only added. */
        void addTo(Map<PeerId, Report> reports) {
            Comparator<Report> byAge = Comparator.comparingLong(Report::incarnation);
            reports.merge(node, this, BinaryOperator.maxBy(byAge.thenComparingInt(one -> one.lists.size())));
        }
    }

    /** Which report went to which incarnation of a voter, and when it is sent again. */
    private record Delivery(List<Object> news, long sentNanos, long pauseNanos) {}

    /** Also answers other nodes. */
    public ReportedLayers(NodeContext context, LayeredViews views, Survey survey) {
        this.context = context;
        this.views = views;
        this.survey = survey;
        survey.answer(REPORT, in -> {
            Report.read(in).addTo(reports);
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
            reports.keySet().retainAll(context.gossip().members().keySet());
            deliveries.keySet().retainAll(context.gossip().members().keySet());
            report();
        }
    }

    /** A node that has opened nothing reports nothing: it may be starting. */
    private void report() {
        Member self = context.gossip().self();
        Report own = new Report(self.id(), self.incarnation(), views.opened());
        if (!own.lists().isEmpty() && self.nodeMetadata().isApplication()) {
            voters(List.of(self.id().name())).forEach(voter -> deliver(own, voter));
        }
    }

    /** The pause doubles with each attempt, since a voter of an earlier release never answers. */
    private void deliver(Report own, MemberView voter) {
        PeerId id = voter.member().id();
        List<Object> news = List.of(own, voter.member().incarnation());
        Delivery last = deliveries.get(id);
        long pause = last != null && last.news().equals(news) ? last.pauseNanos() : 0;
        if (last == null || System.nanoTime() - last.sentNanos() >= pause) {
            Delivery sent = new Delivery(news, System.nanoTime(), 2 * pause + CHECK_NANOS);
            Delivery confirmed = new Delivery(news, sent.sentNanos(), Long.MAX_VALUE);
            Query query = new Query(REPORT, own::write);
            deliveries.put(id, sent);
            var unused = survey.ask(List.of(voter), query, (node, answer) -> deliveries.replace(id, sent, confirmed));
        }
    }

    /** With this node, and with the leader, of whose vote a new node may not have heard yet. */
    private List<MemberView> voters(Collection<String> except) {
        PeerId self = context.gossip().self().id();
        List<PeerId> also = List.of(self, context.route().confirmedLeader().orElse(self));
        return context.gossip().applications().stream()
                .filter(node -> node.isVoter() || also.contains(node.member().id()))
                .filter(node -> !except.contains(node.member().id().name()))
                .toList();
    }

    private byte[] lookUp(List<String> nodes) {
        WireWriter out = WireWriter.create();
        nodes.stream()
                .map(name -> reports.get(PeerId.of(name)))
                .filter(report -> report != null && isCurrent(report))
                .forEach(report -> report.write(out));
        return out.toBytes();
    }

    /** False if the node may have restarted with other layers. Voter and asker both check, since either may have missed that. */
    private boolean isCurrent(Report report) {
        MemberView node = context.gossip().members().get(report.node());
        return node == null || node.member().incarnation() <= report.incarnation();
    }

    /** Completes with the lists that those nodes reported, each with its highest layer first. A node whose lists are unknown is missing. */
    public CompletableFuture<Map<String, List<List<String>>>> ask(Collection<String> nodes) {
        Query query = new Query(LOOKUP, out -> out.writeList(List.copyOf(nodes), WireWriter::writeString));
        Map<PeerId, Report> latest = new HashMap<>();
        return survey.ask(nodes.isEmpty() ? List.of() : voters(nodes), query, (voter, answer) -> {
                    for (WireReader in = WireReader.of(answer); in.remaining() > 0; ) {
                        Report.read(in).addTo(latest);
                    }
                    return true;
                })
                .thenApply(replies -> latest.values().stream()
                        .filter(report -> isCurrent(report) && !report.lists().contains(LayeredViews.ANY_LAYERS))
                        .collect(Collectors.toMap(report -> report.node().name(), Report::lists)));
    }

    /** Completes with those of the nodes that are known to read none of the layers that pass the test. */
    public CompletableFuture<Set<String>> nonReaders(Collection<String> nodes, Predicate<String> isLayer) {
        return ask(nodes).thenApply(found -> {
            found.values()
                    .removeIf(lists -> lists.stream().flatMap(List::stream).anyMatch(isLayer));
            return found.keySet();
        });
    }
}
