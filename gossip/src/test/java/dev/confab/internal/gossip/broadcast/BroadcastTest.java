package dev.confab.internal.gossip.broadcast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.Chain;
import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.broadcast.BroadcastMessage.Chunk;
import dev.confab.internal.gossip.broadcast.BroadcastMessage.Later;
import dev.confab.internal.gossip.broadcast.BroadcastMessage.News;
import dev.confab.internal.gossip.broadcast.BroadcastMessage.Pull;
import dev.confab.internal.gossip.broadcast.BroadcastMessage.PullChunk;
import dev.confab.internal.gossip.broadcast.BroadcastMessage.Push;
import dev.confab.internal.gossip.broadcast.BroadcastMessage.Range;
import dev.confab.internal.gossip.broadcast.BroadcastMessage.SnapshotOffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Proves the bounds, and what a node does with peers that contradict, cheat, or fall silent in the middle. */
class BroadcastTest implements PlainHost, EntryLog, Links {

    private static final PeerId B = PeerId.of("b");
    private static final PeerId C = PeerId.of("c");
    private static final long ORIGIN = 77;
    private static final long TIMEOUT = 1_000;
    private static final long RETRY = 100;
    private static final long GRACE = 50;
    private static final long NEWS = 40;
    private static final long CONFIRM = 300;
    private static final byte[] STATE = new byte[25];

    private final List<String> events = new ArrayList<>();
    private Head head = head(5, 0);
    private List<Entry> history = List.of();
    private boolean isInstalling = true;
    private boolean isReceiving;
    private long roundTrip;
    private List<PeerId> region = List.of();
    private List<PeerId> unconnected = List.of();
    private PeerId self = PeerId.of("a");
    private BroadcastTree broadcastTree = BroadcastTree.of(List.of(self, B, C));
    private final Broadcast broadcast = broadcast();

    private Broadcast broadcast() {
        return new Broadcast(
                this,
                this,
                new BroadcastOptionsBuilder()
                        .requestTimeout(Duration.ofNanos(TIMEOUT))
                        .retry(Duration.ofNanos(RETRY))
                        .grace(Duration.ofNanos(GRACE))
                        .newsInterval(Duration.ofNanos(NEWS))
                        .confirm(Duration.ofNanos(CONFIRM))
                        .earlyEntriesMax(3)
                        .earlyBytesMax(100)
                        .chunkBytes(10)
                        .snapshotBytesMax(1_000)
                        .snapshotKeep(Duration.ofNanos(TIMEOUT))
                        .build(),
                new Random(1));
    }

    @Test
    void shouldKeepNoMoreEarlyEntriesThanTheLimits() {
        for (int revision = 20; revision > 6; revision--) {
            push(revision, 10);
        }
        assertThat(broadcast.early().size()).isEqualTo(3); // those that come first
        push(8, 10);
        assertThat(broadcast.early().bytes()).isEqualTo(30);
        push(6, 1);
        assertThat(head.revision()).isEqualTo(9);
        push(11, 101);
        assertThat(broadcast.early().size()).isZero();
    }

    @Test
    void shouldDropAnEntryThatIsTooFarAheadToEverWaitHere() {
        push(10, 1); // 6 to 9 could not all wait with it
        assertThat(broadcast.early().size()).isZero();
    }

    @Test
    void shouldWaitByTheRoundTripAndNotAskAgainDuringATransfer() {
        roundTrip = 500;
        assertThat(broadcast.onProbe(Sender.believed(B), head(6, 0), 0)).isEmpty();
        assertThat(sent(broadcast.onTick(roundTrip))).isInstanceOf(Pull.class);
        assertThat(broadcast.onTick(3 * roundTrip)).isEmpty();

        isReceiving = true;
        long late = 2 * PullDelay.DELAY_MAX.toNanos();
        assertThat(broadcast.onTick(late)).isEmpty();

        isReceiving = false;
        assertThat(sent(broadcast.onTick(late))).isInstanceOf(Pull.class);
    }

    @Test
    void shouldOpenAConnectionToAProberOnlyAsTheLastResort() {
        broadcastTree = treeWithLazyLinks();
        unconnected = List.of(B);

        assertThat(broadcast.onProbe(Sender.believed(B), head(6, 0), 0)).isEmpty();
        assertThat(broadcast.onTick(TIMEOUT - 1)).isEmpty();
        assertThat(sent(broadcast.onTick(TIMEOUT))).isInstanceOf(Pull.class);
    }

    @Test
    void shouldPullAtOnceInASmallClusterOverAnOpenConnectionOrFromFarBehind() {
        unconnected = List.of(B);
        assertThat(sent(broadcast().onProbe(Sender.believed(B), head(6, 0), 0))).isInstanceOf(Pull.class);

        broadcastTree = treeWithLazyLinks();
        assertThat(sent(broadcast().onProbe(Sender.believed(C), head(6, 0), 0))).isInstanceOf(Pull.class);
        assertThat(sent(broadcast().onProbe(Sender.believed(B), head(99, 0), 0)))
                .isInstanceOf(Pull.class);
    }

    private BroadcastTree treeWithLazyLinks() {
        List<PeerId> nodes = new ArrayList<>(List.of(self, B, C));
        for (int i = 0; i < BroadcastTree.DIRECT_MAX; i++) {
            nodes.add(PeerId.of("other-" + i));
        }
        return BroadcastTree.of(nodes);
    }

    @Test
    void shouldWaitForAnArrivingMessageButNotForEver() {
        isReceiving = true;

        assertThat(broadcast.onMissing(B, head(6, 0), 0)).isEmpty();
        assertThat(broadcast.onTick(PullDelay.DELAY_MAX.toNanos() - 1)).isEmpty();
        assertThat(sent(broadcast.onTick(PullDelay.DELAY_MAX.toNanos()))).isInstanceOf(Pull.class);
    }

    @Test
    void shouldAskItsNeighbourForAsLongAsThatIsReceiving() {
        region = List.of(C, self);
        List<OutgoingBroadcast> out = broadcast.onMissing(B, head(6, 0), 0);

        for (int round = 1; round <= 10; round++) {
            assertThat(out.get(0).to()).containsExactly(C);
            out = broadcast.onMessage(C, new BroadcastMessage.Later(((Pull) sent(out)).request()), round * RETRY);
        }
        out = broadcast.onMessage(
                C, new BroadcastMessage.Range(((Pull) sent(out)).request(), head, List.of()), 10 * RETRY + 4 * GRACE);

        assertThat(out.get(0).to()).containsExactly(B);
    }

    @Test
    void shouldGiveAPushItsTimeBeforeItPulls() {
        assertThat(broadcast.onMessage(B, new News(head(9, 0)), 0)).isEmpty();
        assertThat(broadcast.onTick(GRACE - 1)).isEmpty();
        assertThat(broadcast.onMessage(B, new News(head(10, 0)), GRACE - 1)).isEmpty();
        assertThat(sent(broadcast.onTick(GRACE))).isInstanceOf(Pull.class);
    }

    @Test
    void shouldPullAtOnceWhatAPushShowsToBeMissingOrIsFarAhead() {
        assertThat(sent(broadcast.onMessage(B, pushOf(7, 1), 0))).isInstanceOf(Pull.class);
        Broadcast other = broadcast();
        assertThat(sent(other.onMessage(B, new News(head(500, 0)), 0))).isInstanceOf(Pull.class);
        Broadcast third = broadcast();
        assertThat(sent(third.onMissing(B, head(6, 0), 0))).isInstanceOf(Pull.class);
    }

    @Test
    void shouldHaveOneRequestUnderWayAndAskAnotherPeerAfterTheTimeout() {
        // given
        List<OutgoingBroadcast> first = broadcast.onMissing(B, head(9, 0), 0);
        assertThat(first).singleElement().satisfies(one -> assertThat(one.to()).containsExactly(B));
        // when // then the next one waits as long, and each further one twice as long
        assertThat(broadcast.onMissing(C, head(9, 0), 1)).isEmpty();
        assertThat(broadcast.onTick(RETRY - 1)).isEmpty();
        assertThat(broadcast.onTick(RETRY).get(0).to()).containsExactly(C);
        assertThat(broadcast.onTick(2 * RETRY - 1)).isEmpty();
        assertThat(broadcast.onTick(2 * RETRY).get(0).to()).containsExactly(B);
        assertThat(broadcast.onTick(4 * RETRY - 1)).isEmpty();
        assertThat(broadcast.onTick(4 * RETRY).get(0).to()).containsExactly(C);
    }

    /** Proves that a hole which a push closed leaves no patience for the next: it was never reset, and grew with each loss. */
    @Test
    void shouldBeAsQuickAsAtFirstOnceItHasCaughtUp() {
        // given three requests in vain
        broadcast.onMissing(B, head(6, 0), 0);
        assertThat(broadcast.onTick(RETRY)).hasSize(1);
        assertThat(broadcast.onTick(2 * RETRY)).hasSize(1);
        // when
        push(6, 1);
        assertThat(broadcast.onTick(4 * RETRY)).isEmpty();
        // then
        long now = 8 * RETRY;
        assertThat(broadcast.onMissing(B, head(7, 0), now)).hasSize(1);
        assertThat(broadcast.onTick(now + RETRY - 1)).isEmpty();
        assertThat(broadcast.onTick(now + RETRY)).hasSize(1);
    }

    @Test
    void shouldNotAskInALoopAPeerThatAnswersNothing() {
        long request = ((Pull) sent(broadcast.onMissing(B, head(9, 0), 0))).request();
        assertThat(broadcast.onMessage(B, new Range(request, head(9, 0), List.of()), 1))
                .isEmpty();
        assertThat(broadcast.onTick(RETRY)).hasSize(1);
    }

    @Test
    void shouldPreferWhoBroughtItForwardToWhoClaimsAFarFuture() {
        // given a liar who was asked once
        long request = ((Pull) sent(broadcast.onMessage(B, new News(head(Long.MAX_VALUE, 0)), 0))).request();
        broadcast.onMessage(B, new Range(request, head(Long.MAX_VALUE, 0), List.of()), 1);
        // when another is ahead, and the liar goes on claiming
        broadcast.onMissing(C, head(9, 0), 2);
        broadcast.onMessage(B, new News(head(Long.MAX_VALUE, 0)), 3);
        // then
        assertThat(broadcast.onTick(TIMEOUT).get(0).to()).containsExactly(C);
    }

    /** It once waited for the answer to what was never sent: a node that joined had nothing for two seconds. */
    @Test
    void shouldAskAnotherSoonWhereTheRequestCouldNotBeSent() {
        broadcast.onMissing(B, head(9, 0), 0);
        broadcast.onMissing(C, head(9, 0), 0);

        broadcast.onRefused(B, 1);

        assertThat(broadcast.onTick(RETRY)).noneMatch(out -> out.message() instanceof Pull);
        assertThat(broadcast.onTick(1 + RETRY).get(0).to()).containsExactly(C);
    }

    @Test
    void shouldAskAnotherAtOnceWhenToldToAndNeverInALoop() {
        // given
        long first = ((Pull) sent(broadcast.onMissing(B, head(9, 0), 0))).request();
        broadcast.onMissing(C, head(9, 0), 0);
        // when
        List<OutgoingBroadcast> next = broadcast.onMessage(B, new Later(first), 1);
        // then
        assertThat(next.get(0).to()).containsExactly(C);
        long second = ((Pull) sent(next)).request();
        assertThat(broadcast.onMessage(C, new Later(second), 2)).isEmpty();
        assertThat(broadcast.onTick(1 + RETRY)).isEmpty();
        assertThat(broadcast.onTick(2 + RETRY)).hasSize(1);
    }

    @Test
    void shouldEndTheFirstPauseOfANewNodeWhenItHearsOfAnotherPeer() {
        head = Head.EMPTY;
        broadcastTree = BroadcastTree.of(List.of(self));
        long first = ((Pull) sent(broadcast.onMissing(B, head(9, 0), 0))).request();
        assertThat(broadcast.onMessage(B, new Later(first), 1)).isEmpty();

        List<OutgoingBroadcast> next = broadcast.onMissing(C, head(9, 0), 2);

        assertThat(next).flatMap(OutgoingBroadcast::to).containsExactly(C);
        assertThat(broadcast.onMessage(C, new Later(((Pull) sent(next)).request()), 3))
                .isEmpty();
        assertThat(broadcast.onMissing(PeerId.of("d"), head(9, 0), 4)).isEmpty();
    }

    /** It once waited as long as for a snapshot: one node in ten thousand heard two seconds late. */
    @Test
    void shouldWaitNoLongerForTheOtherThanForWhoSentItThere() {
        long request = ((Pull) sent(broadcast.onMissing(B, head(9, 0), 0))).request();
        broadcast.onMissing(C, head(9, 0), 0);
        broadcast.onMessage(B, new Later(request), 1);
        assertThat(broadcast.onTick(RETRY)).isEmpty();
        assertThat(broadcast.onTick(1 + RETRY)).hasSize(1);
    }

    @Test
    void shouldSendWhoIsFarBehindToOthersFirstWhileItCommits() {
        broadcast.onCommitted(List.of(new Entry(head(5, 0), new byte[1])), 0);
        head = head(500, 0);
        assertThat(sent(broadcast.onMessage(B, new Pull(1, head(1, 0), 100), 1)))
                .isEqualTo(new Later(1));
        assertThat(sent(broadcast.onMessage(B, new Pull(2, head(1, 0), 100), 2)))
                .isInstanceOf(SnapshotOffer.class);
    }

    @Test
    void shouldServeFewThatAreFarBehindAtATime() {
        // given
        head = head(500, 0);
        for (int i = 0; i < FanoutLoad.FAR_MAX; i++) {
            assertThat(sent(broadcast.onMessage(PeerId.of("far-" + i), new Pull(i, head(1, 0), 100), 0)))
                    .isInstanceOf(SnapshotOffer.class);
        }
        // when // then
        assertThat(sent(broadcast.onMessage(B, new Pull(9, head(1, 0), 100), TIMEOUT)))
                .isEqualTo(new Later(9));
        assertThat(sent(broadcast.onMessage(B, new Pull(9, head(1, 0), 100), TIMEOUT + 1)))
                .isInstanceOf(SnapshotOffer.class);
    }

    @Test
    void shouldFreeAPlaceWhenTheLastEntriesHaveHadTimeToLeave() {
        head = head(2, 0);
        history = List.of(new Entry(head(1, 0), new byte[4]), new Entry(head, new byte[4]));
        long leaving = 8 * FanoutLoad.VOTER_WINDOW_NANOS / FanoutLoad.PLACE_BYTES_PER_WINDOW;
        for (int i = 0; i < FanoutLoad.FAR_MAX; i++) {
            assertThat(pull("far-" + i, Head.EMPTY, 0)).isInstanceOf(Range.class);
        }

        assertThat(leaving + 1).isLessThan(TIMEOUT);
        assertThat(pull("next", Head.EMPTY, leaving)).isInstanceOf(Later.class);
        assertThat(pull("next", Head.EMPTY, leaving + 1)).isInstanceOf(Range.class);
    }

    @Test
    void shouldServeASeriesOfSnapshotsWithoutAPause() {
        head = head(500, 0);
        for (int i = 0; i < 3 * FanoutLoad.FAR_MAX; i++) {
            download("far-" + i, i * TIMEOUT / 5);
        }
    }

    @Test
    void shouldCountTheEntriesAfterASnapshotAsPartOfItsDownload() {
        head = head(500, 0);
        for (int i = 0; i < BroadcastTree.DIRECT_MAX; i++) {
            pull("near-" + i, head(499, 0), 0);
        }
        SnapshotId label = download("far", 0);
        head = head(501, 0);
        history = List.of(new Entry(head, new byte[1]));

        assertThat(pull("other", label.head(), 1)).isInstanceOf(Later.class);
        assertThat(pull("far", label.head(), 1)).isInstanceOf(Range.class);
    }

    private SnapshotId download(String peer, long nowNanos) {
        BroadcastMessage offer = pull(peer, head(1, 0), nowNanos);
        assertThat(offer).as(peer).isInstanceOf(SnapshotOffer.class);
        SnapshotId label = ((SnapshotOffer) offer).label();
        for (int index = 0; index < label.chunks(); index++) {
            BroadcastMessage wanted = new BroadcastMessage.PullChunk(2, head(1, 0), label, index);
            assertThat(sent(broadcast.onMessage(PeerId.of(peer), wanted, nowNanos)))
                    .isInstanceOf(BroadcastMessage.Chunk.class);
        }
        return label;
    }

    private BroadcastMessage pull(String peer, Head have, long nowNanos) {
        return sent(broadcast.onMessage(PeerId.of(peer), new Pull(1, have, 100), nowNanos));
    }

    @Test
    void shouldSendNoEntryToMoreThanTenWithinASecond() {
        history = List.of(new Entry(head(5, 0), new byte[1]));
        for (int i = 0; i < BroadcastTree.DIRECT_MAX; i++) {
            assertThat(sent(broadcast.onMessage(PeerId.of("near-" + i), new Pull(i, head(4, 0), 100), i)))
                    .isInstanceOf(Range.class);
        }
        assertThat(sent(broadcast.onMessage(B, new Pull(9, head(4, 0), 100), 999_999_999)))
                .isEqualTo(new Later(9));
        assertThat(sent(broadcast.onMessage(B, new Pull(9, head(4, 0), 100), 1_000_000_000)))
                .isInstanceOf(Range.class);
    }

    @Test
    void shouldBringOnOnlyWhatTheLogHasVerified() {
        fleet(200);
        assertThat(broadcast.onMessage(
                        B, new Push(new ForwardScope(ORIGIN, 1), List.of(new Entry(head(5, 1), new byte[1]))), 0))
                .isEmpty(); // contradicts
        assertThat(pushes(broadcast.onMessage(
                        B, new Push(new ForwardScope(ORIGIN, 1), List.of(new Entry(head(7, 0), new byte[1]))), 0)))
                .isEmpty(); // early
        List<Push> pushes = pushes(broadcast.onMessage(
                B, new Push(new ForwardScope(ORIGIN, 1), List.of(new Entry(head(6, 0), new byte[1]))), 0));
        assertThat(pushes).singleElement().satisfies(push -> {
            assertThat(push.forwardScope().depth()).isGreaterThan(1);
            assertThat(push.entries()).extracting(Entry::revision).containsExactly(6L, 7L);
        });
        assertThat(broadcast.onMessage(
                        C, new Push(new ForwardScope(ORIGIN, 1), List.of(new Entry(head(6, 0), new byte[1]))), 0))
                .isEmpty(); // twice
    }

    @Test
    void shouldConfirmToWhomItBringsOnForAndTellItsHeadAlongLazyLinks() {
        // given
        fleet(200);
        broadcast.onMessage(B, new Push(new ForwardScope(ORIGIN, 1), List.of(new Entry(head(6, 0), new byte[1]))), 0);
        // when
        List<OutgoingBroadcast> told = broadcast.onTick(1);
        // then
        assertThat(sent(told)).isEqualTo(new News(head(6, 0)));
        assertThat(told.get(0).to())
                .contains(B)
                .containsAll(broadcastTree.lazyLinks(self()))
                .hasSizeBetween(3, 4);
        assertThat(broadcast.onTick(1 + 2 * NEWS)).isEmpty();
    }

    @Test
    void shouldPassOverWhoDoesNotConfirmUntilItIsHeardOf() {
        // given
        fleet(200);
        List<PeerId> first = pushedTo(commit(6, 0));
        PeerId dead = first.get(0);
        first.stream().skip(1).forEach(peer -> broadcast.onMessage(peer, new News(head), 1));
        // when its time is over
        List<OutgoingBroadcast> told = broadcast.onTick(CONFIRM);
        // then it is told heads, and the first in line behind it gets its part
        assertThat(told.get(0).to()).contains(dead);
        List<PeerId> second = pushedTo(commit(7, CONFIRM));
        assertThat(second).doesNotContain(dead).hasSameSizeAs(first).containsAll(first.subList(1, first.size()));
        // and when it is heard of, all is as before
        broadcast.onMessage(dead, new News(head), CONFIRM);
        assertThat(pushedTo(commit(8, CONFIRM))).isEqualTo(first);
    }

    @Test
    void shouldTellHeadsOnlyToWhomNothingCanBeSent() {
        broadcast.onRefused(B, 0);
        List<OutgoingBroadcast> out = commit(6, 0);
        assertThat(out.get(0).to()).containsExactly(C);
        List<OutgoingBroadcast> told = broadcast.onTick(0);
        assertThat(sent(told)).isEqualTo(new News(head(6, 0)));
        assertThat(told.get(0).to()).containsExactly(B);
    }

    @Test
    void shouldReportAContradictionOncePerPeerAndNeverMerge() {
        broadcast.onMessage(B, new News(head(5, 1)), 0);
        broadcast.onMessage(B, new News(head(5, 1)), 1);
        broadcast.onMessage(C, new News(new Head(new Epoch(1, 99), 50, Chain.EMPTY)), 2);
        assertThat(events).containsExactly("clash b", "clash c");
        broadcast.onMessage(B, new News(head), 3);
        broadcast.onMessage(B, new News(head(5, 1)), 4);
        assertThat(events).hasSize(3);
        assertThat(head).isEqualTo(head(5, 0));
    }

    @Test
    void shouldGoOnWithADownloadAtAnotherPeer() {
        // given two of three chunks from b, which then falls silent
        SnapshotId label = SnapshotId.of(new EntrySnapshot(head(500, 0), TestSnapshots.of(STATE)), 10);
        Pull pull = (Pull) sent(broadcast.onMessage(B, new News(head(500, 0)), 0));
        PullChunk zero = (PullChunk) sent(broadcast.onMessage(B, new SnapshotOffer(pull.request(), label), 1));
        PullChunk one = (PullChunk) sent(broadcast.onMessage(B, chunk(zero), 2));
        sent(broadcast.onMessage(B, chunk(one), 3));
        broadcast.onMessage(C, new News(head(500, 0)), 4);
        // when
        List<OutgoingBroadcast> next = broadcast.onTick(2 * TIMEOUT);
        // then
        assertThat(next.get(0).to()).containsExactly(C);
        PullChunk two = (PullChunk) sent(next);
        assertThat(two.index()).isEqualTo(2);
        broadcast.onMessage(C, chunk(two), 2 * TIMEOUT + 1);
        assertThat(head).isEqualTo(head(500, 0));
    }

    @Test
    void shouldRejectSnapshotsThatAreTooLargeDamagedOrUntrue() {
        // too large
        SnapshotId large = SnapshotId.of(new EntrySnapshot(head(500, 0), TestSnapshots.of(new byte[1_001])), 10);
        Pull pull = (Pull) sent(broadcast.onMessage(B, new News(head(500, 0)), 0));
        assertThat(broadcast.onMessage(B, new SnapshotOffer(pull.request(), large), 1))
                .isEmpty();
        assertThat(events).containsExactly("rejected b: it has 1001 bytes, the limit snapshotBytesMax is 1000");
        // damaged
        SnapshotId label = SnapshotId.of(new EntrySnapshot(head(500, 0), TestSnapshots.of(STATE)), 10);
        pull = (Pull) sent(broadcast.onTick(TIMEOUT));
        PullChunk zero = (PullChunk) sent(broadcast.onMessage(B, new SnapshotOffer(pull.request(), label), TIMEOUT));
        assertThat(broadcast.onMessage(B, new Chunk(zero.request(), 0, 77, new byte[10]), TIMEOUT))
                .isEmpty();
        assertThat(events.get(1)).contains("chunk 0 is damaged");
        // untrue
        isInstalling = false;
        SnapshotId small = SnapshotId.of(new EntrySnapshot(head(500, 0), TestSnapshots.of(new byte[10])), 10);
        pull = (Pull) sent(broadcast.onTick(2 * TIMEOUT));
        zero = (PullChunk) sent(broadcast.onMessage(B, new SnapshotOffer(pull.request(), small), 2 * TIMEOUT));
        assertThat(broadcast.onMessage(B, chunk(zero), 2 * TIMEOUT)).isEmpty();
        assertThat(events.get(2)).contains("its content is not what");
        assertThat(head).isEqualTo(head(5, 0));
    }

    @Test
    void shouldForgetASnapshotNobodyAsksFor() {
        assertThat(sent(broadcast.onMessage(B, new Pull(1, head(1, 0), 100), 0)))
                .isInstanceOf(SnapshotOffer.class);
        broadcast.onTick(TIMEOUT);
        assertThat(broadcast.snapshotsKept()).isEqualTo(1);
        broadcast.onTick(TIMEOUT + 1);
        assertThat(broadcast.snapshotsKept()).isZero();
    }

    private void push(long revision, int bytes) {
        broadcast.onMessage(B, pushOf(revision, bytes), 0);
    }

    private static Push pushOf(long revision, int bytes) {
        return Push.toNobodyElse(List.of(new Entry(head(revision, 0), new byte[bytes])));
    }

    private List<OutgoingBroadcast> commit(long revision, long nowNanos) {
        head = head(revision, 0);
        return broadcast.onCommitted(List.of(new Entry(head, new byte[1])), nowNanos);
    }

    private static List<PeerId> pushedTo(List<OutgoingBroadcast> out) {
        assertThat(out).hasSize(1);
        assertThat(out.get(0).message()).isInstanceOf(Push.class);
        return out.get(0).to();
    }

    private static List<Push> pushes(List<OutgoingBroadcast> out) {
        return out.stream()
                .map(OutgoingBroadcast::message)
                .filter(Push.class::isInstance)
                .map(Push.class::cast)
                .toList();
    }

    /** This node is the first of all, so that it has somebody to bring entries on to at every depth. */
    private void fleet(int nodes) {
        List<PeerId> names = new ArrayList<>(List.of(B, C));
        for (int i = 0; i < nodes; i++) {
            names.add(PeerId.of("node-" + i));
        }
        broadcastTree = BroadcastTree.of(names);
        self = names.stream()
                .min(Comparator.comparing(peer -> TreePosition.of(peer, 0)))
                .orElseThrow();
    }

    private static Chunk chunk(PullChunk pull) {
        byte[] bytes = new byte[pull.label().chunkLength(pull.index())];
        return new Chunk(pull.request(), pull.index(), ServedSnapshots.crc(bytes), bytes);
    }

    private static BroadcastMessage sent(List<OutgoingBroadcast> out) {
        assertThat(out).hasSize(1);
        return out.get(0).message();
    }

    private static Head head(long revision, int fork) {
        byte[] chain = new byte[Chain.BYTES];
        chain[0] = (byte) revision;
        chain[1] = (byte) fork;
        return new Head(new Epoch(1, 7), revision, Chain.of(chain));
    }

    @Override
    public PeerId self() {
        return self;
    }

    @Override
    public BroadcastTree broadcastTree() {
        return broadcastTree;
    }

    @Override
    public void onClash(PeerId peer, Head theirs, Head ours) {
        events.add("clash " + peer);
    }

    @Override
    public void onSnapshotRejected(PeerId peer, Head head, String reason) {
        events.add("rejected " + peer + ": " + reason);
    }

    @Override
    public Head head() {
        return head;
    }

    @Override
    public Optional<List<Entry>> after(long revision, int bytesMax) {
        return revision == head.revision() - history.size() ? Optional.of(history) : Optional.empty();
    }

    @Override
    public Result offer(Entry entry) {
        if (entry.revision() <= head.revision()) {
            boolean isContradiction =
                    entry.revision() == head.revision() && !entry.head().equals(head);
            return isContradiction ? Result.CLASH : Result.KNOWN;
        }
        if (entry.revision() > head.revision() + 1) {
            return Result.GAP;
        }
        head = entry.head();
        return Result.APPLIED;
    }

    @Override
    public boolean isContinuedBy(List<Entry> entries) {
        throw new AssertionError("this node believes every member");
    }

    @Override
    public EntrySnapshot snapshot() {
        return new EntrySnapshot(head, TestSnapshots.of(STATE));
    }

    @Override
    public boolean install(EntrySnapshot snapshot) {
        if (isInstalling) {
            head = snapshot.head();
        }
        return isInstalling;
    }

    @Override
    public boolean includes(Head earlier) {
        return false;
    }

    @Override
    public boolean isRival(Head other) {
        return false;
    }

    @Override
    public Links links() {
        return this;
    }

    @Override
    public long roundTripNanos() {
        return roundTrip;
    }

    @Override
    public boolean needsHandshake(PeerId peer) {
        return unconnected.contains(peer);
    }

    @Override
    public boolean wasCutOffFrom(PeerId peer) {
        return false;
    }

    @Override
    public boolean isReceiving() {
        return isReceiving;
    }

    @Override
    public boolean isTransferring(PeerId peer) {
        return isReceiving;
    }

    @Override
    public boolean spansRegions() {
        return !region.isEmpty();
    }

    @Override
    public List<PeerId> ownRegion() {
        return region;
    }
}
