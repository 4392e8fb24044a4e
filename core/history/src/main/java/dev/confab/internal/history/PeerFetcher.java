package dev.confab.internal.history;

import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.history.HistoryUnavailableException;
import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.model.ChainMismatchException;
import dev.confab.model.VersionedValue;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Fetches commits and labelled revisions for a reader, and blocks meanwhile. An empty result means that the cluster no longer has them; if
 * that is not certain, it throws {@link HistoryUnavailableException}. A peer is believed once it has shown the commit of this node's head,
 * since its history is one chain. Not thread-safe.
 */
final class PeerFetcher {

    /** For how long a busy or silent voter is asked again. */
    static final Duration RETRY_MAX = Duration.ofSeconds(10);

    /** How long one question may take with all peers together. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(40);

    /** For this long after no voter has answered, questions fail at once: one request may read hundreds of commits. */
    private static final Duration BACK_OFF = Duration.ofSeconds(1);

    private static final Duration PAUSE = Duration.ofMillis(200);

    private final PeerHistories peers;
    private final LongSupplier nanoTime;
    private final Set<PeerId> verified = new HashSet<>();
    private List<PeerId> preferred = List.of();
    private String problem = "no voter is reachable";
    private long notBeforeNanos;
    private long beginNanos;

    PeerFetcher(PeerHistories peers, LongSupplier nanoTime) {
        this.peers = peers;
        this.nanoTime = nanoTime;
        this.notBeforeNanos = nanoTime.getAsLong();
    }

    /** Returns the commits up to that revision that led to that head: one, or as many as fit into those bytes. */
    Optional<BackfillBatch> commits(Head head, long upTo, long bytesMax) {
        return ask(head, new BackfillBatch.Question(upTo, bytesMax).encode(), answer -> {
            BackfillBatch batch = BackfillBatch.decode(answer);
            Optional<Head> end = end(batch);
            if (end.isPresent() && end.get().revision() != upTo) {
                throw new MalformedException("expected revision " + upTo + " before " + head + ", got " + end.get());
            } else if (end.isPresent() && end.get().epoch().compareTo(head.epoch()) > 0) {
                // Either the peer was restored since it showed the head, or the commit is from before a founding.
                verified.clear();
            }
            return end.map(any -> batch);
        });
    }

    Optional<LabelSnapshot> labelled(Head head, LabelSnapshot.Place place) {
        Map<String, VersionedValue> values = new HashMap<>();
        Optional<LabelPage> page;
        do {
            byte[] question = new LabelPage.Question(head.epoch(), List.of(place), values.size()).encode();
            page = ask(
                    null, question, answer -> LabelPage.decode(answer).map(found -> requireNext(found, place, values)));
            page.ifPresent(found -> found.part().namespace().forEach(values::put));
        } while (page.isPresent() && !page.get().isLast());
        if (page.isEmpty()) {
            commits(
                    head,
                    head.revision(),
                    0); // throws if the voters are in another epoch, and only therefore have none
        }
        return page.map(last -> last.part().with(values));
    }

    private static LabelPage requireNext(
            LabelPage page, LabelSnapshot.Place place, Map<String, VersionedValue> arrived) {
        boolean isStuck = !page.isLast()
                && arrived.keySet().containsAll(page.part().namespace().keys());
        if (isStuck || !page.part().place().equals(place)) {
            throw new MalformedException("expected the next keys of " + place + ", got "
                    + page.part().place());
        }
        return page;
    }

    /** The head is null if the question itself names the epoch. */
    private <T> Optional<T> ask(@Nullable Head head, byte[] question, Function<byte[], Optional<T>> decode) {
        beginNanos = nanoTime.getAsLong();
        if (beginNanos - notBeforeNanos < 0) {
            throw new HistoryUnavailableException(problem);
        }
        try {
            while (true) {
                PeerRound round = new PeerRound(peers, preferred);
                Optional<T> found = askInTurn(round, head, question, decode);
                PeerRound.Outcome outcome = round.outcome();
                if (found.isPresent() || outcome == PeerRound.Outcome.NOBODY_HAS_IT) {
                    return found;
                }
                boolean isHopeless = outcome == PeerRound.Outcome.UNANSWERED;
                if (isHopeless || leftNanos(RETRY_MAX) <= 0) {
                    problem = isHopeless ? "no voter is reachable, and no other peer has sent them" : problem;
                    notBeforeNanos = nanoTime.getAsLong() + (round.hasVoterAnswered() ? 0 : BACK_OFF.toNanos());
                    throw new HistoryUnavailableException(problem);
                }
                Thread.sleep(PAUSE.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HistoryUnavailableException("the reading thread was interrupted");
        }
    }

    private <T> Optional<T> askInTurn(
            PeerRound round, @Nullable Head head, byte[] question, Function<byte[], Optional<T>> decode)
            throws InterruptedException {
        for (PeerId peer = round.current(); peer != null; peer = round.current()) {
            try {
                Optional<T> found = decode.apply(request(peer, question));
                if (head != null) {
                    verify(peer, head, /* mayBeEmpty= */ found.isEmpty() && round.isVoter(peer));
                }
                if (found.isPresent()) {
                    preferred = List.of(peer);
                    return found;
                }
                round.onExhausted();
            } catch (ExecutionException | TimeoutException | MalformedException | ChainMismatchException e) {
                Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
                if (round.isVoter(peer)) {
                    problem = "voter " + peer + " did not send them ("
                            + Objects.requireNonNullElse(cause.getMessage(), "timeout") + ")";
                }
                round.onFailed(e);
            }
        }
        return Optional.empty();
    }

    /** A voter without any history cannot show that commit, and need not in order to say so. */
    private void verify(PeerId peer, Head head, boolean mayBeEmpty)
            throws InterruptedException, ExecutionException, TimeoutException {
        if (!verified.contains(peer)) {
            byte[] answer = request(peer, new BackfillBatch.Question(head.revision(), 0).encode());
            Optional<Head> shown = end(BackfillBatch.decode(answer));
            if (shown.equals(Optional.of(head))) {
                verified.add(peer);
            } else if (shown.isPresent() || !mayBeEmpty) {
                throw new ChainMismatchException("its history does not lead to " + head);
            }
        }
    }

    private static Optional<Head> end(BackfillBatch batch) {
        return batch.chained().stream().map(record -> record.commit().head()).reduce((earlier, later) -> later);
    }

    private byte[] request(PeerId peer, byte[] question)
            throws InterruptedException, ExecutionException, TimeoutException {
        return peers.ask(peer, question).get(leftNanos(WAIT_MAX), TimeUnit.NANOSECONDS);
    }

    private long leftNanos(Duration limit) {
        return beginNanos + limit.toNanos() - nanoTime.getAsLong();
    }
}
