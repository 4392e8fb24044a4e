package dev.confab.internal.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class MemoryLedgerTest extends LedgerContract {

    private final ExecutorService thread = Executors.newSingleThreadExecutor();

    @Override
    Ledger start(LedgerListener told) {
        return new MemoryLedger(SELF, Clock.systemUTC(), thread, told);
    }

    @Test
    void shouldKeepItsStateAndCommitNothingTwiceAfterAShortage() {
        RecordingListener told = new RecordingListener();
        try (Ledger ledger = start(told)) {
            ledger.propose(LedgerFixtures.batch(LedgerFixtures.found())).join();
            byte[] put = LedgerFixtures.batch(LedgerFixtures.put(told.head(), "a", "1"));

            told.nextError.set(new OutOfMemoryError("Java heap space"));
            assertThat(ledger.propose(put)).failsWithin(Duration.ofSeconds(20));

            assertThat(ledger.propose(put).join().get(0).commit()).isNull();
            ledger.propose(LedgerFixtures.batch(LedgerFixtures.put(told.head(), "b", "2")))
                    .join();
            assertThat(told.head().revision()).isEqualTo(3);
            assertThat(told.failures).isEmpty();
        }
    }

    @AfterEach
    void endThread() {
        thread.shutdown();
    }
}
