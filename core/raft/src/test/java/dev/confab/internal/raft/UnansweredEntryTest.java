package dev.confab.internal.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.transport.InMemoryNetwork;
import dev.confab.internal.gossip.transport.Transport;
import dev.confab.internal.state.State;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real ledger whose engine does not answer an entry, because its state thread is held up. */
@Tag("system")
final class UnansweredEntryTest {

    private static final VoterId SELF = VoterId.of(PeerId.of("a"));

    private final CompletableFuture<Void> released = new CompletableFuture<>();

    @Test
    void shouldFailTheOnlyProposalAndTakeTheNext(@TempDir Path directory) {
        try (Transport transport = new InMemoryNetwork().start("test", SELF.node());
                Ledger ledger = start(directory, transport)) {
            await().until(ledger::isLeader);

            assertThat(ledger.propose(LedgerFixtures.batch(LedgerFixtures.found())))
                    .failsWithin(Proposer.IDLE_ENTRY_MAX.multipliedBy(2))
                    .withThrowableOfType(ExecutionException.class)
                    .withMessageContaining("did not answer");
            released.complete(null);

            assertThat(ledger.propose(LedgerFixtures.batch(LedgerFixtures.found())))
                    .succeedsWithin(Proposer.IDLE_ENTRY_MAX);
        } finally {
            released.complete(null);
        }
    }

    private Ledger start(Path directory, Transport transport) {
        return RaftLedger.start(
                SELF,
                List.of(SELF),
                LedgerFixtures.options(directory, Duration.ofMillis(300), Duration.ofMillis(60)),
                transport,
                peer -> Optional.empty(),
                Clock.systemUTC(),
                new BlockingListener(),
                LedgerFixtures.threads(failure -> {}));
    }

    private final class BlockingListener implements LedgerListener {

        @Override
        public void onCommits(List<AppliedCommit> steps) {
            released.join();
        }

        @Override
        public void onJump(State state) {}

        @Override
        public void onFailure(Throwable cause) {}
    }
}
