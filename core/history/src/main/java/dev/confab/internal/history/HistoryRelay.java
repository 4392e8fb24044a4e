package dev.confab.internal.history;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.text.ReleasedText;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/**
 * On a node that keeps only the newest commits: forwards to the voters what it cannot answer, and keeps nothing of it. Releases up to 0.6.0
 * ask any five peers, and would take five empty answers for the beginning of the history. Thread-safe; does not block.
 */
final class HistoryRelay {

    /** How many requests are forwarded at a time: one for each 32 MiB of heap, since a single commit may have several MiB. */
    static final int FORWARDS_MAX = (int) Math.max(
            1, Math.min(PeerRequestHandler.ASKING_MAX, Runtime.getRuntime().maxMemory() / (32 << 20)));

    private final PeerHistories peers;
    private final Semaphore slots = new Semaphore(FORWARDS_MAX);

    HistoryRelay(PeerHistories peers) {
        this.peers = peers;
    }

    /** Returns a voter's answer, or the empty one if all voters gave that. Otherwise it fails, so that the asker goes on to another node. */
    CompletableFuture<byte[]> forward(byte[] question, byte[] empty) {
        List<PeerId> voters = peers.voters();
        byte[] asked = bounded(question);
        if (voters.isEmpty() || !slots.tryAcquire()) {
            return CompletableFuture.failedFuture(refusal());
        }
        CompletableFuture<Optional<byte[]>> best = CompletableFuture.completedFuture(Optional.of(empty));
        for (PeerId voter : voters) {
            best = best.thenCompose(soFar -> askUnlessFound(voter, asked, soFar));
        }
        return best.whenComplete((answer, failure) -> slots.release())
                .thenApply(answer -> answer.orElseThrow(HistoryRelay::refusal));
    }

    /** The answer so far is absent once a voter has failed; an empty answer of another does not make up for that. */
    private CompletableFuture<Optional<byte[]>> askUnlessFound(PeerId voter, byte[] question, Optional<byte[]> soFar) {
        if (soFar.isPresent() && !PeerRequestHandler.isEmpty(soFar.get())) {
            return CompletableFuture.completedFuture(soFar);
        }
        return peers.ask(voter, question)
                .thenApply(answer -> PeerRequestHandler.isEmpty(answer) ? soFar : Optional.of(answer))
                .exceptionally(failure -> Optional.empty());
    }

    private static byte[] bounded(byte[] question) {
        if (LabelPage.Question.matches(question)) {
            return question;
        }
        BackfillBatch.Question asked = BackfillBatch.Question.decode(question);
        return new BackfillBatch.Question(asked.upTo(), Math.min(asked.bytesMax(), FetchedCommits.BATCH_BYTES_MAX))
                .encode();
    }

    private static IllegalStateException refusal() {
        return new IllegalStateException(
                ReleasedText.NO_HISTORY.text() + " that old, and got none from a voter; ask another node");
    }
}
