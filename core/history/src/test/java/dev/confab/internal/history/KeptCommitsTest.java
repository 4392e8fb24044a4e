package dev.confab.internal.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.fixtures.SeededTest;
import dev.confab.gossip.wire.Epoch;
import dev.confab.history.AuditEntry;
import dev.confab.history.HistoryGoneException;
import dev.confab.history.HistoryOptions;
import dev.confab.history.HistoryRange;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A commit that is within the bounds, and on any node's disk, is never given up because of a snapshot. */
@Tag("slow")
final class KeptCommitsTest {

    private static final String ORDERS = "prod/orders";
    private static final Duration SOON = Duration.ofSeconds(5);
    private static final Duration LONG = Duration.ofHours(1);
    private static final HistoryRange ALL = HistoryRange.last(1_000);

    @TempDir
    Path directory;

    private final Shop shop = new Shop(null, HistoryOptions.DEFAULT);
    private final Clockwork disk = new Clockwork();
    private final Neighbours peers = new Neighbours();

    @SeededTest(12)
    void shouldGiveUpNoCommitThroughSnapshotsAndKills(long seed) {
        Random random = new Random(seed);
        for (int i = 0; i < 80; i++) {
            String key = "key" + random.nextInt(12);
            boolean isRemoval = random.nextInt(4) == 0
                    && shop.mapAt(ORDERS, shop.revision()).containsKey(key);
            var unused = isRemoval ? shop.remove(ORDERS, key) : shop.put(ORDERS, key, "value " + i);
        }
        List<Latecomer> nodes = new ArrayList<>();
        List<Set<Long>> stored = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            Latecomer node = node("node" + i);
            nodes.add(node);
            stored.add(new HashSet<>());
            peers.with("node" + i, question -> node.history().answer(question));
        }
        while (nodes.stream().anyMatch(node -> node.revision() < shop.revision())) {
            int i = random.nextInt(nodes.size());
            Latecomer node = nodes.get(i);
            long target = Math.min(shop.revision(), node.revision() + 1 + random.nextInt(8));
            if (random.nextInt(3) == 0 && target > node.revision()) {
                node.jumpTo(target);
            } else {
                LongStream.rangeClosed(Math.max(2, node.revision() + 1), target).forEach(stored.get(i)::add);
                node.follow(target).history().flush();
            }
            disk.pass(Duration.ofMillis(random.nextInt(300)));
            if (random.nextInt(4) == 0) {
                disk.forget();
                nodes.forEach(each ->
                        each.restart(Math.max(0, each.revision() - ((long) random.nextInt(2) * random.nextInt(5)))));
            }
        }
        nodes.forEach(node -> node.history().flush());
        disk.pass(LONG);

        for (int i = 0; i < nodes.size(); i++) {
            Latecomer node = nodes.get(i);
            assertThat(node.commits(ORDERS))
                    .as("seed %d", seed)
                    .containsAll(stored.get(i))
                    .doesNotHaveDuplicates();
            assertEachRevisionIsRightOrRefused(node);
        }
    }

    @SeededTest(12)
    void shouldReadRightOrRefuseWithinSmallBounds(long seed) {
        Random random = new Random(seed);
        for (int i = 0; i < 80; i++) {
            String namespace = random.nextInt(3) == 0 ? "prod/billing" : ORDERS;
            String key = "key" + random.nextInt(4);
            if (random.nextInt(12) == 0) {
                String compacted = random.nextInt(3) == 0 ? SystemNamespaces.ALL_NAMESPACES : ORDERS;
                shop.put(SystemNamespaces.COMPACTIONS, compacted, Long.toString(shop.revision() / 2));
            } else if (random.nextInt(4) == 0
                    && shop.mapAt(namespace, shop.revision()).containsKey(key)) {
                shop.remove(namespace, key);
            } else {
                shop.put(namespace, key, i + "x".repeat(random.nextInt(2_000)));
            }
        }
        HistoryOptions small =
                HistoryOptions.DEFAULT.commits(3 + random.nextInt(30)).bytes(64 << 10);
        List<Latecomer> nodes = IntStream.range(0, 2)
                .mapToObj(i -> new Latecomer(shop, directory.resolve("node" + i), small, disk, peers))
                .toList();
        nodes.forEach(node -> peers.with(
                "node" + nodes.indexOf(node), question -> node.history().answer(question)));
        while (nodes.stream().anyMatch(node -> node.revision() < shop.revision())) {
            Latecomer node = nodes.get(random.nextInt(nodes.size()));
            long target = Math.min(shop.revision(), node.revision() + 1 + random.nextInt(8));
            boolean isSnapshot = random.nextInt(3) == 0 && target > node.revision();
            (isSnapshot ? node.jumpTo(target) : node.follow(target)).history().flush();
            disk.pass(random.nextInt(8) == 0 ? LONG : Duration.ofMillis(random.nextInt(300)));
            if (isSnapshot || target == shop.revision()) {
                assertEachRevisionIsRightOrRefused(node);
            }
            node.history().audit(ALL);
            if (random.nextInt(4) == 0) {
                disk.forget();
                nodes.forEach(each -> each.restart(Math.max(0, each.revision() - random.nextInt(3))));
            }
        }
    }

    @Test
    void shouldReadAcrossAHoleThatNobodyCanFill() {
        fill(30);
        peers.with("empty", BackfillBatch.NONE);
        Latecomer late = withHole(10, 20);
        disk.pass(SOON);

        HistoryRange hole = HistoryRange.last(1).after(10).upTo(20);
        assertThat(late.history().page(ORDERS, "key1", ALL).holes()).containsExactly(hole);
        assertThat(late.history().page(ORDERS, null, HistoryRange.last(3)).holes())
                .isEmpty();
        assertThat(late.history().audit(ALL).entries())
                .map(AuditEntry::revision)
                .contains(2L, 10L, 21L)
                .doesNotContain(11L, 20L);
        assertThat(late.history().problem(Instant.now())).get().asString().contains("revisions 11 to 20");
        assertThat(late.history().at(ORDERS, 7).toMap()).isEqualTo(shop.mapAt(ORDERS, 7));
        assertThat(late.history().revisionAt(ORDERS, shop.commit(7).time()))
                .isEqualTo(shop.history().revisionAt(ORDERS, shop.commit(7).time()));
        assertThatThrownBy(() -> late.history().at(ORDERS, 15))
                .isInstanceOf(HistoryGoneException.class)
                .hasMessageContaining("lacks revisions 11 to 20");

        disk.pass(LONG);
        late.restart();
        assertThat(late.commits(ORDERS)).hasSize(19);
    }

    @Test
    void shouldWorkOutAPastWhoseKeysTheHoleHasLeftAlone() {
        shop.put(ORDERS, "old", "1");
        shop.put("prod/billing", "old", "1");
        shop.put("prod/search", "old", "1");
        long begin = shop.revision();
        fill(10);
        shop.put(ORDERS, "new", "1");
        shop.put("prod/billing", "old", "2");
        shop.remove("prod/search", "old");
        fill(30);
        Latecomer late = node("late").jumpTo(begin).follow(10);
        late.history().flush();
        late.jumpTo(20).follow(30).history().flush();

        assertThat(late.history().at(ORDERS, 7).toMap()).isEqualTo(shop.mapAt(ORDERS, 7));
        assertThatThrownBy(() -> late.history().at("prod/billing", 7)).isInstanceOf(HistoryGoneException.class);
        assertThatThrownBy(() -> late.history().at("prod/search", 7)).isInstanceOf(HistoryGoneException.class);
    }

    @Test
    void shouldFetchOnlyTheHoleFromAPeerThatHasJustTakenASnapshotItself() throws IOException {
        fill(200);
        Latecomer helper = node("helper").jumpTo(170).follow(195);
        helper.history().flush();
        helper.jumpTo(200).history().flush();
        helper.restart();
        Latecomer late = new Latecomer(
                shop,
                directory.resolve("late"),
                HistoryOptions.DEFAULT,
                disk,
                new Neighbours().with("helper", helper.history()));
        late.follow(187).history().flush();

        late.jumpTo(190).history().flush();
        disk.pass(SOON);

        assertThat(late.history().oldestReadable(ORDERS)).isEqualTo(1);
        assertThat(late.commits(ORDERS)).hasSize(189);
        assertThat(late.history().problem(Instant.now())).isEmpty();
        assertThat(HistorySegments.paths(directory.resolve("late/kept"), SegmentFile.SUFFIX))
                .isEmpty();
    }

    @Test
    void shouldDropWhatARecoveryHasAbandoned() throws IOException {
        Shop abandoned = new Shop(new Epoch(0, 7));
        IntStream.range(0, 9).forEach(i -> abandoned.put(ORDERS, "lost", "value " + i));
        new Latecomer(abandoned, directory.resolve("late"), HistoryOptions.DEFAULT, disk, peers)
                .follow(10)
                .history()
                .close();
        fill(30);
        peers.with("empty", BackfillBatch.NONE);
        Latecomer late = node("late");
        late.restart(20);

        assertThat(late.commits(ORDERS)).isEmpty();
        disk.pass(LONG);
        assertThat(HistorySegments.paths(directory.resolve("late/kept"), SegmentFile.SUFFIX))
                .isEmpty();
    }

    @Test
    void shouldKeepItsFilesAfterAStartFromAnOlderCopy() {
        fill(30);
        peers.with("shop", shop.history());
        Latecomer late = node("late").follow(20);
        late.history().flush();

        late.restart(15);
        disk.pass(SOON);
        late.follow(30).history().flush();

        assertThat(late.commits(ORDERS)).hasSize(29);
        late.restart();
        assertThat(late.commits(ORDERS)).hasSize(29);
    }

    @Test
    void shouldRefuseAnOrderThatAHoleHides() {
        String order = SystemNamespaces.order(ORDERS);
        shop.put(order, "0", "first");
        fill(12);
        shop.put(order, "0", "second");
        fill(30);
        Latecomer late = node("late").jumpTo(2).follow(10);
        late.history().flush();
        late.jumpTo(20).follow(30).history().flush();

        assertThat(late.history().at(ORDERS, 7).toMap()).isEqualTo(shop.mapAt(ORDERS, 7));
        State withOrders = State.EMPTY.showing(shop.stateAt(30), Map.of()); // the shop's rules are too old for them
        assertThatThrownBy(() -> late.history().orderAt(withOrders, ORDERS, 7))
                .isInstanceOf(HistoryGoneException.class);
    }

    @Test
    void shouldKeepNothingOfTheHistoryThatARestoreReplaces() throws IOException {
        fill(10);
        Backup backup = shop.history().backup();
        fill(30);
        withHole(15, 20).history().close();

        backup.writeHistory(directory.resolve("late"), Shop.NODE, HistoryOptions.DEFAULT);

        assertThat(HistorySegments.paths(directory.resolve("late/kept"), SegmentFile.SUFFIX))
                .isEmpty();
    }

    private void assertEachRevisionIsRightOrRefused(Latecomer node) {
        for (long revision = 1; revision <= node.revision(); revision++) {
            try {
                assertThat(node.history().at(ORDERS, revision).toMap())
                        .as("revision %d", revision)
                        .isEqualTo(shop.mapAt(ORDERS, revision));
            } catch (HistoryGoneException e) {
                assertThat(revision).isLessThan(node.history().oldestReadable(ORDERS));
            }
        }
    }

    private Latecomer withHole(long after, long upTo) {
        Latecomer late = node("late").follow(after);
        late.history().flush();
        late.jumpTo(upTo).follow(shop.revision()).history().flush();
        return late;
    }

    private Latecomer node(String name) {
        return new Latecomer(shop, directory.resolve(name), HistoryOptions.DEFAULT, disk, peers);
    }

    private void fill(long revision) {
        while (shop.revision() < revision) {
            shop.put(ORDERS, "key" + shop.revision() % 3, "value " + shop.revision());
        }
    }
}
