package dev.confab.internal.client;

import static dev.confab.internal.client.HistoryReader.MARK;
import static dev.confab.internal.client.HistoryReader.PROD;
import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.fixtures.SeededTest;
import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.internal.client.HistoryReader.Copy;
import dev.confab.internal.client.HistoryReader.Position;
import dev.confab.model.IndeterminateWriteException;
import dev.confab.model.NoQuorumException;
import dev.confab.model.StaleViewException;
import dev.confab.model.Token;
import dev.confab.rollout.Adoption;
import dev.confab.watch.Subscription;
import dev.confab.watch.Watch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random writes, backups, restores, recoveries, foundings and outages on two sites, so also twice in a row and beside a living old cluster.
 * After each step every reader has the values of the history that it should be in, or reports a problem, and no wait has passed wrongly. At
 * the end a wrong clock numbers a restore. A failure prints its steps.
 */
@Tag("cluster")
@Tag("slow")
final class HistoriesModelTest {

    private static final int STEPS = 7;

    /** A client may pause for 10 s several times in a row. */
    private static final Duration SETTLE_MAX = Duration.ofSeconds(60);

    @TempDir
    Path home;

    private final List<String> steps = new ArrayList<>();
    private final List<HistorySite> sites = new ArrayList<>();
    private final List<Backup> backups = new ArrayList<>();
    private final Map<Epoch, History> histories = new HashMap<>();
    private final Map<HistorySite, History> live = new LinkedHashMap<>();
    private final Map<HistorySite, HistoryReader> clientsWithOneUrl = new LinkedHashMap<>();
    private final Map<Token, History> tokens = new LinkedHashMap<>();
    private final List<Position> positions = new ArrayList<>();

    /** The histories that the client with all URLs has been in and has not given up by a return. It is in the last. */
    private final List<History> entered = new ArrayList<>();

    private HistoryReader clientWithAllUrls;
    private Random random;
    private int writes;

    /** The values of one history by revision. */
    private record History(String name, TreeMap<Long, Map<String, String>> byRevision) {

        Map<String, String> values() {
            return byRevision.lastEntry().getValue();
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private record Backup(Path folder, Head head) {}

    private enum Beginning {
        RESTORE,
        RECOVERY,
        FOUNDING,
        RESTORE_BY_WRONG_CLOCK;

        static final List<Beginning> BY_RIGHT_CLOCK = List.of(RESTORE, RECOVERY, FOUNDING);
    }

    @AfterEach
    void close() {
        Stream.concat(clientsWithOneUrl.values().stream(), Stream.ofNullable(clientWithAllUrls))
                .forEach(client -> client.confab.close());
        sites.forEach(HistorySite::close);
    }

    @SeededTest(4)
    void shouldNeverConfuseTwoHistories(long seed) throws IOException {
        random = new Random(new SplittableRandom(seed).nextLong());
        try {
            setUp();
            for (int i = 0; i < STEPS; i++) {
                step();
            }
            restoreAfterAWrongClock(pick(sites));
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("seed " + seed + ", after " + steps + ": " + e.getMessage(), e);
        }
    }

    private void setUp() throws IOException {
        sites.addAll(List.of(new HistorySite("east", home), new HistorySite("west", home)));
        HistorySite first = sites.get(0);
        first.beginEmpty();
        onBegun(first, Map.of());
        entered.add(live.get(first));
        write(first);
        save(first);
        startClientWithAllUrls();
        check();
    }

    private void step() throws IOException {
        HistorySite site = pick(sites);
        int kind = live.containsKey(site) ? random.nextInt(10) : 0;
        if (kind < 5) {
            Backup backup = pick(backups);
            begin(site, pick(Beginning.BY_RIGHT_CLOCK), backup);
            if (random.nextInt(3) == 0) {
                check();
                begin(site, pick(Beginning.BY_RIGHT_CLOCK), backup);
            }
        } else if (kind < 7) {
            outage(site);
        } else if (kind < 8) {
            save(site);
        } else {
            restartFollowerAndClient(site);
        }
        check();
    }

    private void begin(HistorySite site, Beginning how, Backup backup) throws IOException {
        steps.add(
                how + " of " + histories.get(backup.head().epoch()) + " at " + site.name + " as h" + histories.size());
        Map<Copy, Subscription> early = new HashMap<>();
        site.onLaunch = launched -> early.putAll(resumeAll(launched));
        Head named = switch (how) {
            case RESTORE -> site.restore(backup.folder(), Duration.ZERO);
            case RESTORE_BY_WRONG_CLOCK -> site.restore(backup.folder(), Duration.ofHours(1 + random.nextInt(10_000)));
            case RECOVERY -> site.recover(backup.folder());
            case FOUNDING -> {
                site.found(backup.folder());
                yield backup.head();
            }
        };
        Map<String, String> values = valuesAt(named);
        site.voter.confab.sync().join();
        assertThat(site.voter.confab.map(PROD).toMap()).as("the first values").isEqualTo(values);
        awaitValues(early, values, site.voter);
        onBegun(site, values);
    }

    private Map<String, String> valuesAt(Head head) {
        return histories
                .get(head.epoch())
                .byRevision()
                .floorEntry(head.revision())
                .getValue();
    }

    /** The follower keeps the counter of a wrong clock, and meets a later restore only after that has acknowledged writes. */
    private void restoreAfterAWrongClock(HistorySite site) throws IOException {
        Backup backup = pick(backups);
        begin(site, Beginning.RESTORE_BY_WRONG_CLOCK, backup);
        if (!site.canFollowerFollow()) {
            site.replaceFollower();
        }
        check();
        Epoch wrong = site.voter.confab.head().epoch();

        steps.add("RESTORE by a right clock as h" + histories.size());
        Map<String, String> restored = valuesAt(site.restoreUnheard(backup.folder()));
        site.voter.confab.sync().join();
        addHistory(site, restored);
        write(site);
        Epoch own = site.voter.confab.head().epoch();
        Map<String, String> acknowledged = live.get(site).values();
        for (int i = random.nextInt(2); i < 2; i++) {
            steps.add("restart beside the follower");
            site.stopVoter();
            site.startBesideFollower();
            Confab voter = site.voter.confab;
            await().atMost(SETTLE_MAX)
                    .until(() -> voter.status().problem().orElse("").contains("epoch " + wrong.counter()));
            assertThat(voter.map(PROD).toMap()).as("the acknowledged values").isEqualTo(acknowledged);
            assertThat(voter.status().problem().orElseThrow()).contains("epoch " + own.counter(), "confab recover");
            assertThatThrownBy(() -> write(site)).hasCauseInstanceOf(NoQuorumException.class);
        }

        steps.add("the way out");
        site.recoverInPlace();
        site.voter.confab.sync().join();
        onBegun(site, acknowledged);
        check();
    }

    private void addHistory(HistorySite site, Map<String, String> values) {
        History history = new History("h" + histories.size(), new TreeMap<>(Map.of(0L, values)));
        assertThat(histories.put(site.voter.confab.head().epoch(), history)).isNull();
        live.put(site, history);
    }

    private void onBegun(HistorySite site, Map<String, String> values) {
        addHistory(site, values);
        if (site.follower == null || (!site.canFollowerFollow() && random.nextInt(3) == 0)) {
            site.replaceFollower();
        }
        clientsWithOneUrl.computeIfAbsent(
                site,
                any -> startClient(
                        site.name + "-client",
                        site.client(site.name + "-client", site.urls().subList(0, 1))));
    }

    private void outage(HistorySite site) {
        steps.add("outage of " + site.name);
        site.stopVoter();
        History history = live.remove(site);
        check();
        if (random.nextBoolean()) {
            startClientWithAllUrls();
        }
        steps.add("its end");
        site.startVoter();
        live.put(site, history);
    }

    private void save(HistorySite site) throws IOException {
        steps.add("backup of " + live.get(site));
        Head head = site.voter.confab.head();
        backups.add(new Backup(site.save(), head));
    }

    /** The client meets its other URLs, while its history lives all the time. */
    private void restartFollowerAndClient(HistorySite site) {
        steps.add("restarts at " + site.name);
        for (int i = 0; i < 3; i++) {
            startClientWithAllUrls();
            site.replaceFollower();
            History own = entered.get(entered.size() - 1);
            await().until(() -> clientWithAllUrls.confab.freshness().isLive());
            assertThat(clientWithAllUrls.copy.marks).allMatch(mark -> mark.startsWith(own + "-"));
        }
    }

    private void startClientWithAllUrls() {
        if (clientWithAllUrls != null) {
            clientWithAllUrls.confab.close();
        }
        List<String> urls = sites.stream().flatMap(site -> site.urls().stream()).toList();
        clientWithAllUrls =
                startClient("client", sites.get(0).client("client", urls).dataDirectory(home.resolve("client")));
    }

    private static HistoryReader startClient(String name, ConfabOptions.Builder options) {
        return new HistoryReader(name, Confab.start(options.build()).awaitReady(PATIENCE));
    }

    private void check() {
        live.keySet().forEach(this::writeAndWait);
        for (HistorySite site : sites) {
            Optional<History> history = Optional.ofNullable(live.get(site));
            check(site.voter, history);
            check(site.follower, history.filter(any -> site.canFollowerFollow()));
            check(clientsWithOneUrl.get(site), history);
        }
        check(clientWithAllUrls, expectedOfClientWithAllUrls());
        if (entered.size() > 1 && live.size() > 1) { // it may have entered the copy, and cannot know
            await().atMost(SETTLE_MAX)
                    .untilAsserted(() -> assertThat(clientWithAllUrls).matches(HistoryReader::reportsProblem));
        }
    }

    /** It stays with, or returns to, the first of its histories that lives. If none does, it may enter any. */
    private Optional<History> expectedOfClientWithAllUrls() {
        if (!live.isEmpty() && entered.stream().noneMatch(live::containsValue)) {
            await().atMost(SETTLE_MAX)
                    .untilAsserted(() -> assertThat(live.values())
                            .as("%s", clientWithAllUrls)
                            .anyMatch(history -> clientWithAllUrls.has(history.values())));
            live.values().stream()
                    .filter(history -> clientWithAllUrls.has(history.values()))
                    .forEach(entered::add);
        }
        Optional<History> first = entered.stream().filter(live::containsValue).findFirst();
        first.ifPresent(history ->
                entered.subList(entered.indexOf(history) + 1, entered.size()).clear());
        return first;
    }

    private void check(HistoryReader reader, Optional<History> expected) {
        if (reader == null) {
            return;
        }
        await().atMost(SETTLE_MAX)
                .untilAsserted(() -> assertThat(reader)
                        .as("expected in %s", expected)
                        .matches(any -> expected.map(history -> reader.has(history.values()))
                                .orElseGet(reader::reportsProblem)));
        expected.ifPresent(history -> {
            positions.add(reader.copy.position);
            checkTokens(reader, history);
            awaitValues(resumeAll(reader.confab), history.values(), reader);
        });
    }

    private void writeAndWait(HistorySite site) {
        for (int i = random.nextInt(4); i > 0; i--) {
            write(site);
        }
        long revision = write(site);
        String mark = live.get(site).values().get(MARK);
        Adoption adoption = site.voter
                .confab
                .awaitApplied(revision, 1, Duration.ofMillis(300))
                .join();
        List<String> counted = new ArrayList<>(adoption.applied());
        counted.addAll(adoption.clients().applied());
        Stream.of(site.follower, clientsWithOneUrl.get(site), clientWithAllUrls)
                .filter(reader -> counted.contains(reader.name))
                .forEach(reader -> assertThat(reader.copy.marks)
                        .as("a wait counted %s", reader)
                        .contains(mark));
    }

    private long write(HistorySite site) {
        History history = live.get(site);
        Map<String, String> values = new HashMap<>(history.values());
        String mark = history + "-" + ++writes;
        String removed = "key-" + random.nextInt(writes);
        values.putAll(Map.of(MARK, mark, "key-" + writes, mark));
        values.remove(removed);
        Confab voter = site.voter.confab;
        long revision = voter.transaction()
                .put(PROD, MARK, mark)
                .put(PROD, "key-" + writes, mark)
                .remove(PROD, removed)
                .commit()
                .join()
                .revision();
        history.byRevision().put(revision, values);
        tokens.put(voter.token(), history);
        return revision;
    }

    private void checkTokens(HistoryReader reader, History own) {
        tokens.forEach((token, history) -> {
            boolean isOwn = history.equals(own);
            assertThat(passes(reader, token, isOwn ? PATIENCE : Duration.ofMillis(2)))
                    .as("a token of %s on %s", history, reader)
                    .isEqualTo(isOwn);
        });
    }

    private static boolean passes(HistoryReader reader, Token token, Duration atMost) {
        try {
            reader.confab.awaitAtLeast(token, atMost).join();
            return true;
        } catch (IllegalArgumentException ofAnotherCluster) {
            return false;
        } catch (CompletionException e) {
            assertThat(e.getCause()).isInstanceOfAny(StaleViewException.class, IndeterminateWriteException.class);
            return false;
        }
    }

    private Map<Copy, Subscription> resumeAll(Confab confab) {
        Map<Copy, Subscription> resumed = new HashMap<>();
        positions.stream().distinct().forEach(position -> {
            Copy copy = new Copy(position);
            resumed.put(
                    copy,
                    confab.map(PROD).listen(Watch.namespace().after(position.epoch(), position.revision()), copy));
        });
        return resumed;
    }

    private static void awaitValues(Map<Copy, Subscription> resumed, Map<String, String> values, HistoryReader reader) {
        await().untilAsserted(() -> assertThat(resumed.keySet())
                .as("resumed listeners of %s", reader)
                .allSatisfy(copy -> assertThat(copy.position.values()).isEqualTo(values)));
        resumed.values().forEach(Subscription::close);
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
