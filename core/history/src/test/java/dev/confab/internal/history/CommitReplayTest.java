package dev.confab.internal.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.fixtures.SeededTest;
import dev.confab.history.HistoryOptions;
import dev.confab.internal.replica.CommitLog;
import dev.confab.internal.replica.DiskCopy;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.State;
import dev.confab.testing.CommitHistory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A node's copy on disk together with the commits behind it, across restarts, also by a release that knows the copy only. */
@Tag("slow")
class CommitReplayTest {

    private static final String ORDERS = "prod/orders";
    private static final String COPY = "replica.snapshot";
    private static final HistoryOptions FEW = HistoryOptions.DEFAULT.commits(3).bytes(1 << 16);

    @TempDir
    Path temporary;

    private final CommitHistory cluster = CommitHistory.founded();
    private final Queue<Runnable> disk = new ArrayDeque<>();
    private final Set<Long> jumps = new HashSet<>();
    private final Clockwork historyDisk = new Clockwork();
    private Path home;
    private State own = State.EMPTY;
    private History history;
    private DiskCopy copy;

    @BeforeEach
    void makeDirectory() throws IOException {
        home = Files.createDirectory(temporary.resolve("node"));
    }

    static List<HistoryOptions> histories() {
        return List.of(HistoryOptions.DEFAULT, FEW, HistoryOptions.DEFAULT.off());
    }

    @Test
    void shouldRestartAtTheLastWriteWithoutAHistoryAndKeepFewCommits() throws IOException {
        HistoryOptions off = HistoryOptions.DEFAULT.off();
        Random random = new Random(86);
        start(off);
        for (int step = 0; step < 300; step++) {
            for (int i = random.nextInt(3); i >= 0; i--) {
                put("key-" + random.nextInt(5), step + "x".repeat(random.nextInt(5_000)));
            }
            if (random.nextInt(20) == 0) {
                jump();
            }
            runDisk();
            if (random.nextInt(10) == 0) {
                start(off);
                assertThat(own.head())
                        .as("step %d", step)
                        .isEqualTo(cluster.state().head());
            }
            assertThat(bytesOnDisk()).isLessThan(200_000);
        }
    }

    /** Also where the history itself needs no more than the last commits, or is off. */
    @ParameterizedTest
    @MethodSource("histories")
    void shouldWriteTheSizeOfASmallPutAndServeItAfterAKill(HistoryOptions options) throws IOException {
        // given a store of a megabyte
        start(options);
        for (int i = 0; i < 20; i++) {
            put("large-" + i, "x".repeat(50_000));
        }
        runDisk();
        put("key", "first");
        runDisk();
        long before = bytesOnDisk();
        Object file = keyOfCopy();

        // when
        for (int i = 0; i < 100; i++) {
            put("key", "value-" + i);
            runDisk();
        }

        // then
        assertThat(keyOfCopy()).isEqualTo(file);
        assertThat(bytesOnDisk() - before).isLessThan(100 * 1_000);
        start(options);
        assertThat(own.namespace(ORDERS).get("key"))
                .hasValueSatisfying(value -> assertThat(value.value()).isEqualTo("value-99"));
        assertThat(own.head()).isEqualTo(cluster.state().head());
    }

    /** The copy pauses for nine times as long as its last write took. */
    @Test
    void shouldTakeCommitsOffTheHeapWhileTheCopyPauses() throws IOException {
        // given
        start(HistoryOptions.DEFAULT);
        put("key", "copied");
        runDisk();
        Object file = keyOfCopy();

        // when 4 MB are committed, with the values that they replace
        for (int i = 0; i < 40; i++) {
            put("key", i + "x".repeat(50_000));
            historyDisk.pass(Duration.ofSeconds(1));
        }

        // then
        assertThat(bytesOnDisk()).isGreaterThan(3_900_000 - HistoryStore.UNFLUSHED_BYTES_MAX);
        assertThat(keyOfCopy()).isEqualTo(file);
        put("key", "x".repeat(10));
        historyDisk.pass(Duration.ofSeconds(1));
        runDisk();
        assertThat(keyOfCopy()).as("those commits outgrew the copy").isNotEqualTo(file);
    }

    @Test
    void shouldKeepWhatFollowsTheCopyHoweverMuchIsCommittedWhileItPauses() {
        // given
        start(HistoryOptions.DEFAULT.commits(3));
        put("key", "copied");
        runDisk();
        put("key", "appended");
        runDisk();

        // when
        for (int i = 0; i < 22; i++) {
            put("key", "x".repeat(1_000_000) + i);
            historyDisk.pass(Duration.ofSeconds(1));
        }
        start(HistoryOptions.DEFAULT.commits(3));

        // then
        assertThat(own.head()).isEqualTo(cluster.state().head());
    }

    /** An older release does not look for commits that were moved aside. */
    @Test
    void shouldLeaveTheFilesOfTheCopyInPlaceAfterASnapshotWhileTheCopyPauses() throws IOException {
        // given
        start(HistoryOptions.DEFAULT);
        put("key", "copied");
        runDisk();
        List<Path> before = files().toList();

        // when
        jump();
        put("key", "x".repeat(1_000_000));
        put("key", "y".repeat(1_000_000));
        historyDisk.pass(Duration.ofSeconds(1));

        // then
        assertThat(files()).containsExactlyInAnyOrderElementsOf(before);
    }

    /** Each waiting commit holds on to a state. */
    @Test
    void shouldWriteAWholeCopyWithoutAHistoryRatherThanHoldManyChanges() throws IOException {
        // given a store that is larger than the commits
        start(HistoryOptions.DEFAULT.off());
        put("large", "x".repeat(1_000_000));
        runDisk();
        Object file = keyOfCopy();

        // when
        Operation[] puts = new Operation[1_000];
        for (int round = 0; round < 12; round++) {
            String value = "" + round;
            Arrays.setAll(puts, i -> new Operation.Put(ORDERS, "k" + i, value));
            cluster.update(puts);
            catchUp();
        }
        runDisk();

        // then
        assertThat(keyOfCopy()).isNotEqualTo(file);
        start(HistoryOptions.DEFAULT.off());
        assertThat(own.head()).isEqualTo(cluster.state().head());
    }

    @ParameterizedTest
    @MethodSource("histories")
    void shouldRestartAtTheCopyOrLaterWhenCommitsWereWrittenAheadOfIt(HistoryOptions options) {
        Random random = new Random(59);
        start(options);
        for (int step = 0; step < 40; step++) {
            for (int i = random.nextInt(4); i >= 0; i--) { // small enough to be appended to the copy
                put("key", step + "-" + i);
                runDisk();
            }
            long written = own.revision();
            if (random.nextBoolean()) {
                jump();
            }
            for (int i = random.nextInt(3); i > 0; i--) {
                put("large", step + "x".repeat(600_000) + i);
                historyDisk.pass(Duration.ofSeconds(1));
            }
            if (random.nextBoolean()) {
                start(options);
                assertThat(own.revision()).as("step %d", step).isGreaterThanOrEqualTo(written);
                assertThat(own.head()).isEqualTo(cluster.stateAt(own.revision()).head());
            }
        }
    }

    /** After a snapshot the history begins anew, and there is no copy yet to which it leads. */
    @Test
    void shouldKeepWhatFollowsTheCopyUntilThereIsAnother() throws IOException {
        // given
        start(HistoryOptions.DEFAULT);
        put("key", "copied");
        runDisk();
        put("key", "appended");
        runDisk();
        State before = own;

        // when
        Path inTheWay = Files.createDirectories(home.resolve(COPY + ".tmp").resolve("in the way"));
        jump();
        put("key", "after the snapshot");
        disk.remove().run();
        start(HistoryOptions.DEFAULT);

        // then
        assertThat(own.head()).isEqualTo(before.head());
        Files.delete(inTheWay);
        Files.delete(inTheWay.getParent());
        catchUp();
        runDisk();
        start(HistoryOptions.DEFAULT);
        assertThat(own.head()).isEqualTo(cluster.state().head());
    }

    @Test
    void shouldNotFillTheDiskWithWhatFollowsACopyThatCannotBeWrittenAnew() throws IOException {
        // given
        start(HistoryOptions.DEFAULT.commits(3));
        put("key", "copied");
        runDisk();
        Files.createDirectories(home.resolve(COPY + ".tmp").resolve("in the way"));

        // when
        for (int i = 0; i < 22; i++) {
            put("key", "x".repeat(1_000_000) + i); // and as much for what it replaced
            disk.remove().run();
        }

        // then
        assertThat(bytesOnDisk()).isLessThan(2 * CommitLog.BYTES_MAX);
    }

    @SeededTest(6)
    void shouldStartWhereItWasOnDiskWhateverCameBefore(long seed) throws IOException {
        Random random = new Random(seed);
        HistoryOptions options = seed % 2 == 0 ? FEW : HistoryOptions.DEFAULT;
        start(options);
        put("key", "first");
        long onDisk = 0;
        for (int step = 0; step < 600; step++) {
            // when
            int what = random.nextInt(40);
            if (what == 0) {
                jump();
            } else if (what == 1) {
                start(options); // after a kill
                assertThat(own.revision()).as("seed %d, step %d", seed, step).isGreaterThanOrEqualTo(onDisk);
                catchUp();
            } else if (what == 2) {
                copy.close();
                history.close();
                onDisk = own.revision();
                assertThat(wholeCopy().head()).isEqualTo(own.head());
                start(options);
            } else if (what < 15) {
                runDisk();
                onDisk = own.revision();
            } else {
                put("key-" + random.nextInt(5), "x".repeat(random.nextInt(4_000)));
            }

            // then
            assertThat(own.head()).isEqualTo(cluster.stateAt(own.revision()).head());
            if (what == 3) {
                requireThatAnOlderReleaseGoesOn(seed, step);
            }
        }
    }

    /** It starts from the copy, cuts off the commits behind it, and keeps those before. */
    private void requireThatAnOlderReleaseGoesOn(long seed, int step) throws IOException {
        Path moved = Files.createDirectory(temporary.resolve("older-" + step));
        for (Path file : files().toList()) {
            if (file.getParent().endsWith("history")) {
                Files.copy(file, moved.resolve(file.getFileName()));
            }
        }
        State whole = wholeCopy();
        long[] read = {0, 0};
        boolean isThere = new HistorySegments(Shop.NODE, moved, FEW.bytesMax())
                .load(whole.head(), new HistorySegments.Reader() {
                    @Override
                    public void begin(long base, long baseMillis, boolean wantsEarlier) {
                        read[0] = base;
                    }

                    @Override
                    public void record(CommitRecord commitRecord, RecordLocation body) {
                        read[1] = commitRecord.commit().revision();
                    }
                });
        // Nothing was before it, even if the history in memory has moved on since.
        boolean isBegunThere = history.oldestReadable(ORDERS) == whole.revision() || jumps.contains(whole.revision());
        assertThat(isThere || isBegunThere)
                .as("seed %d, step %d: %s", seed, step, whole.head())
                .isTrue();
        assertThat(read[1]).isEqualTo(isThere ? whole.revision() : 0);
    }

    private State wholeCopy() {
        return DiskCopy.in(Shop.NODE, home, (task, delay) -> {}, Duration.ZERO, () -> 0)
                .load(state -> false);
    }

    private void start(HistoryOptions options) {
        disk.clear();
        historyDisk.forget();
        copy = DiskCopy.in(Shop.NODE, home, (task, delay) -> disk.add(task), Duration.ZERO, () -> 0);
        State whole = copy.load(state -> false);
        Path commits = home.resolve("history");
        own = History.follow(whole, commits, Shop.NODE);
        history = History.in(commits, Shop.NODE, options, own, historyDisk);
        copy.goOn(own, history.following(whole));
    }

    private void put(String key, String value) {
        cluster.update(new Operation.Put(ORDERS, key, value));
        catchUp();
    }

    private void catchUp() {
        while (own.revision() < cluster.state().revision()) {
            State before = own;
            own = cluster.stateAt(before.revision() + 1);
            history.onApplied(before, cluster.commit(own.revision()), own);
            copy.onApplied(before, cluster.commit(own.revision()), own);
        }
    }

    private void jump() {
        cluster.update(new Operation.Put(ORDERS, "away", "1"));
        cluster.update(new Operation.Put(ORDERS, "away", "2"));
        State before = own;
        own = cluster.state();
        jumps.add(own.revision());
        history.onJumped(before, own);
        copy.onJumped(before, own);
    }

    private void runDisk() {
        while (!disk.isEmpty()) {
            disk.remove().run();
        }
    }

    /** Changes whenever the file is replaced. Windows has no file keys, so the content stands in. */
    private Object keyOfCopy() throws IOException {
        Path file = home.resolve(COPY);
        Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        return key != null ? key : Arrays.hashCode(Files.readAllBytes(file));
    }

    private long bytesOnDisk() throws IOException {
        return files().mapToLong(CommitReplayTest::size).sum();
    }

    private static long size(Path file) {
        try {
            return Files.size(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Stream<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(home)) {
            return all.filter(Files::isRegularFile).toList().stream();
        }
    }
}
