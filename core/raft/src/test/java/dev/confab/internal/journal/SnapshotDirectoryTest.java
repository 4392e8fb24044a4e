package dev.confab.internal.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.internal.journal.ForgetfulDisk.Operation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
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
        directory.write(
                40, 3, List.of(ByteBuffer.wrap(content, 0, 100_000), ByteBuffer.wrap(content, 100_000, 500_000)));
        // when
        disk.powerLoss(new Random(2));
        // then
        SnapshotDirectory again = SnapshotDirectory.open(disk);
        Snapshot newest = again.newest().orElseThrow();
        assertThat(newest).isEqualTo(new Snapshot(40, 3, 600_000));
        assertThat(newest.position()).isEqualTo(new Position(3, 40));
        byte[] read = new byte[600_000];
        again.read(newest, List.of(ByteBuffer.wrap(read, 0, 1_000), ByteBuffer.wrap(read, 1_000, 599_000)));
        assertThat(read).isEqualTo(content);
        assertThatThrownBy(() -> again.read(newest, List.of(ByteBuffer.allocate(600_001))))
                .hasMessageContaining("ends too early");
    }

    @Test
    void shouldSetADamagedSnapshotAsideAndFallBackToTheOlder() throws IOException {
        // given
        SnapshotDirectory directory = SnapshotDirectory.open(disk);
        write(directory, 40, "older");
        write(directory, 50, "newer");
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
        disk.prepare("50.snapshot", file -> file.write(0, ByteBuffer.wrap(new byte[] {1})));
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
        assertThatThrownBy(() -> directory.read(oldest, List.of())).hasMessageContaining("is not there any more");
    }

    private static void write(SnapshotDirectory directory, long index, String content) throws IOException {
        directory.write(index, 1, List.of(ByteBuffer.wrap(content.getBytes(StandardCharsets.UTF_8))));
    }
}
