package dev.confab.internal.voters;

import dev.confab.gossip.wire.Address;
import dev.confab.internal.gossip.transport.Transport;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.raft.Voters;
import dev.confab.internal.raft.VotersCodec;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Asks voters who votes, by a question that every release answers, with or without a leader. Thread-safe. */
public final class VoterSurvey {

    private static final Duration ANSWER_MAX = Duration.ofSeconds(2);

    private static final Comparator<Answer> LATEST_LAST = Comparator.comparingLong(Answer::epoch)
            .thenComparingLong(answer -> answer.voters().term())
            .thenComparingLong(answer -> answer.voters().index());

    private record Answer(long epoch, Voters voters) {}

    private VoterSurvey() {}

    /** Returns a future of the voters' names by the latest answer; empty if none of those nodes knows them. It never fails. */
    public static CompletableFuture<List<String>> ask(Transport transport, List<Address> nodes) {
        List<CompletableFuture<Optional<Answer>>> answers =
                nodes.stream().map(node -> ask(transport, node)).toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> answers.stream()
                        .flatMap(answer -> answer.join().stream())
                        .filter(answer -> !answer.voters().voting().isEmpty())
                        .max(LATEST_LAST)
                        .map(VoterSurvey::names)
                        .orElse(List.of()));
    }

    private static CompletableFuture<Optional<Answer>> ask(Transport transport, Address node) {
        return transport
                .request(node, VoterProtocol.VOTERS, new byte[0], ANSWER_MAX)
                .thenApply(WireReader::of)
                .thenApply(reader -> Optional.of(
                        new Answer(reader.readVarLong(), VotersCodec.decode(reader.readRaw(reader.remaining())))))
                .exceptionally(failure -> Optional.empty());
    }

    private static List<String> names(Answer answer) {
        return answer.voters().voting().stream()
                .map(voter -> voter.node().name())
                .distinct()
                .toList();
    }
}
