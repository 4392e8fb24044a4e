package dev.confab.internal.node;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.Gossip;
import dev.confab.internal.gossip.Survey;
import dev.confab.internal.gossip.membership.MemberView;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.seal.Keyring;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * Asks all nodes whether they are readers of a prefix that lack a key. A release that does not know sealed prefixes has no answer. Confined to
 * the node loop.
 */
public final class SealingSurvey {

    private static final String SUBJECT = "sealing.known";
    private static final int NAME_BYTES_MAX = 64 * 1024;

    private final Gossip gossip;
    private final Survey survey;
    private final Keyring keyring;

    /** Names of nodes, sorted. Immutable. */
    public record Result(List<String> lacking, List<String> older, List<String> silent) {}

    /** Also answers other nodes. */
    SealingSurvey(Gossip gossip, Survey survey, Keyring keyring) {
        this.gossip = gossip;
        this.survey = survey;
        this.keyring = keyring;
        survey.answer(SUBJECT, question -> {
            boolean lacks =
                    keyring.hasOnlyOthers(question.readString(NAME_BYTES_MAX), question.readString(NAME_BYTES_MAX));
            return CompletableFuture.completedFuture(
                    WireWriter.create().writeBoolean(lacks).toBytes());
        });
    }

    CompletableFuture<Result> ask(String prefix, String keyId) {
        PeerId self = gossip.self().id();
        List<MemberView> nodes = gossip.applications().stream()
                .filter(node -> !node.member().id().equals(self))
                .toList();
        Set<String> lacking = new TreeSet<>(keyring.hasOnlyOthers(prefix, keyId) ? List.of(self.name()) : List.of());
        Set<String> silent = new TreeSet<>();
        nodes.forEach(node -> silent.add(node.member().id().name()));
        byte[] question =
                WireWriter.create().writeString(prefix).writeString(keyId).toBytes();
        return survey.ask(nodes, SUBJECT, question, (node, answer) -> {
                    if (WireReader.of(answer).readBoolean()) {
                        lacking.add(node.name());
                    }
                    silent.remove(node.name());
                })
                .thenApply(outdated -> {
                    List<String> older =
                            outdated.stream().map(PeerId::name).sorted().toList();
                    older.forEach(silent::remove);
                    return new Result(List.copyOf(lacking), older, List.copyOf(silent));
                });
    }
}
