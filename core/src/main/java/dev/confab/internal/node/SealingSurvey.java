package dev.confab.internal.node;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.Gossip;
import dev.confab.internal.gossip.Survey;
import dev.confab.internal.gossip.membership.MemberView;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Finds the nodes whose release does not know sealed prefixes: it has no answer to the question. Confined to the node loop. */
public final class SealingSurvey {

    private static final String SUBJECT = "sealing.known";

    private final Gossip gossip;
    private final Survey survey;

    /** Names of nodes, sorted. Immutable. */
    public record Result(List<String> older, List<String> silent) {}

    /** Also answers other nodes. */
    public SealingSurvey(Gossip gossip, Survey survey) {
        this.gossip = gossip;
        this.survey = survey;
        survey.answer(SUBJECT, question -> CompletableFuture.completedFuture(new byte[0]));
    }

    public CompletableFuture<Result> ask() {
        List<MemberView> nodes = gossip.applications().stream()
                .filter(node -> !node.member().id().equals(gossip.self().id()))
                .toList();
        SortedSet<String> silent = new TreeSet<>();
        nodes.forEach(node -> silent.add(node.member().id().name()));
        return survey.ask(nodes, SUBJECT, new byte[0], (node, answer) -> silent.remove(node.name()))
                .thenApply(outdated -> {
                    List<String> older =
                            outdated.stream().map(PeerId::name).sorted().toList();
                    older.forEach(silent::remove);
                    return new Result(older, List.copyOf(silent));
                });
    }
}
