package dev.confab.internal.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.journal.AcknowledgedPosition;
import dev.confab.internal.journal.ForgetfulDisk;
import dev.confab.internal.text.RateLimitedLog;
import dev.confab.testing.LogCapture;
import io.atomix.storage.StorageException;
import io.atomix.utils.logging.ContextualLoggerFactory;
import io.atomix.utils.logging.LoggerContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;

/** What an operator reads of the engine. */
final class EngineLogTest {

    private final LogCapture read = new LogCapture();
    private final Logger engine =
            ContextualLoggerFactory.getLogger(RaftLedger.class, new LoggerContext(() -> "RaftServer{a}"));

    @AfterEach
    void close() {
        read.close();
    }

    @Test
    void shouldShowNoWarningOfTheEngine() {
        engine.warn("voter b does not answer");
        engine.warn("{} does not answer: {}", "voter b", "closed");

        assertThat(read.lines()).isEmpty();
    }

    @Test
    void shouldShowItsErrorOnceAndNotAgainAtOnce() {
        for (int i = 0; i < 100; i++) {
            engine.error("entry {} could not be applied", i, new IllegalStateException("a bug"));
        }

        assertThat(read.lines())
                .filteredOn(line -> line.contains("ERROR"))
                .singleElement()
                .asString()
                .endsWith("RaftServer{a} - entry 0 could not be applied");
    }

    /** Proves that a full disk fills no log: the ledger says it in one line, with what to do. */
    @Test
    void shouldShowNoStackTraceOfAFullDisk() {
        engine.error("compaction failed: {}", new StorageException(new IOException("No space left on device")));
        engine.error("snapshot failed", new IllegalStateException(new StorageException("the disk has failed before")));

        assertThat(read.lines()).isEmpty();
    }

    @Test
    void shouldCountARepeatedLine() {
        AtomicLong nanos = new AtomicLong();
        RateLimitedLog line = new RateLimitedLog(nanos::get);
        StringBuilder said = new StringBuilder();
        for (int i = 0; i < 1_000; i++) {
            line.say(count -> said.append(count).append(RateLimitedLog.suffix(count)));
        }
        assertThat(said).hasToString("1");

        nanos.addAndGet(RateLimitedLog.PAUSE.toNanos());
        line.say(count -> said.append(RateLimitedLog.suffix(count)));

        assertThat(said).hasToString("1; 1000 of this kind since this was last said");
    }

    @Test
    void shouldSayOnceThatTheDiskIsTooSlow(@TempDir Path directory) {
        ForgetfulDisk disk = new ForgetfulDisk();
        LedgerOptions options = new LedgerOptions(
                directory, true, path -> disk, GuardedEngine.ELECTION_TIMEOUT, GuardedEngine.HEARTBEAT);
        try (GuardedEngine voter =
                new GuardedEngine(options, new InMemoryAcknowledgedPosition(AcknowledgedPosition.NOTHING))) {
            voter.run(() -> voter.context.setElectionTimeout(Duration.ofMillis(20)));
            disk.delayForces(Duration.ofMillis(25));

            voter.run(() -> voter.context.setTerm(1));
            voter.run(() -> voter.context.setTerm(2));

            assertThat(read.lines())
                    .singleElement()
                    .asString()
                    .contains("[a] an fsync took", "electionTimeout of 20 ms");
        }
    }

    /** Proves that a voter without a majority says so in one line. */
    @Test
    void shouldSayOnceThatThereIsNoLeader(@TempDir Path directory) {
        try (GuardedEngine alone = new GuardedEngine(directory)) {
            MissingLeader missing = new MissingLeader(alone.context, alone.nanos::get);

            for (int i = 0; i < 600; i++) {
                alone.run(missing::onTick);
                alone.nanos.addAndGet(MissingLeader.PATIENCE.toNanos() / 100);
            }

            assertThat(read.lines())
                    .singleElement()
                    .asString()
                    .contains("no leader for 10 s", "[a, b, c]", "status().problem()");
        }
    }

    @Test
    void shouldFormatAnyNumberOfArguments() {
        engine.error("{} {} {}", 1, new int[] {2}, null, new IllegalStateException("a bug"));

        assertThat(String.join("\n", read.lines())).contains("RaftServer{a} - 1 [2] null", "a bug");
    }
}
