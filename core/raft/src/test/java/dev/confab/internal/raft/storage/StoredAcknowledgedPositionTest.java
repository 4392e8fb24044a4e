package dev.confab.internal.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.journal.ForgetfulDisk;
import dev.confab.internal.journal.Position;
import dev.confab.internal.raft.LedgerOptions;
import io.atomix.protocols.raft.storage.log.entry.InitializeEntry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredAcknowledgedPositionTest {

    @TempDir
    private Path directory;

    private final ForgetfulDisk disk = new ForgetfulDisk();

    /** Proves that no promise outlives the entries it is about: such a voter could neither stand nor vote again. */
    @Test
    @Tag("slow")
    void shouldSettleOnNothingThatAPowerLossTakesAway() {
        for (int seed = 0; seed < 20; seed++) {
            // given
            RaftFiles files = open();
            files.log().append(new InitializeEntry(seed + 1, 1));
            Position last = last(files.log());

            // when
            files.acknowledgedPositionStore().settle(last);
            disk.powerLoss(new Random(seed));

            // then
            RaftFiles afterwards = open();
            assertThat(last(afterwards.log())).isEqualTo(last);
            assertThat(afterwards
                            .acknowledgedPositionStore()
                            .acknowledgedPosition()
                            .isKeptBy(last))
                    .isTrue();
            disk.kill();
        }
    }

    /** Proves that what others are told to count on is on this disk. */
    @Test
    void shouldForceBeforeOthersCountOnIt() {
        RaftFiles files = open();
        files.log().append(new InitializeEntry(1, 1));

        files.acknowledgedPositionStore().force();

        assertThat(files.log().isForced()).isTrue();
    }

    private RaftFiles open() {
        LedgerOptions options =
                new LedgerOptions(directory, true, path -> disk, Duration.ofMillis(300), Duration.ofMillis(60));
        return RaftFiles.open(options, new DiskGuard(failure -> {
            throw new AssertionError(failure);
        }));
    }

    private static Position last(RaftJournal log) {
        return new Position(log.termAt(log.lastIndex()), log.lastIndex());
    }
}
