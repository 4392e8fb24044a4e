package dev.confab.internal.history;

import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.internal.history.LabelSnapshot.Place;
import dev.confab.internal.replica.DelayedExecutor;
import dev.confab.internal.text.Log;
import dev.confab.model.VersionedValue;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Asks peers for the labelled revisions that are older than this node's history. Without it they are lost once all nodes that have
 * a copy have been replaced. Thread-safe; runs on the disk's thread and never blocks it on the network.
 */
final class LabelBackfill {

    private static final Log log = Log.of(LabelBackfill.class);

    private final PeerId node;
    private final HistoryStore store;
    private final PeerHistories peers;
    private final DelayedExecutor disk;

    private volatile @Nullable Fetch current;

    LabelBackfill(PeerId node, HistoryStore store, PeerHistories peers, DelayedExecutor disk) {
        this.node = node;
        this.store = store;
        this.peers = peers;
        this.disk = disk;
    }

    /**
     * Begins, once after the start and after each snapshot. Blocks on the disk.
     *
     * @param commits completes when the earlier commits are here, from which this node makes most copies itself
     * @return completes when nothing is missing, or a few peers were asked; for the rest they are asked again later
     */
    synchronized CompletableFuture<Void> begin(CompletableFuture<Void> commits) {
        long present = store.look(HistoryState::generation);
        Fetch fetch = current;
        if (fetch == null || fetch.ofGeneration != present) {
            fetch = new Fetch(present);
            fetch.beginAfter(commits);
            current = fetch;
        }
        return commits.isDone() ? fetch.answered : CompletableFuture.allOf(commits, fetch.answered);
    }

    /** Lets the next {@link #begin} start over if a voter has become known that the last round did not ask. */
    synchronized void askNewVoters() {
        Fetch fetch = current;
        if (fetch != null && fetch.answered.isDone() && fetch.round.hasMissedVoter()) {
            fetch.isReplaced = true;
            current = null;
        }
    }

    /** Whether its first round is still under way. Does not block. */
    boolean isFilling() {
        Fetch fetch = current;
        return fetch != null && !fetch.answered.isDone();
    }

    /** The rounds for one generation of the history. Confined to the disk's thread, except for its volatile fields. */
    private final class Fetch {

        private final long ofGeneration;
        private final CompletableFuture<Void> answered = new CompletableFuture<>();
        private final Map<String, VersionedValue> arrived = new HashMap<>();
        private volatile PeerRound round = new PeerRound(peers);
        private volatile boolean isReplaced;

        /** What the present peer is still to be asked for. */
        private List<Place> places = List.of();

        private Epoch epoch = Epoch.NONE;
        private int rounds;
        private int repeats;

        Fetch(long ofGeneration) {
            this.ofGeneration = ofGeneration;
        }

        void beginAfter(CompletableFuture<Void> commits) {
            Runnable first = this::beginRound; // made now: the future would swallow an Error
            var unused = commits.thenRun(() -> later(first, Duration.ZERO));
        }

        private void beginRound() {
            round = new PeerRound(peers);
            beginPeer();
        }

        private List<Place> missing() {
            if (isReplaced || store.isClosed()) {
                return List.of();
            }
            store.copyLabelled();
            return store.look(known -> known.generation() == ofGeneration ? known.missingLabels() : List.of());
        }

        private void beginPeer() {
            epoch = store.look(known -> known.latest().head().epoch());
            places = missing();
            arrived.clear();
            PeerId peer = round.current();
            if (peer != null && !places.isEmpty()) {
                ask(peer);
                return;
            }
            if (!places.isEmpty()
                    && round.outcome() == PeerRound.Outcome.VOTER_MISSING
                    && repeats++ < Backfill.REPEATS_MAX) {
                later(this::beginRound, Backfill.PAUSE);
                return;
            }
            answered.complete(null);
            if (!places.isEmpty() && ++rounds < Backfill.ROUNDS_MAX) {
                later(this::beginRound, Backfill.pause(rounds));
            } else if (!places.isEmpty()) {
                log.info(
                        "[{}] lacks {} labelled revisions, such as {}: no peer that was asked has them",
                        node,
                        places.size(),
                        places.get(0));
            }
        }

        private void ask(PeerId peer) {
            if (places.isEmpty()) {
                round.onExhausted();
                beginPeer();
                return;
            }
            int count = arrived.isEmpty() ? Math.min(places.size(), LabelPage.Question.PLACES_MAX) : 1;
            List<Place> asked = places.subList(0, count);
            byte[] question = new LabelPage.Question(epoch, asked, arrived.size()).encode();
            var answer = CompletableFuture.completedFuture(question).thenCompose(bytes -> peers.ask(peer, bytes));
            Runnable next = () -> { // no stage of the future, which would swallow an Error
                try {
                    take(asked, LabelPage.decode(answer.join()));
                } catch (RuntimeException e) {
                    log.debug("[{}] got no labelled revisions from {}", node, peer, e);
                    round.onFailed(e);
                    beginPeer();
                    return;
                }
                ask(peer);
            };
            var unused = answer.whenComplete((page, failure) -> later(next, Duration.ZERO));
        }

        private void take(List<Place> asked, Optional<LabelPage> answer) {
            int done = asked.size();
            if (answer.isPresent()) {
                LabelSnapshot part = answer.get().part();
                int index = asked.indexOf(part.place());
                int before = arrived.size();
                part.namespace().forEach(arrived::put);
                if (index < 0 || (arrived.size() == before && !answer.get().isLast())) {
                    throw new MalformedException("expected the next keys of " + asked + ", got " + part.place());
                }
                if (!answer.get().isLast()) {
                    places = places.subList(index, places.size());
                    return;
                }
                store.adopt(part.with(arrived), epoch);
                done = index + 1;
            }
            arrived.clear();
            places = places.subList(done, places.size());
        }

        void later(Runnable task, Duration delay) {
            try {
                disk.run(task, delay);
            } catch (RejectedExecutionException e) {
                answered.complete(null); // the node is closed
            }
        }
    }
}
