package dev.confab.internal.usage;

import dev.confab.internal.gossip.Survey;
import dev.confab.internal.gossip.membership.MemberView;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.usage.ClientReports.Held;
import dev.confab.internal.voters.NodeContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/** Collects the reports of clients from the nodes that hold any. Confined to the node loop, except for {@link #reports}. */
public final class ClientSurvey {

    /** Stands for all namespaces. */
    public static final Set<String> ALL = Set.of();

    private static final String SUBJECT = "clients.reports";

    private final NodeContext context;
    private final Survey survey;
    private final ClientReports reports;
    private final MarkedSurvey nodes;
    private final LongSupplier nanoTime;

    /** How much of each report is wanted. */
    public enum Detail {
        SUMMARY,
        WITH_KEYS
    }

    /**
     * The answers.
     *
     * @param clients sorted by name, without those that have said goodbye
     * @param silentNodes those that hold reports, and did not answer
     */
    public record Result(List<KnownClient> clients, List<String> silentNodes) {

        public static final Result NONE = new Result(List.of(), List.of());

        /** The clients that are not silent. */
        public List<KnownClient> living() {
            return clients.stream().filter(client -> !client.isSilent()).toList();
        }
    }

    /** Also answers other nodes. */
    public ClientSurvey(NodeContext context, Survey survey, LongSupplier nanoTime) {
        this.context = context;
        this.survey = survey;
        this.nanoTime = nanoTime;
        this.reports = new ClientReports(nanoTime);
        this.nodes = new MarkedSurvey(survey, reports);
        survey.answer(SUBJECT, question -> {
            int max = question.remaining();
            Set<String> namespaces = Set.copyOf(question.readList(max, () -> question.readString(max)));
            Detail detail = question.readBoolean() ? Detail.WITH_KEYS : Detail.SUMMARY;
            return CompletableFuture.supplyAsync(
                    () -> ClientAnswers.encode(reports.all(), namespaces, detail),
                    context.threads().checks());
        });
    }

    /** The reports that this node holds. */
    public ClientReports reports() {
        return reports;
    }

    /** The survey for questions to all nodes. Its answers show which nodes hold reports. */
    public MarkedSurvey nodes() {
        return nodes;
    }

    /**
     * Finds the clients that have one of those namespaces as a layer. Call it after a question to all {@link #nodes}.
     *
     * @return a future that completes on the loop; at once if no node holds a report
     */
    public CompletableFuture<Result> ask(Collection<String> namespaces, Detail detail) {
        List<MemberView> holders = nodes.markedAmong(context.gossip().applications());
        if (holders.isEmpty()) {
            return CompletableFuture.completedFuture(Result.NONE);
        }
        SortedSet<String> silent = new TreeSet<>(unanswered().silentNodes());
        List<Held> held = new ArrayList<>();
        byte[] question = WireWriter.create()
                .writeList(namespaces, WireWriter::writeString)
                .writeBoolean(detail == Detail.WITH_KEYS)
                .toBytes();
        return survey.ask(holders, SUBJECT, question, (node, answer) -> {
                    held.addAll(ClientAnswers.decode(answer));
                    silent.remove(node.name());
                })
                .thenApplyAsync(
                        outdated -> ClientAnswers.merge(held), context.threads().checks())
                .thenApplyAsync(
                        clients -> new Result(clients, List.copyOf(silent)),
                        context.threads().loop());
    }

    /** The result if no node answers. */
    Result unanswered() {
        return new Result(
                List.of(),
                nodes.markedAmong(context.gossip().applications()).stream()
                        .map(node -> node.member().id().name())
                        .toList());
    }

    long nanoTime() {
        return nanoTime.getAsLong();
    }
}
