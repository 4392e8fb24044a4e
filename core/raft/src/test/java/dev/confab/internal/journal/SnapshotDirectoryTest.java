package dev.confab.internal.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.internal.journal.ForgetfulDisk.Operation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SnapshotDirectoryTest {

    private final ForgetfulDisk disk = new ForgetfulDisk();

    @Test
    void shouldKeepACompleteSnapshotOverAPowerLoss() throws IOException {
        // given
        byte[] content = new byte[600_000];
        new Random(1).nextBytes(content);
        SnapshotDirectory directory = SnapshotDirectory.open(disk);
        try (SnapshotDraft draft = directory.begin(40, 3)) {
            for (int at = 0; at < content.length; at += 100_000) {
                draft.write(ByteBuffer.wrap(content, at, 100_000));
            }
            assertThat(directory.newest()).isEmpty();
            draft.complete();
        }
        // when
        disk.powerLoss(new Random(2));
        // then
        SnapshotDirectory again = SnapshotDirectory.open(disk);
        Snapshot newest = again.newest().orElseThrow();
        assertThat(newest).isEqualTo(new Snapshot(40, 3, 600_000));
        assertThat(newest.position()).isEqualTo(new Position(3, 40));
        try (SnapshotReader reader = again.read(newest)) {
            ByteBuffer read = ByteBuffer.allocate(700_000);
            reader.read(0, read);
            assertThat(read.flip()).isEqualTo(ByteBuffer.wrap(content));
        }
    }

    @Test
    void shouldSetADamagedSnapshotAsideAndFallBackToTheOlder() throws IOException {
        // given
        SnapshotDirectory directory = SnapshotDirectory.open(disk);
        write(directory, 40, "older");
        Snapshot newer = write(directory, 50, "newer");
        for (long bit = 0; bit < disk.content("50.snapshot").length * 8L; bit++) {
            ForgetfulDisk damaged = disk.copy();
            // when
            damaged.flipBit("50.snapshot", bit);
            // then
            SnapshotDirectory again = SnapshotDirectory.open(damaged);
            assertThat(again.newest().orElseThrow().index()).isEqualTo(40);
            assertThat(again.sentences()).hasSize(1);
            assertThat(damaged.list()).contains("50.snapshot.damaged").doesNotContain("50.snapshot");
        }
        disk.cut("50.snapshot", 66);
        assertThat(SnapshotFormat.check(disk, "50.snapshot")).isNull();
        assertThat(SnapshotFormat.check(disk, "40.snapshot"))
                .isEqualTo(directory.at(40).orElseThrow());
    }

    @Test
    void shouldLeaveNothingOfADraftThatFailed() throws IOException {
        for (Operation operation : new Operation[] {Operation.WRITE, Operation.FORCE, Operation.RENAME}) {
            // given
            SnapshotDirectory directory = SnapshotDirectory.open(disk);
            write(directory, 40, "older");
            // when
            disk.failNext(operation, new IOException("No space left on device"));
            assertThatThrownBy(() -> write(directory, 50, "newer")).hasMessageContaining("No space left on device");
            // then
            assertThat(disk.list()).containsExactly("40.snapshot");
            assertThat(directory.newest().orElseThrow().index()).isEqualTo(40);
        }
    }

    @Test
    void shouldDropADraftThatACrashLeft() throws IOException {
        // given
        SnapshotDirectory directory = SnapshotDirectory.open(disk);
        directory.begin(50, 1).write(ByteBuffer.wrap(new byte[] {1}));
        disk.kill();
        // when
        SnapshotDirectory again = SnapshotDirectory.open(disk);
        // then
        assertThat(again.newest()).isEmpty();
        assertThat(disk.list()).isEmpty();
    }

    @Test
    void shouldDeleteTheOlderOnes() throws IOException {
        // given
        SnapshotDirectory directory = SnapshotDirectory.open(disk);
        write(directory, 9, "a");
        write(directory, 10, "");
        Snapshot oldest = directory.at(9).orElseThrow();
        // when
        directory.deleteBelow(10);
        // then
        assertThat(oldest.index()).isEqualTo(9);
        assertThat(disk.list()).containsExactly("10.snapshot");
        assertThat(SnapshotDirectory.open(disk).newest()).contains(new Snapshot(10, 1, 0));
        assertThatThrownBy(() -> directory.read(oldest)).hasMessageContaining("is not there any more");
    }

    private static Snapshot write(SnapshotDirectory directory, long index, String content) throws IOException {
        try (SnapshotDraft draft = directory.begin(index, 1)) {
            draft.write(ByteBuffer.wrap(content.getBytes(StandardCharsets.UTF_8)));
            return draft.complete();
        }
    }
}
