package dev.confab.internal.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.raft.engine.RaftThreads;
import dev.confab.internal.supervision.Supervisor;
import io.atomix.utils.concurrent.AtomixThreadFactory;
import io.atomix.utils.concurrent.SingleThreadContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReopeningLedgerTest {

    private static final PeerId SELF = PeerId.of("orders-1");

    private final Deque<Runnable> later = new ArrayDeque<>();
    private final List<Fake> opened = new ArrayList<>();
    private Throwable onOpen;

    @Test
    void shouldStepDownWhenItsDiskFailsAndComeBackWithTheDisk() {
        // given
        ReopeningLedger ledger = start();
        assertThat(ledger.isLeader()).isTrue();

        // when
        opened.get(0).threads.askToReopen(new IOException("No space left on device"));

        // then
        assertThat(ledger.isLeader()).isFalse();
        assertThat(ledger.propose(new byte[1])).isCompletedExceptionally();
        assertThat(ledger.failure())
                .hasValueSatisfying(
                        why -> assertThat(why).endsWith("No space left on device; free or repair the disk"));

        // when
        onOpen = new UncheckedIOException(new IOException("No space left on device"));
        later.remove().run();

        // then
        assertThat(opened.get(0).isClosed).isTrue();
        assertThat(ledger.failure()).isPresent();

        // when
        onOpen = null;
        later.remove().run();

        // then
        assertThat(ledger.failure()).isEmpty();
        assertThat(ledger.isLeader()).isTrue();
        assertThat(later).isEmpty();
    }

    @Test
    void shouldNotOpenTwiceForOneFailureThatIsToldTwice() {
        // given
        start();

        // when
        opened.get(0).threads.askToReopen(new IOException("EIO"));
        opened.get(0).threads.askToReopen(new IOException("EIO"));

        // then
        assertThat(later).hasSize(1);
    }

    @Test
    void shouldLeaveNothingOpenWhenItIsClosedBeforeTheDiskIsBack() {
        // given
        ReopeningLedger ledger = start();
        opened.get(0).threads.askToReopen(new IOException("EIO"));

        // when
        ledger.close();

        // then
        assertThat(opened).hasSize(1).allMatch(each -> each.isClosed);

        // when
        later.remove().run();

        // then
        assertThat(opened).hasSize(1);
    }

    @Test
    void shouldCloseWhatFailsWhileItIsBeingOpened() {
        // when
        ReopeningLedger ledger = OpenedLedgers.start(
                SELF,
                threads -> {
                    Fake fake = new Fake(threads);
                    opened.add(fake);
                    if (opened.size() == 1) {
                        threads.askToReopen(new IOException("EIO"));
                    }
                    return fake;
                },
                (task, delay) -> later.add(task));
        later.remove().run();

        // then
        assertThat(opened.get(0).isClosed).isTrue();
        assertThat(ledger.isLeader()).isTrue();
    }

    /** Proves that a slow opening is waited for: two ledgers on one directory would be two voters of one name. */
    @Test
    void shouldNotOpenASecondWhileTheFirstIsBeingOpened() {
        // when
        OpenedLedgers.start(
                SELF,
                threads -> {
                    threads.askToReopen(new IOException("EIO"));
                    assertThat(later).isEmpty();
                    return open(threads);
                },
                (task, delay) -> later.add(task));

        // then
        assertThat(later).hasSize(1);
    }

    @Test
    void shouldTryAgainAfterAnErrorAndAfterACloseThatFails() {
        // given
        ReopeningLedger ledger = start();
        opened.get(0).onClose = new IllegalStateException("failed to close");
        opened.get(0).threads.askToReopen(new IOException("EIO"));

        // when
        onOpen = new OutOfMemoryError("unable to create native thread");
        later.remove().run();
        onOpen = null;
        later.remove().run();

        // then
        assertThat(ledger.isLeader()).isTrue();
    }

    @Test
    void shouldNeitherBlameTheDiskNorRetryIfCodeIsMissing() {
        onOpen = new IllegalStateException(new NoSuchMethodError("Logger.atWarn()"));

        ReopeningLedger ledger = start();

        assertThat(ledger.failure().orElseThrow()).contains("Logger.atWarn()").doesNotContain("disk");
        assertThat(later).isEmpty();
    }

    @Test
    void shouldNameALackOfDescriptorsInsteadOfTheDisk() {
        Supervisor supervisor = new Supervisor("test", System::nanoTime);
        var ledger = new ReopeningLedger(SELF, this::open, (task, delay) -> later.add(task), supervisor, () -> false);

        onOpen = new UncheckedIOException(new IOException("votes: Too many open files"));
        later.remove().run();

        assertThat(ledger.failure()).isEmpty();
        assertThat(supervisor.problem().orElseThrow()).contains("descriptors").doesNotContain("disk");
        assertThat(later).hasSize(1);
    }

    @Test
    void shouldBackOffWhileEachOpeningFails() {
        List<Long> seconds = new ArrayList<>();
        onOpen = new OutOfMemoryError("Java heap space");
        OpenedLedgers.start(SELF, this::open, (task, delay) -> {
            seconds.add(delay.toSeconds());
            later.add(task);
        });

        for (int i = 0; i < 30; i++) {
            later.remove().run();
        }

        assertThat(seconds).startsWith(1L).contains(5L).doesNotContain(6L);
    }

    @Test
    void shouldNotReopenWhileAnOldThreadRuns() {
        start();
        RaftThreads threads = opened.get(0).threads;
        CompletableFuture<Void> stopped = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        threads.build(() -> new SingleThreadContext(new AtomixThreadFactory())).execute(() -> {
            threads.stop();
            threads.askToReopen(new IOException("EIO"));
            stopped.complete(null);
            released.join();
        });
        stopped.join();

        later.remove().run();
        released.complete(null);
        assertThat(opened).hasSize(1);

        assertThat(threads.awaitEnd(Duration.ofSeconds(20))).isTrue();
        later.remove().run();
        assertThat(opened).hasSize(2);
    }

    private ReopeningLedger start() {
        return OpenedLedgers.start(SELF, this::open, (task, delay) -> later.add(task));
    }

    private Ledger open(RaftThreads threads) {
        if (onOpen instanceof Error error) {
            throw error;
        }
        if (onOpen instanceof RuntimeException failure) {
            throw failure;
        }
        Fake fake = new Fake(threads);
        opened.add(fake);
        return fake;
    }

    private static final class Fake extends FakeLedger {

        private final RaftThreads threads;
        private boolean isClosed;
        private RuntimeException onClose;

        private Fake(RaftThreads threads) {
            super(FakeLedger.voting(0, SELF.name()));
            this.threads = threads;
            this.isLeader = true;
        }

        @Override
        public void close() {
            isClosed = true;
            if (onClose != null) {
                throw onClose;
            }
        }
    }
}
