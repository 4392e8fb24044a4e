package dev.confab.internal.usage;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.concurrent.Attachments;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.gossip.membership.MemberView;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.local.ReadPath;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.voters.NodeContext;
import dev.confab.rollout.Usage;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds out who reads which keys of a namespace, by one question to each node. Confined to the node loop. */
public final class UsageSurvey {

    private static final String SUBJECT = "namespace.usage";
    static final String APPLICATION_LABEL = "application";

    /** By key, the applications that have bound it, or may have. */
    private static final Attachments<Usage, Map<String, List<String>>> BOUND = new Attachments<>(Map.of());

    private final NodeContext context;
    private final MarkedSurvey survey;
    private final ClientSurvey clients;

    /** Also answers other nodes. */
    public UsageSurvey(NodeContext context, ReadPath reads, ClientSurvey clients) {
        this.context = context;
        this.survey = clients.nodes();
        this.clients = clients;
        survey.answer(SUBJECT, question -> {
            String namespace = question.readString(question.remaining());
            return CompletableFuture.supplyAsync(
                    () -> KeyReads.of(reads, namespace).encode(),
                    context.threads().checks());
        });
    }

    /** The nodes of one application give the same answer as a rule, and it is kept once. */
    public CompletableFuture<Usage> ask(String namespace) {
        List<MemberView> nodes = context.gossip().applications();
        SortedMap<PeerId, String> unanswered = new TreeMap<>();
        nodes.forEach(node -> unanswered.put(node.member().id(), application(node.member())));
        Map<ByteBuffer, Set<String>> applicationsByAnswer = new HashMap<>();
        byte[] question = WireWriter.create().writeString(namespace).toBytes();
        return survey.ask(
                        nodes,
                        SUBJECT,
                        question,
                        (node, answer) -> applicationsByAnswer
                                .computeIfAbsent(ByteBuffer.wrap(answer), absent -> new HashSet<>())
                                .add(unanswered.remove(node)))
                .thenCompose(outdated -> clients.ask(Set.of(namespace), ClientSurvey.Detail.WITH_KEYS))
                .thenApplyAsync(
                        found -> usage(namespace, byReads(applicationsByAnswer, found, namespace), unanswered),
                        context.threads().checks());
    }

    static String application(Member node) {
        return node.nodeMetadata()
                .labels()
                .getOrDefault(APPLICATION_LABEL, node.id().name());
    }

    @SuppressWarnings("ByteBufferBackingArray") // each wraps a whole array
    private static Map<KeyReads, Set<String>> byReads(
            Map<ByteBuffer, Set<String>> applicationsByAnswer, ClientSurvey.Result found, String namespace) {
        Map<KeyReads, Set<String>> byReads = new HashMap<>();
        applicationsByAnswer.forEach((answer, applications) -> byReads.computeIfAbsent(
                        KeyReads.decode(answer.array()), first -> new HashSet<>())
                .addAll(applications));
        KnownClient.alike(found.clients())
                .forEach(group -> byReads.computeIfAbsent(group.get(0).keyReads(namespace), first -> new HashSet<>())
                        .addAll(group.stream().map(KnownClient::application).toList()));
        return byReads;
    }

    private Usage usage(String namespace, Map<KeyReads, Set<String>> applicationsByReads, Map<PeerId, String> silent) {
        Namespace values = context.replica().state().namespace(namespace);
        NavigableSet<String> keys = new TreeSet<>(values.keys());
        SortedMap<String, List<String>> readers = new TreeMap<>();
        SortedMap<String, List<String>> missing = new TreeMap<>();
        Map<String, List<String>> bound = new HashMap<>();
        add(Set.copyOf(silent.values()), keys, bound);
        applicationsByReads.forEach((reads, applications) -> {
            add(applications, reads.among(values, keys, false), readers);
            add(applications, reads.among(values, keys, true), bound);
            add(applications, reads.missing(), missing);
        });
        keys.removeAll(readers.keySet());
        List<String> names = silent.keySet().stream().map(PeerId::name).toList();
        return BOUND.attach(new Usage(readers, List.copyOf(keys), missing, names), bound);
    }

    /** Whether all nodes of that reader, in a result of {@link #ask}, said that they have no bean, setting or listener for that key itself. */
    public static boolean isOnlyWatching(Usage usage, String key, String reader) {
        return !BOUND.of(usage).getOrDefault(key, List.of()).contains(reader);
    }

    /** Keys with the same readers share one list, or memory would grow with keys times applications. */
    @SuppressWarnings("IdentityHashMapUsage")
    private static void add(Set<String> applications, Set<String> keys, Map<String, List<String>> byKey) {
        Map<List<String>, List<String>> unions = new IdentityHashMap<>();
        for (String key : keys) {
            byKey.put(
                    key,
                    unions.computeIfAbsent(
                            byKey.getOrDefault(key, List.of()),
                            before -> Stream.concat(before.stream(), applications.stream())
                                    .distinct()
                                    .sorted()
                                    .collect(Collectors.toUnmodifiableList())));
        }
    }
}
