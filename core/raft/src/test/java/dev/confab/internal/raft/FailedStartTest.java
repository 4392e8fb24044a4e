package dev.confab.internal.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.transport.InMemoryNetwork;
import dev.confab.internal.gossip.transport.Transport;
import dev.confab.internal.journal.Position;
import dev.confab.internal.raft.engine.RaftThreads;
import dev.confab.internal.raft.storage.AcknowledgedPositionStore;
import dev.confab.internal.raft.storage.DiskGuard;
import dev.confab.internal.raft.storage.RaftFiles;
import io.atomix.storage.StorageException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A ledger that cannot be opened is tried again each second, for days: it must leave nothing behind. */
final class FailedStartTest {

    private static final PeerId A = PeerId.of("a");

    private final CountingDisk disk = new CountingDisk();
    private final LedgerOptions options =
            new LedgerOptions(Path.of("."), true, directory -> disk, Duration.ofMillis(300), Duration.ofMillis(60));

    /** Proves that a full disk does not take all file handles of the process in the end. */
    @Test
    void shouldCloseTheFilesItOpenedWhenAnotherCannotBeMade() {
        // given
        disk.hasNoSpaceFor(".log.tmp");

        // when
        assertThatThrownBy(() -> RaftFiles.open(options, new DiskGuard(failure -> {})))
                .hasMessageContaining("No space");

        // then
        assertThat(disk.openFiles()).isZero();
    }

    /** Proves that a voter which cannot write who votes leaves no files, and so no engine that holds them. */
    @Test
    void shouldCloseTheEngineThatCannotWriteItsVoters() {
        // given
        disk.hasNoSpaceFor("configuration.tmp");

        // when
        try (Transport transport = new InMemoryNetwork().start("test", A)) {
            assertThatThrownBy(() -> RaftLedger.start(
                            VoterId.of(A),
                            List.of(VoterId.of(A)),
                            options,
                            transport,
                            peer -> Optional.empty(),
                            Clock.systemUTC(),
                            new RecordingListener(),
                            LedgerFixtures.threads(failure -> {})))
                    .hasMessageContaining("No space");
        }

        // then
        assertThat(disk.openFiles()).isZero();
    }

    /** Proves that a disk which fails while the engine is put together is told of; the ledger was not whole. */
    @Test
    void shouldTellOfADiskThatFailsWhileTheEngineIsPutTogether() {
        // given
        List<Throwable> told = new ArrayList<>();
        RaftThreads threads = LedgerFixtures.threads(told::add);

        // when
        try (Transport transport = new InMemoryNetwork().start("test", A)) {
            assertThatThrownBy(() -> RaftLedger.start(
                            VoterId.of(A),
                            List.of(VoterId.of(A)),
                            options,
                            transport,
                            peer -> Optional.empty(),
                            Clock.systemUTC(),
                            new RecordingListener(),
                            threads,
                            stored -> {
                                failing(stored);
                                assertThat(threads.isStopped()).isTrue();
                                return stored;
                            },
                            Set.of()))
                    .hasMessageContaining("failed before");
        }

        // then
        assertThat(told).singleElement().satisfies(cause -> assertThat(cause).hasMessageContaining("No space"));
        assertThat(disk.openFiles()).isZero();
    }

    /** The news has to come between the engine's request to join and its answer, which no seam can force: hence many starts. */
    @Test
    void shouldNotFailIfItLearnsDuringItsStartThatItsVoteIsGone() {
        VoterId self = VoterId.of(A);
        VoterId other = VoterId.of(PeerId.of("b"));
        RecordingListener listener = new RecordingListener();

        for (int i = 0; i < 50; i++) {
            CountingDisk empty = new CountingDisk();
            LedgerOptions quick = new LedgerOptions(
                    Path.of("."), true, directory -> empty, Duration.ofMillis(300), Duration.ofMillis(5));
            try (Transport transport = new InMemoryNetwork().start("test", A);
                    RaftLedger ledger = RaftLedger.start(
                            self,
                            List.of(self, other),
                            quick,
                            transport,
                            peer -> Optional.empty(),
                            Clock.systemUTC(),
                            listener,
                            LedgerFixtures.threads(failure -> {}))) {
                ledger.learn(new Voters(9, 9, List.of(new Voters.Seat(other, true)), true));
                VoterGroup.describe(ledger)
                        .thenCompose(first -> VoterGroup.describe(ledger))
                        .join(); // two turns of the engine
            }
        }

        assertThat(listener.failures).isEmpty();
    }

    private void failing(AcknowledgedPositionStore stored) {
        disk.hasNoSpaceFor(".tmp");
        assertThatThrownBy(() -> stored.settle(new Position(1, 1))).isInstanceOf(StorageException.class);
    }
}
