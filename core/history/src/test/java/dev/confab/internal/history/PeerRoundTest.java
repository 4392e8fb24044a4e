package dev.confab.internal.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.history.HistoryOptions;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Whom a new node asks, and when it takes its history for complete. */
final class PeerRoundTest {

    private static final String ORDERS = "prod/orders";
    private static final Duration SOON = Duration.ofMillis(100);

    private final Shop shop = new Shop(null, HistoryOptions.DEFAULT);
    private final long first = shop.put(ORDERS, "k", "good");
    private final long last = shop.put(ORDERS, "k", "bad");
    private final Clockwork disk = new Clockwork();
    private final Neighbours peers = new Neighbours();
    private final History off = History.inMemory(Shop.NODE, HistoryOptions.DEFAULT.off(), State.EMPTY, disk);
    private final Latecomer old =
            new Latecomer(shop, null, HistoryOptions.DEFAULT, disk, new Neighbours()).follow(last);
    private final Latecomer late = new Latecomer(shop, null, HistoryOptions.DEFAULT, disk, peers).jumpTo(last);

    @Test
    void shouldAskAVoterThatBecameKnownAfterTheFirstRound() {
        peers.with("new", BackfillBatch.NONE).with("voter", old.history()).naming(1);
        assertThat(fill()).isDone();

        peers.voting("voter");

        assertThat(fill()).isDone();
        assertHasThePast();
    }

    @Test
    void shouldWaitForABusyVoter() {
        peers.with("voter", question -> busy()).with("new", BackfillBatch.NONE).voting("voter");
        CompletableFuture<Void> filled = fill();
        disk.pass(Duration.ofSeconds(30));
        assertThat(filled).isNotDone();

        peers.with("voter", old.history());
        disk.pass(Backfill.PAUSE);

        assertThat(filled).isDone();
        assertHasThePast();
    }

    @Test
    void shouldWaitForTheLabelsOfABusyVoterButNotForEver() {
        late.follow(shop.put(SystemNamespaces.labels(ORDERS), "good", Long.toString(first)));
        peers.voting("voter")
                .with(
                        "voter",
                        question -> LabelPage.Question.matches(question)
                                ? busy()
                                : CompletableFuture.completedFuture(BackfillBatch.NONE.encode()));

        CompletableFuture<Void> filled = fill();

        assertThat(filled).isNotDone();
        disk.pass(Backfill.PAUSE.multipliedBy(Backfill.REPEATS_MAX));
        assertThat(filled).isDone();
    }

    @Test
    void shouldAskAVoterThatLaggedForTheRest() {
        Latecomer lagging = new Latecomer(shop, null, HistoryOptions.DEFAULT, disk, new Neighbours()).follow(first);
        Latecomer young = new Latecomer(shop, null, HistoryOptions.DEFAULT, disk, new Neighbours())
                .jumpTo(1)
                .follow(last);
        peers.with("voter", lagging.history()).with("young", young.history()).voting("voter");

        assertThat(fill()).isDone();
        assertThat(late.history().oldestReadable(ORDERS)).isEqualTo(1);
    }

    @Test
    void shouldNotWaitForAHistoryThatNobodyHas() {
        IntStream.range(0, 2 * PeerRound.PEERS_MAX).forEach(i -> peers.with("off-" + i, off));
        peers.voting("off-0").naming(5);

        assertThat(fill()).isDone();
        assertThat(peers.asked()).hasSize(PeerRound.PEERS_MAX);
    }

    @Test
    void shouldFindAFollowerWithTheHistoryIfNoVoterIsLeft() {
        IntStream.range(0, 20).forEach(i -> peers.with("off-" + i, off));
        peers.with("follower", old.history()).naming(5);

        assertThat(fill()).isDone();
        assertHasThePast();
    }

    @Test
    void shouldPassOnTheOldestCommitOfACompactedHistoryFromNodeToNode() {
        Latecomer voter = old.follow(
                shop.put(SystemNamespaces.COMPACTIONS, SystemNamespaces.ALL_NAMESPACES, Long.toString(first)));

        for (int replacement = 0; replacement < 3; replacement++) {
            voter = new Latecomer(
                            shop, null, HistoryOptions.DEFAULT, disk, new Neighbours().with("old", voter.history()))
                    .jumpTo(shop.revision());
            disk.pass(SOON);
        }

        assertThat(voter.history().oldestReadable(ORDERS)).isEqualTo(first);
    }

    private CompletableFuture<Void> fill() {
        CompletableFuture<Void> filled = late.history().whenFilled();
        disk.pass(SOON);
        return filled;
    }

    private void assertHasThePast() {
        assertThat(late.history().at(ORDERS, first).get("k")).contains("good");
    }

    private static CompletableFuture<byte[]> busy() {
        return CompletableFuture.failedFuture(new IllegalStateException("busy"));
    }
}
