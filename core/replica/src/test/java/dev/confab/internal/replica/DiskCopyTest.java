package dev.confab.internal.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.state.State;
import dev.confab.testing.CommitHistory;
import dev.confab.testing.LogCapture;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DiskCopyTest {

    private static final Duration INTERVAL = Duration.ofMillis(200);

    @TempDir
    Path temporary;

    private final CommitHistory history = CommitHistory.founded().grow(12);
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final List<Duration> delays = new ArrayList<>();
    private final CountingLog log = new CountingLog();
    private long nanos;
    private long nanosPerReading;
    private Path directory;

    @BeforeEach
    void makeDirectory() throws IOException {
        directory = Files.createDirectory(temporary.resolve("data"));
    }

    @Test
    void shouldStartEmptyWhereThereIsNothing() {
        // when
        State loaded = load();

        // then
        assertThat(loaded).isSameAs(State.EMPTY);
        assertThat(directory).isEmptyDirectory();
    }

    /** The history must have the commit of whatever state is copied. */
    @Test
    void shouldAppendTheCommitsBeforeItWritesACopy() {
        // given
        DiskCopy copy = following(1_000);
        applied(copy, 3);

        // when
        runAll();

        // then
        assertThat(log.steps).containsExactly("append 3 to -1 of 0", "copied 3 of 3");
    }

    @Test
    void shouldWriteNoMoreThanTheCommitsWhileTheyAreSmallerThanTheCopy() {
        // given
        DiskCopy copy = following(1_000);
        applied(copy, 3);
        runAll();

        // when
        for (int revision = 4; revision <= 12; revision++) {
            applied(copy, revision);
            runAll();
        }

        // then
        assertThat(load().revision()).as("the copy").isEqualTo(3);
        assertThat(log.steps).hasSize(11).last().isEqualTo("append 12 to 3 of 3");
    }

    @Test
    void shouldWriteACopyWhenTheCommitsOutgrowIt() {
        // given
        DiskCopy copy = following(CopyAndCommits.COMMITS_BYTES_LEAST / 4);
        applied(copy, 3);
        runAll();

        // when
        for (int revision = 4; revision <= 7; revision++) {
            applied(copy, revision);
            runAll();
        }
        long before = load().revision();
        applied(copy, 8);
        runAll();

        // then
        assertThat(before).isEqualTo(3);
        assertThat(load().revision()).isEqualTo(8);
    }

    @Test
    void shouldWriteACopyWhereTheCommitsDoNotLeadThere() {
        // given
        DiskCopy copy = following(10);
        applied(copy, 3);
        runAll();

        // when the history could not write, then a snapshot came, then the ledger took one
        log.bytes = CommitLog.NOT_THERE;
        applied(copy, 4);
        runAll();
        long afterAFailure = load().revision();
        log.bytes = 10;
        copy.onJumped(history.stateAt(4), history.stateAt(8));
        runAll();
        long afterAJump = load().revision();
        applied(copy, 9);
        runAll();
        copy.renew(history.stateAt(9));
        runAll();

        // then
        assertThat(List.of(afterAFailure, afterAJump, load().revision())).containsExactly(4L, 8L, 9L);
    }

    /** An older release does not look for commits behind the copy. */
    @Test
    void shouldLeaveAWholeCopyOnClose() {
        // given
        DiskCopy copy = following(10);
        applied(copy, 3);
        runAll();
        applied(copy, 4);
        runAll();

        // when
        copy.close();

        // then
        assertThat(load().revision()).isEqualTo(4);
    }

    @Test
    void shouldLoadWhatWasWritten() {
        // given
        DiskCopy copy = copy();
        applied(copy, 8);

        // when
        runAll();

        // then
        assertThat(load().head()).isEqualTo(history.stateAt(8).head());
        assertThat(load().namespace(CommitHistory.SHOP).toMap())
                .isEqualTo(history.stateAt(8).namespace(CommitHistory.SHOP).toMap());
        assertThat(files()).containsExactly(SnapshotFile.NAME);
    }

    @Test
    void shouldNotWriteOnTheCallersThreadAndOnlyTheLatest() {
        // given
        DiskCopy copy = copy();

        // when
        applied(copy, 3);
        applied(copy, 4);
        copy.onJumped(history.stateAt(4), history.stateAt(9));

        // then
        assertThat(directory).isEmptyDirectory();
        assertThat(delays).containsExactly(INTERVAL);
        runAll();
        assertThat(load().revision()).isEqualTo(9);
        assertThat(tasks).isEmpty();
    }

    @Test
    void shouldLeaveTheDiskAloneForNineTimesAsLongAsTheLastWriteTook() {
        // given
        DiskCopy copy = copy();
        applied(copy, 3);
        nanosPerReading = Duration.ofSeconds(1).toNanos();

        // when
        runAll();
        nanosPerReading = 0;
        applied(copy, 4);

        // then
        assertThat(delays).containsExactly(INTERVAL, Duration.ofSeconds(9));
    }

    @Test
    void shouldWriteTheLastStateOnCloseOnce() {
        // given
        DiskCopy copy = copy();
        applied(copy, 3);
        applied(copy, 7);

        // when
        copy.close();
        copy.close();
        applied(copy, 8);
        runAll();

        // then
        assertThat(load().revision()).isEqualTo(7);
    }

    @Test
    void shouldNotWriteAgainWhatWasLoaded() throws IOException {
        // given
        DiskCopy copy = copy();
        applied(copy, 3);
        copy.close();
        byte[] damaged = {1};

        // when
        DiskCopy next = copy();
        State loaded = next.load(state -> false);
        Files.write(file(), damaged); // to see whether it is written
        next.onJumped(State.EMPTY, loaded);
        next.close();

        // then
        assertThat(Files.readAllBytes(file())).isEqualTo(damaged);
    }

    @Test
    void shouldReportAFailingDiskAndGoOnWhenTheDiskDoes() throws IOException {
        // given
        DiskCopy copy = copy();
        Files.delete(directory);
        applied(copy, 3);

        // when
        try (LogCapture log = new LogCapture()) {
            runOne();
            assertThat(log.lines()).as("without a stack trace").hasSize(1);
        }

        // then
        assertThat(copy.failure()).get().asString().contains("NoSuchFile");
        assertThat(delays).containsExactly(INTERVAL, DiskCopy.RETRY_DELAY);

        // when the disk is back
        Files.createDirectory(directory);
        runOne();

        // then
        assertThat(copy.failure()).isEmpty();
        assertThat(load().revision()).isEqualTo(3);
    }

    @Test
    void shouldNotFailTheNodeLoopWhenTheDiskThreadHasEnded() {
        // given
        DelayedExecutor ended = (task, delay) -> {
            throw new RejectedExecutionException("ended");
        };
        DiskCopy copy = DiskCopy.in(PeerId.of("n"), directory, ended, INTERVAL, () -> 0);

        // when
        applied(copy, 3);
        copy.close();

        // then
        assertThat(load().revision()).isEqualTo(3);
    }

    /** Proves that a write that a crash cut short is noticed, wherever it was cut. */
    @Test
    void shouldDetectATruncationAtEveryLength() throws IOException {
        // given
        byte[] whole = written();

        for (int length = 0; length < whole.length; length++) {
            // when
            Files.write(file(), Arrays.copyOf(whole, length));
            State loaded = load();

            // then
            assertThat(loaded).as("cut to %d bytes", length).isSameAs(State.EMPTY);
            assertThat(file()).doesNotExist();
        }
    }

    /** Proves that no flipped bit is served as configuration. */
    @Test
    void shouldDetectAFlippedBitInEveryByteOfTheHeaderAndInEveryBlock() throws IOException {
        // given
        byte[] whole = written();

        for (int at = 0; at < whole.length; at += at < 64 || at > whole.length - 40 ? 1 : 17) {
            // when
            byte[] flipped = whole.clone();
            flipped[at] ^= (byte) (1 << at % 8);
            Files.write(file(), flipped);
            State loaded = load();

            // then
            assertThat(loaded).as("flipped at byte %d", at).isSameAs(State.EMPTY);
        }
    }

    @Test
    void shouldMoveDamagedFilesAsideAndKeepTen() throws IOException {
        // given
        for (int i = 1; i <= 12; i++) {
            Files.write(file(), new byte[] {(byte) i});

            // when
            load();
        }

        // then
        assertThat(files()).hasSize(SnapshotFile.DAMAGED_FILES_MAX);
        assertThat(Files.readAllBytes(directory.resolve(SnapshotFile.NAME + ".damaged-1")))
                .containsExactly(1);
        assertThat(Files.readAllBytes(directory.resolve(SnapshotFile.NAME + ".damaged-10")))
                .containsExactly(12);
    }

    @Test
    void shouldIgnoreWhatIsTooLongForeignOrNoFileAtAll() throws IOException {
        // given
        byte[] whole = written();
        Files.write(file(), Arrays.copyOf(whole, whole.length + 1));
        State tooLong = load();
        Files.writeString(file(), "name: something else entirely\n".repeat(100));
        State foreign = load();
        Files.createDirectory(file());

        // when
        State none = load();

        // then
        assertThat(List.of(tooLong, foreign, none)).containsOnly(State.EMPTY);
        assertThat(files()).hasSize(3);
    }

    @Test
    void shouldWriteOverATemporaryFileThatACrashLeft() throws IOException {
        // given
        Files.write(directory.resolve(SnapshotFile.NAME + ".tmp"), new byte[1 << 16]);
        DiskCopy copy = copy();
        applied(copy, 3);

        // when
        copy.close();

        // then
        assertThat(load().revision()).isEqualTo(3);
        assertThat(files()).containsExactly(SnapshotFile.NAME);
    }

    /** Proves that a full disk costs the copy only, is said, and is over when there is space again. */
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs /dev/full and symbolic links")
    void shouldReportAFullDiskAndGoOnWhenThereIsSpace() throws IOException {
        // given
        Path full = Path.of("/dev/full");
        assumeTrue(Files.exists(full));
        DiskCopy copy = copy();
        applied(copy, 3);
        runOne();
        Files.createSymbolicLink(directory.resolve(SnapshotFile.NAME + ".tmp"), full);
        applied(copy, 4);

        // when
        runOne();

        // then
        String noSpace = catchIOException(() -> Files.write(full, new byte[1])).getMessage();
        assertThat(copy.failure()).get().asString().contains(noSpace);
        assertThat(load().revision()).isEqualTo(3);

        // when there is space; the link went with the failed attempt
        applied(copy, 5);
        runOne();

        // then
        assertThat(copy.failure()).isEmpty();
        assertThat(load().revision()).isEqualTo(5);
    }

    /** One that is followed by commits of so many bytes each. */
    private DiskCopy following(long bytes) {
        DiskCopy copy = copy();
        log.bytes = bytes;
        copy.goOn(copy.load(state -> false), log);
        return copy;
    }

    private final class CountingLog implements CommitLog {

        private final List<String> steps = new ArrayList<>();
        private long bytes;

        @Override
        public long append(long copy, long upTo) {
            steps.add("append %d to %d of %d".formatted(upTo, copy, load().revision()));
            return copy < 0 ? NOT_THERE : bytes;
        }

        @Override
        public void onCopied(long revision) {
            steps.add("copied %d of %d".formatted(revision, load().revision()));
        }
    }

    private State load() {
        return copy().load(state -> false);
    }

    private byte[] written() throws IOException {
        DiskCopy copy = copy();
        applied(copy, 12);
        copy.close();
        return Files.readAllBytes(file());
    }

    private DiskCopy copy() {
        DelayedExecutor later = (task, delay) -> {
            tasks.add(task);
            delays.add(delay);
        };
        return DiskCopy.in(PeerId.of("n"), directory, later, INTERVAL, () -> nanos += nanosPerReading);
    }

    private void applied(DiskCopy copy, long revision) {
        copy.onApplied(history.stateAt(revision - 1), history.commit(revision), history.stateAt(revision));
    }

    private void runOne() {
        tasks.remove().run();
    }

    private void runAll() {
        while (!tasks.isEmpty()) {
            runOne();
        }
    }

    private Path file() {
        return directory.resolve(SnapshotFile.NAME);
    }

    private List<String> files() {
        try (var list = Files.list(directory)) {
            return list.map(path -> path.getFileName().toString()).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
