package dev.confab.internal.node;

import dev.confab.internal.gossip.membership.MemberView;
import dev.confab.internal.gossip.transport.tls.NodeCertificates;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.local.BeanContainer;
import dev.confab.internal.usage.MarkedSurvey;
import dev.confab.internal.voters.NodeContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Asks each node for the weaknesses of its setup, for the production checklist. Confined to the node loop. */
public final class SetupSurvey {

    private static final String SUBJECT = "node.setup";
    private static final int NAMES_MAX = 32;
    private static final int NAME_BYTES_MAX = 64;

    private final NodeContext context;
    private final MarkedSurvey survey;
    private final BeanContainer beans;
    private final BooleanSupplier hasBackupProblem;

    /** What a node can say of itself. It travels as its name, so never rename one. */
    public enum Weakness {
        OWN_AUTHORITY,
        SEVERAL_AUTHORITIES,
        NO_VOTER_NAMES,
        NO_BACKUPS,
        BACKUPS_FAIL,
        RUNS_EXPRESSIONS,
        OLD_SHARED_CERTIFICATE,
        PROCESS_DURABILITY
    }

    /**
     * The answers.
     *
     * @param hasTls whether the asking node has TLS; if so, all have it, or they could not connect
     * @param answers the names of each node's weaknesses, also those that only a later release knows
     * @param outdated the nodes whose release does not know the question
     */
    public record Result(
            boolean hasTls, Map<String, List<String>> answers, List<String> outdated, List<String> silent) {

        public List<String> having(Weakness weakness) {
            return answers.entrySet().stream()
                    .filter(answer -> answer.getValue().contains(weakness.name()))
                    .map(Map.Entry::getKey)
                    .toList();
        }
    }

    /** Also answers other nodes. */
    SetupSurvey(NodeContext context, MarkedSurvey survey, BeanContainer beans, BooleanSupplier hasBackupProblem) {
        this.context = context;
        this.survey = survey;
        this.beans = beans;
        this.hasBackupProblem = hasBackupProblem;
        survey.answer(
                SUBJECT,
                question -> CompletableFuture.supplyAsync(
                        this::answer, context.threads().checks()));
    }

    /** Silent nodes are asked twice: the first question may have spent its time on opening the connection. */
    CompletableFuture<Result> ask() {
        Round round = new Round();
        return round.askSilent()
                .thenComposeAsync(done -> round.askSilent(), context.threads().loop())
                .thenApplyAsync(done -> round.result(), context.threads().loop());
    }

    /** Thread-safe. */
    private byte[] answer() {
        List<String> names = Stream.of(Weakness.values())
                .filter(this::has)
                .map(Weakness::name)
                .toList();
        return WireWriter.create().writeList(names, WireWriter::writeString).toBytes();
    }

    private boolean has(Weakness weakness) {
        Optional<NodeCertificates> tls = context.transport().certificates();
        return switch (weakness) {
            case OWN_AUTHORITY ->
                tls.filter(own -> own.current().isOwnAuthority()).isPresent();
            case SEVERAL_AUTHORITIES ->
                tls.filter(own -> own.current().authorityCount() > 1).isPresent();
            case NO_VOTER_NAMES -> !context.transport().voters().isSet();
            case NO_BACKUPS -> context.options().backups() == null;
            case BACKUPS_FAIL -> hasBackupProblem.getAsBoolean();
            case RUNS_EXPRESSIONS -> beans.runsExpressions();
            case OLD_SHARED_CERTIFICATE ->
                tls.filter(own -> own.current().trustsOldSharedCertificate()).isPresent();
            case PROCESS_DURABILITY -> !context.options().isForced();
        };
    }

    private static String name(MemberView node) {
        return node.member().id().name();
    }

    private final class Round {

        private final List<MemberView> nodes = context.gossip().applications();
        private final Map<String, List<String>> answers = new TreeMap<>();
        private final SortedSet<String> outdated = new TreeSet<>();

        CompletableFuture<Void> askSilent() {
            return survey.ask(silent(), SUBJECT, new byte[0], (node, answer) -> {
                        WireReader reader = WireReader.of(answer);
                        answers.put(node.name(), reader.readList(NAMES_MAX, () -> reader.readString(NAME_BYTES_MAX)));
                    })
                    .thenAcceptAsync(
                            old -> old.forEach(node -> outdated.add(node.name())),
                            context.threads().loop());
        }

        Result result() {
            return new Result(
                    context.transport().certificates().isPresent(),
                    answers,
                    List.copyOf(outdated),
                    silent().stream().map(SetupSurvey::name).sorted().toList());
        }

        private List<MemberView> silent() {
            return nodes.stream()
                    .filter(node -> !answers.containsKey(name(node)) && !outdated.contains(name(node)))
                    .toList();
        }
    }
}
