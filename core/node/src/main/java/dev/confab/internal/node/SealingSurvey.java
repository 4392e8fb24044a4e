package dev.confab.internal.node;

import dev.confab.internal.gossip.Gossip;
import dev.confab.internal.gossip.Survey;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.seal.Prefixes;
import dev.confab.internal.usage.Answers;
import dev.confab.internal.usage.Applications;
import dev.confab.internal.usage.KnownClient;
import dev.confab.internal.usage.Question;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * Asks all applications whether they are readers of a prefix that lack a key. A release that does not know sealed prefixes has no answer. Confined to
 * the node loop.
 */
public final class SealingSurvey {

    private static final String SUBJECT = "sealing.known";
    private static final int NAME_BYTES_MAX = 64 * 1024;

    private final Gossip gossip;
    private final Applications applications;
    private final Keyring keyring;

    /** Names of nodes and clients, sorted. Immutable. */
    public record Result(List<String> lacking, List<String> older, List<String> silent) {}

    /** Also answers other nodes. */
    SealingSurvey(Gossip gossip, Survey survey, Applications applications, Keyring keyring) {
        this.gossip = gossip;
        this.applications = applications;
        this.keyring = keyring;
        survey.answer(SUBJECT, question -> {
            boolean lacks =
                    keyring.hasOnlyOthers(question.readString(NAME_BYTES_MAX), question.readString(NAME_BYTES_MAX));
            return CompletableFuture.completedFuture(
                    WireWriter.create().writeBoolean(lacks).toBytes());
        });
    }

    CompletableFuture<Result> ask(String prefix, String keyId) {
        String self = gossip.self().id().name(); // it is not asked if it is a command
        return applications.ask(new LacksKey(prefix, keyId)).thenApply(answers -> {
            Set<String> lacking = new TreeSet<>(answers.names(lacks -> lacks));
            if (keyring.hasOnlyOthers(prefix, keyId)) {
                lacking.add(self);
            }
            return new Result(
                    List.copyOf(lacking),
                    answers.missing(Answers.Gap.OUTDATED),
                    answers.missing(Answers.Gap.SILENT, Answers.Gap.UNREPORTED, Answers.Gap.VANISHED));
        });
    }

    /** Concerns only the clients with a layer under the prefix, which its administrator may see. */
    private record LacksKey(String prefix, String keyId) implements Question<Boolean> {

        @Override
        public String subject() {
            return SUBJECT;
        }

        @Override
        public byte[] payload() {
            return WireWriter.create().writeString(prefix).writeString(keyId).toBytes();
        }

        @Override
        public Boolean ofNode(byte[] answer) {
            return WireReader.of(answer).readBoolean();
        }

        @Override
        public Optional<Boolean> ofClient(KnownClient client) {
            return client.summary().sealKeys().map(keys -> Keyring.hasOnlyOthers(keys, prefix, keyId));
        }

        @Override
        public boolean concerns(KnownClient client) {
            return client.layers().stream().anyMatch(layer -> Prefixes.covers(prefix, layer));
        }
    }
}
