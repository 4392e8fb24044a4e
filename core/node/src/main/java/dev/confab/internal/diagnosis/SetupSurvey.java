package dev.confab.internal.diagnosis;

import dev.confab.internal.context.NodeContext;
import dev.confab.internal.gossip.Query;
import dev.confab.internal.gossip.Replies;
import dev.confab.internal.gossip.transport.tls.NodeCertificates;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.local.BeanContainer;
import dev.confab.internal.text.NameList;
import dev.confab.internal.usage.Answers;
import dev.confab.internal.usage.Applications;
import dev.confab.internal.usage.KnownClient;
import dev.confab.internal.usage.Question;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/** Asks each application for the weaknesses of its setup, for the production checklist. Confined to the node loop. */
public final class SetupSurvey {

    private static final String SUBJECT = "node.setup";
    private static final String TOKEN_FILES = "node.token-files";
    private static final int TOKEN_FILES_MAX = 100;
    private static final int NAMES_MAX = 32;
    private static final int NAME_BYTES_MAX = 64;

    private final NodeContext context;
    private final Applications applications;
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
     * @param answers the names of each application's weaknesses, also those that only a later release knows
     */
    public record Result(boolean hasTls, Answers<List<String>> answers) {

        public List<String> having(Weakness weakness) {
            return answers.names(names -> names.contains(weakness.name()));
        }

        /** The findings that fail the checklist's {@code authority} and {@code named-voters}, each with its nodes. */
        public List<String> waysAroundGrants() {
            return Stream.of(
                            finding(Weakness.OWN_AUTHORITY, "the certificate is itself a trusted authority on "),
                            finding(
                                    Weakness.OLD_SHARED_CERTIFICATE,
                                    "the shared certificate CN=confab is still trusted on "),
                            finding(Weakness.NO_VOTER_NAMES, "tls.voters is not set on "))
                    .flatMap(Optional::stream)
                    .toList();
        }

        private Optional<String> finding(Weakness weakness, String text) {
            List<String> nodes = having(weakness);
            return nodes.isEmpty() ? Optional.empty() : Optional.of(text + NameList.of(nodes));
        }
    }

    /** Also answers other nodes. */
    public SetupSurvey(
            NodeContext context,
            Applications applications,
            BeanContainer beans,
            BooleanSupplier hasBackupProblem,
            Function<List<String>, Stream<String>> tokenFiles) {
        this.context = context;
        this.applications = applications;
        this.beans = beans;
        this.hasBackupProblem = hasBackupProblem;
        applications.answer(SUBJECT, question -> this::answer);
        applications.answer(TOKEN_FILES, question -> {
            List<String> prefixes = readTexts(question);
            return () -> WireWriter.create()
                    .writeList(tokenFiles.apply(prefixes).limit(TOKEN_FILES_MAX).toList(), WireWriter::writeString)
                    .toBytes();
        });
    }

    /** Asks each node for its first token files that lie within one of the prefixes. */
    public CompletableFuture<Replies<List<String>>> askTokenFiles(List<String> prefixes) {
        Query query = new Query(TOKEN_FILES, writer -> writer.writeList(prefixes, WireWriter::writeString));
        return applications
                .nodes()
                .ask(
                        context.gossip().applications(),
                        query.twice(),
                        (node, answer) -> readTexts(WireReader.of(answer)));
    }

    private static List<String> readTexts(WireReader reader) {
        return reader.readList(reader.remaining(), () -> reader.readString(reader.remaining()));
    }

    public CompletableFuture<Result> ask() {
        boolean hasTls = context.transport().certificates().isPresent();
        return applications
                .ask(new Question<>(new Query(SUBJECT).twice(), SetupSurvey::decode, SetupSurvey::ofClient))
                .thenApply(answers -> new Result(hasTls, answers));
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

    private static List<String> decode(byte[] answer) {
        WireReader reader = WireReader.of(answer);
        return reader.readList(NAMES_MAX, () -> reader.readString(NAME_BYTES_MAX));
    }

    /** A client has no certificate, vote or backups, so only one weakness applies to it. */
    private static Optional<List<String>> ofClient(KnownClient client) {
        return Optional.of(client.summary().runsExpressions() ? List.of(Weakness.RUNS_EXPRESSIONS.name()) : List.of());
    }
}
