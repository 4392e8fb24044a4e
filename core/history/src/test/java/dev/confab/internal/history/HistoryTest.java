package dev.confab.internal.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.history.AuditEntry;
import dev.confab.history.AuditPage;
import dev.confab.history.HistoryGoneException;
import dev.confab.history.HistoryOptions;
import dev.confab.history.HistoryPage;
import dev.confab.history.HistoryRange;
import dev.confab.history.PastCommit;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.testing.Measured;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryTest {

    private static final String ORDERS = "prod/orders";
    private static final HistoryRange ALL = HistoryRange.last(1_000);

    private static final int NAMESPACES = 30;

    @TempDir
    Path directory;

    @Test
    void shouldSayWhoChangedWhatWhenAndWhy() {
        // given
        Shop shop = inMemory(HistoryOptions.DEFAULT);
        shop.put(ORDERS, "timeout", "300ms");
        long revision = shop.put(ORDERS, "timeout", "500ms");
        shop.put(ORDERS, "other", "1");

        // when
        List<PastCommit> commits = shop.history().page(ORDERS, "timeout", ALL).commits();

        // then
        assertThat(commits).hasSize(2);
        PastCommit newest = commits.get(0);
        assertThat(newest.revision()).isEqualTo(revision);
        assertThat(newest.author()).isEqualTo("ann");
        assertThat(newest.reason()).isEqualTo("test");
        assertThat(newest.time()).isEqualTo(shop.commit(revision).time());
        assertThat(newest.changes()).singleElement().satisfies(step -> {
            assertThat(step.version()).isEqualTo(2);
            assertThat(step.oldValue()).contains("300ms");
            assertThat(step.newValue()).contains("500ms");
        });
    }

    @Test
    void shouldSkipTheRollbacksOfOtherNamespacesInTheAudit() {
        Shop shop = inMemory(HistoryOptions.DEFAULT);
        long put = shop.put(ORDERS, "k", "1");
        Operation other = new Operation.Put(SystemNamespaces.ROLLBACKS, "other", new RollbackNote(1, 0).text());
        Operation own = new Operation.Put(SystemNamespaces.ROLLBACKS, ORDERS, new RollbackNote(put, 0).text());
        shop.update(new Operation.Put("other", "k", "1"), other);
        long onlyNamed = shop.update(new Operation.Put("other", "k", "2"), other, own);

        AuditPage page = shop.history().audit(ALL, ORDERS::equals);

        assertThat(page.entries()).map(AuditEntry::revision).containsExactly(onlyNamed, put);
    }

    @Test
    void shouldDecodeACommitOfSeveralNamespacesOnceForAllOfThem() {
        Shop shop = onDisk();
        long first = shop.update(new Operation.Put(ORDERS, "k", "1"), new Operation.Put("other", "k", "2"));
        long second = shop.put(ORDERS, "k", "3");
        shop.put(ORDERS, "k", "too late");
        Map<String, List<PastCommit>> read = Map.of(ORDERS, new ArrayList<>(), "other", new ArrayList<>());

        shop.history().walk(read.keySet(), second, name -> read.get(name)::add);

        assertThat(read.get(ORDERS)).map(PastCommit::revision).containsExactly(second, first);
        assertThat(read.get("other").get(0).time())
                .isSameAs(read.get(ORDERS).get(1).time());
        assertThat(read.get("other"))
                .isEqualTo(shop.history().page("other", null, ALL).commits());
    }

    @Test
    void shouldGoOnFromPageToPage() {
        // given
        Shop shop = inMemory(HistoryOptions.DEFAULT);
        for (int i = 0; i < 25; i++) {
            shop.put(ORDERS, "key", "value-" + i);
        }

        // when
        List<Long> read = new ArrayList<>();
        HistoryPage page = shop.history().page(ORDERS, null, HistoryRange.last(10));
        page.commits().forEach(commit -> read.add(commit.revision()));
        int pages = 1;
        while (page.next().isPresent()) {
            page = shop.history().page(ORDERS, null, page.next().orElseThrow());
            page.commits().forEach(commit -> read.add(commit.revision()));
            pages++;
        }

        // then
        assertThat(pages).isEqualTo(3);
        assertThat(read).hasSize(25).doesNotHaveDuplicates().isSortedAccordingTo((a, b) -> Long.compare(b, a));
    }

    @Test
    void shouldReadAsItWasAtAMoment() {
        // given
        Shop shop = inMemory(HistoryOptions.DEFAULT);
        long first = shop.put(ORDERS, "key", "one");
        long second = shop.put(ORDERS, "key", "two");
        Instant at = shop.commit(second).time();

        // when, then
        assertThat(shop.history().at(ORDERS, at).get("key")).contains("two");
        assertThat(shop.history().at(ORDERS, at.minusMillis(1)).get("key")).contains("one");
        assertThat(shop.history().at(ORDERS, at.minusMillis(1)).revision()).isEqualTo(first);
        assertThat(shop.history().at(Instant.now().plusSeconds(1)).map(ORDERS).get("key"))
                .contains("two");
    }

    @Test
    void shouldNameTheOldestRevisionWhereItDoesNotReachBackSoFar() {
        // given
        Shop shop = inMemory(HistoryOptions.DEFAULT.commits(10));
        for (int i = 0; i < 30; i++) {
            shop.put(ORDERS, "key", "value-" + i);
        }
        shop.put("prod/quiet", "key", "value");
        long oldest = shop.history().oldestReadable(ORDERS);

        // when, then by itself it keeps the double
        assertThat(shop.revision() - 1 - oldest).isEqualTo(20);
        assertThatThrownBy(() -> shop.history().at(ORDERS, oldest - 1))
                .isInstanceOfSatisfying(
                        HistoryGoneException.class,
                        gone -> assertThat(gone.oldestReadable()).isEqualTo(oldest))
                .hasMessageContaining(ORDERS)
                .hasMessageContaining("back to revision " + oldest);
        assertThat(shop.history().at(ORDERS, oldest).toMap()).isEqualTo(shop.mapAt(ORDERS, oldest));
        assertThatThrownBy(
                        () -> shop.history().at(ORDERS, shop.stateAt(1).time().minusMillis(1)))
                .isInstanceOf(HistoryGoneException.class);
    }

    @Test
    void shouldRefuseWhatIsYetToCome() {
        Shop shop = inMemory(HistoryOptions.DEFAULT);

        assertThatThrownBy(() -> shop.history().at(ORDERS, shop.revision() + 1))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("at most " + shop.revision());
    }

    @Test
    void shouldKeepACommitOfANamespaceThatIsQuietWhileAnotherIsBusy() {
        // given
        Shop shop = inMemory(HistoryOptions.DEFAULT.commits(10));
        long first = shop.put("prod/quiet", "key", "one");
        long second = shop.put("prod/quiet", "key", "two");

        // when
        for (int i = 0; i < 100; i++) {
            shop.put(ORDERS, "key", "value-" + i);
        }

        // then
        assertThat(shop.history().at("prod/quiet", first).get("key")).contains("one");
        assertThat(shop.history().page("prod/quiet", null, ALL).commits())
                .extracting(PastCommit::revision)
                .containsExactly(second, first);
    }

    @Test
    void shouldDropWhatIsTooOldByTheLog() {
        // given a log in which each commit is a second later
        Shop shop = inMemory(HistoryOptions.DEFAULT.age(Duration.ofSeconds(20)));

        // when
        for (int i = 0; i < 100; i++) {
            shop.put(ORDERS, "key", "value-" + i);
        }

        // then by itself it keeps the double
        assertThat(shop.history().page(ORDERS, null, ALL).commits()).hasSize(41);
    }

    @Test
    void shouldDropTheOldestWhereTheWholeIsTooLarge() {
        // given
        Shop shop = inMemory(HistoryOptions.DEFAULT.bytes(1 << 16));
        String large = "x".repeat(5_000);

        // when
        for (int i = 0; i < 100; i++) {
            shop.put(ORDERS, "key", large + i);
        }

        // then by itself it keeps the double; each counts its new value and the old one
        assertThat(shop.history().page(ORDERS, null, ALL).commits()).hasSize(12);
    }

    @Test
    void shouldKeepWhatItHadBeforeASnapshot() {
        // given
        Shop shop = onDisk();
        long before = shop.put(ORDERS, "key", "one");
        shop.history().flush();

        // when
        shop.jump(new Operation.Put(ORDERS, "key", "two"));
        long jumped = shop.revision();
        shop.put(ORDERS, "key", "three");
        shop.history().flush();
        shop.reopen(shop.revision());

        // then
        assertThat(shop.history().oldestReadable(ORDERS)).isEqualTo(jumped);
        assertThat(shop.history().at(ORDERS, jumped).get("key")).contains("two");
        assertThat(shop.history().at(ORDERS, before).get("key")).contains("one");
        assertThatThrownBy(() -> shop.history().at(ORDERS, before + 1)).isInstanceOf(HistoryGoneException.class);
    }

    @Test
    void shouldGoOnAfterARestart() {
        // given
        Shop shop = onDisk();
        long first = shop.put(ORDERS, "key", "one");
        shop.put(ORDERS, "key", "two");
        shop.history().close();

        // when
        shop.reopen(shop.revision());
        shop.put(ORDERS, "key", "three");

        // then
        assertThat(shop.history().at(ORDERS, first).get("key")).contains("one");
        assertThat(shop.history().page(ORDERS, "key", ALL).commits()).hasSize(3);
    }

    @Test
    void shouldBeginAnewWhereTheCopyIsNotOfItsHistory() {
        // given
        Shop shop = onDisk();
        shop.put(ORDERS, "key", "one");
        shop.history().flush();

        Shop stranger = new Shop(null, HistoryOptions.DEFAULT);
        stranger.put(ORDERS, "key", "another"); // the same revision, another chain

        // when
        History history =
                History.in(directory, Shop.NODE, HistoryOptions.DEFAULT, stranger.stateAt(2), (task, delay) -> {});

        // then

        assertThat(history.oldestReadable(ORDERS)).isEqualTo(2);
    }

    @Test
    void shouldForgetWhatItHasBeyondTheCopyWhereAnotherCommitFollowsThere() {
        // given two histories that part after the second commit
        Shop shop = onDisk();
        shop.put(ORDERS, "key", "one");
        shop.put(ORDERS, "key", "two");
        shop.history().flush();
        Shop other = inMemory(HistoryOptions.DEFAULT);
        long common = other.put(ORDERS, "key", "one");
        long parted = other.put(ORDERS, "key", "other");

        // when
        History history = open(other.stateAt(common));
        history.onApplied(other.stateAt(common), other.commit(parted), other.stateAt(parted));
        history.flush();

        // then
        History reopened = open(other.stateAt(parted));
        assertThat(reopened.at(ORDERS, common).get("key")).contains("one");
        assertThat(reopened.page(ORDERS, null, HistoryRange.last(1))
                        .commits()
                        .get(0)
                        .changes()
                        .get(0)
                        .newValue())
                .contains("other");
    }

    @Test
    void shouldForgetItsFilesAfterASnapshotThatEndsWhereTheyEnd() {
        // given
        Shop shop = onDisk();
        shop.put(ORDERS, "key", "one");
        shop.history().flush();
        Shop other = inMemory(HistoryOptions.DEFAULT);
        long jumped = other.put(ORDERS, "key", "another");
        long later = other.put(ORDERS, "key", "later");

        // when
        shop.history().onJumped(shop.stateAt(jumped), other.stateAt(jumped));
        shop.history().onApplied(other.stateAt(jumped), other.commit(later), other.stateAt(later));
        shop.history().flush();

        // then
        History reopened = open(other.stateAt(later));
        assertThat(reopened.oldestReadable(ORDERS)).isEqualTo(jumped);
        assertThat(reopened.at(ORDERS, jumped).get("key")).contains("another");
    }

    @Test
    void shouldKeepWhatIsBehindAFileThatIsMissing() throws IOException {
        // given
        HistoryOptions small = HistoryOptions.DEFAULT.bytes(1 << 17);
        Shop shop = new Shop(directory, small);
        for (int i = 0; i < 80; i++) {
            shop.put(ORDERS, "key", "x".repeat(200) + i);
            shop.history().flush();
        }
        assertThat(files()).hasSizeGreaterThan(3);

        // when
        Files.delete(files().get(1));
        shop.reopen(shop.revision());

        // then
        long oldest = shop.history().oldestReadable(ORDERS);
        assertThat(oldest).isBetween(10L, shop.revision() - 10);
        assertThat(shop.history().at(ORDERS, oldest).toMap()).isEqualTo(shop.mapAt(ORDERS, oldest));
    }

    @Test
    void shouldKeepNothingWhereItIsOff() throws IOException {
        // given
        Shop shop = new Shop(directory, HistoryOptions.DEFAULT.off());

        // when
        shop.put(ORDERS, "key", "one");
        shop.history().flush();

        // then
        assertThat(directory).isEmptyDirectory();
        assertThatThrownBy(() -> shop.history().at(ORDERS, 1))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("off()");
    }

    @Test
    void shouldGoOnInMemoryWhileTheDiskFailsAndWriteLater() throws IOException {
        // given a file where the directory should be
        Path taken = Files.createFile(directory.resolve("taken"));
        Shop shop = new Shop(taken.resolve("history"), HistoryOptions.DEFAULT);
        long first = shop.put(ORDERS, "key", "one");
        shop.put(ORDERS, "key", "two");

        // when
        shop.history().flush();

        // then
        assertThat(shop.history().at(ORDERS, first).get("key")).contains("one");

        // when it works again
        Files.delete(taken);
        shop.history().flush();
        shop.reopen(shop.revision());

        // then
        assertThat(shop.history().at(ORDERS, first).get("key")).contains("one");
    }

    @Test
    void shouldSayThatARecordWasDamagedWhileItRan() throws IOException {
        // given
        Shop shop = onDisk();
        shop.put(ORDERS, "key", "one");
        shop.put(ORDERS, "key", "two");
        shop.history().flush();
        Path file = files().get(0);
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 3] ^= 1;
        Files.write(file, bytes);

        // when, then
        assertThatThrownBy(() -> shop.history().page(ORDERS, null, ALL))
                .hasMessageContaining(ORDERS)
                .rootCause()
                .hasMessageContaining("damaged record");
    }

    @Test
    void shouldTakeInVeryManyStepsThoughNobodyReads() {
        // given a disk's thread that comes no more
        Shop shop = onDisk();
        shop.put(ORDERS, "key", "first");
        shop.history().oldestReadable(ORDERS);

        // when
        for (int i = 0; i <= History.WAITING_MAX + 5; i++) {
            shop.put(ORDERS, "key", "value");
        }

        // then
        assertThat(shop.history().waiting()).isLessThan(10);
        assertThat(shop.history().oldestReadable(ORDERS)).isLessThan(shop.revision());
    }

    /** Proves that a disk that hangs before the history is read costs the history, and neither the node loop nor memory. */
    @Test
    void shouldBeginAnewWhereVeryManyStepsWaitForTheDisk() {
        Shop shop = onDisk();

        for (int i = 0; i <= History.WAITING_MAX; i++) {
            shop.put(ORDERS, "key", "value");
        }

        assertThat(shop.history().waiting()).isLessThan(10);
        assertThat(shop.history().oldestReadable(ORDERS)).isGreaterThan(History.WAITING_MAX - 10);
    }

    /** As a rollback of many namespaces looks at all of them. */
    @Test
    void shouldReadACommitOnceForAllNamespacesThatItChanged() {
        // given
        Shop shop = inMemory(HistoryOptions.DEFAULT);
        long before = importOfMany(shop, "old");
        importOfMany(shop, "new");
        Map<String, Long> one = Map.of("prod/app-0", before);
        Map<String, Long> all = IntStream.range(0, NAMESPACES)
                .boxed()
                .collect(Collectors.toMap(number -> "prod/app-" + number, number -> before));
        assertThat(shop.history().at(all).get("prod/app-7").toMap()).isEqualTo(shop.mapAt("prod/app-7", before));

        // when
        long bytesOfOne = Measured.allocatedBytes(() -> shop.history().at(one));
        long bytesOfAll = Measured.allocatedBytes(() -> shop.history().at(all));
        long bytesOfStore =
                Measured.allocatedBytes(() -> shop.history().at(before).namespaces());

        // then
        assertThat(bytesOfAll).isLessThan(5 * bytesOfOne);
        assertThat(bytesOfStore).isLessThan(5 * bytesOfOne);
    }

    private static long importOfMany(Shop shop, String value) {
        return shop.update(IntStream.range(0, NAMESPACES * 30)
                .mapToObj(i -> new Operation.Put("prod/app-" + i % NAMESPACES, "key-" + i, value))
                .toArray(Operation[]::new));
    }

    private Shop inMemory(HistoryOptions options) {
        return new Shop(null, options);
    }

    private Shop onDisk() {
        return new Shop(directory, HistoryOptions.DEFAULT);
    }

    private History open(State initial) {
        return History.in(directory, Shop.NODE, HistoryOptions.DEFAULT, initial, (task, delay) -> {});
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.sorted().toList();
        }
    }
}
