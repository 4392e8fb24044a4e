package dev.confab;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.history.HistoryOptions;
import dev.confab.model.Outcome;
import dev.confab.model.Token;
import dev.confab.rollout.Audience;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.Step;
import dev.confab.testing.LogCapture;
import dev.confab.testing.TestCluster;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes with the option {@code backups}. What depends on the 30 s and the minute is in {@code BackupsTest}. */
@Tag("slow")
final class AutomaticBackupsTest {

    private static final TestSealKey KEY = TestSealKey.generate();

    @TempDir
    private Path home;

    private Path shared;

    @BeforeEach
    void mount() throws IOException {
        shared = Files.createDirectory(home.resolve("shared"));
    }

    private Confab single(UnaryOperator<ConfabOptions.Builder> more) {
        return Confab.start(
                more.apply(ConfabOptions.builder().single().cluster("test").backups(shared))
                        .build());
    }

    private Confab single() {
        return single(options -> options).awaitReady(PATIENCE);
    }

    private TestCluster cluster(String name, int voters) {
        return TestCluster.of(home.resolve(name), voters).tuned(options -> options.backups(shared));
    }

    @Test
    void shouldBeginWithAllThatTheLastVoterHad() {
        // given
        UnaryOperator<ConfabOptions.Builder> tuning =
                options -> options.unseal("vault", KEY.key()).history(HistoryOptions.DEFAULT.commits(10));
        long good;
        long recent;
        Token last;
        String rollout;
        try (Confab old = single(tuning).awaitReady(PATIENCE)) {
            ConfigMap map = old.map("app");
            good = map.put("a", "good").join().revision();
            map.label("release").join();
            for (int i = 0; i < 60; i++) {
                map.put("a", "v" + i).join();
            }
            await().atMost(PATIENCE)
                    .untilAsserted(() ->
                            assertThatThrownBy(() -> map.at(good + 5)).hasMessageContaining("can be read back to"));
            recent = map.put("a", "recent").join().revision();
            old.sealing("vault").to(KEY.publicKey()).join();
            old.map("vault").put("password", "secret").join();
            rollout = old.rollout()
                    .put("web", "login", "new")
                    .to(Audience.requests())
                    .steps(Step.percent(50))
                    .start()
                    .join();
            map.put("temporary", "yes", Duration.ofHours(1)).join();
            last = map.put("a", "last").join().token();
        }

        // when it is restored twice
        try (LogCapture log = new LogCapture()) {
            single(tuning).awaitReady(PATIENCE).close();
            assertThat(log.lines())
                    .anyMatch(line -> line.contains("restored backup")
                            && line.contains("the old cluster closed there; permissions are"));
        }
        try (Confab next = single(tuning).awaitReady(PATIENCE)) {
            // then
            ConfigMap map = next.map("app");
            assertThat(next.awaitHistory(PATIENCE)).isTrue();
            assertThat(map.toMap()).isEqualTo(Map.of("a", "last", "temporary", "yes"));
            assertThat(next.pending()).hasSize(1);
            assertThat(map.at(recent).toMap()).isEqualTo(Map.of("a", "recent"));
            assertThat(map.at("release").toMap()).isEqualTo(Map.of("a", "good"));
            assertThat(next.map("vault").get("password", "")).isEqualTo("secret");
            assertThat(next.rollout(rollout).status().phase()).isEqualTo(RolloutPhase.PAUSED);
            assertThat(map.put("a", "next").join().revision()).isGreaterThan(last.revision());
            assertThatThrownBy(() -> next.awaitAtLeast(last, PATIENCE).join())
                    .hasStackTraceContaining("another cluster");
        }
    }

    @Test
    void shouldLoseNoWriteThatTheLastVoterAcknowledgedWhileItClosed() {
        AtomicLong acknowledged = new AtomicLong();
        List<CompletableFuture<Void>> writers = new ArrayList<>();
        try (Confab old = single()) {
            for (int i = 0; i < 4; i++) {
                writers.add(keepWriting(old.map("app"), acknowledged));
            }
            await().atMost(PATIENCE).until(() -> acknowledged.get() > 50);
        }
        await().atMost(PATIENCE).until(() -> writers.stream().allMatch(CompletableFuture::isDone));

        try (Confab next = single()) {
            assertThat(next.head().revision()).isGreaterThan(acknowledged.get());
        }
    }

    private static CompletableFuture<Void> keepWriting(ConfigMap map, AtomicLong acknowledged) {
        CompletableFuture<Void> failed = new CompletableFuture<>();
        new Thread(() -> {
                    try {
                        for (int i = 0; i < 1_000_000; i++) {
                            Outcome.Committed done = map.put("key", "v" + i).join();
                            acknowledged.accumulateAndGet(done.revision(), Math::max);
                        }
                    } catch (RuntimeException closed) {
                        failed.complete(null);
                    }
                })
                .start();
        return failed;
    }

    @Test
    void shouldGoOnFromABackupOfAnEarlierClusterThatWasRestoredByHand() {
        // given
        Path file = home.resolve("good.backup");
        try (Confab first = single()) {
            first.map("app").put("a", "good").join();
            first.backup(file);
        }
        try (Confab second = single()) {
            second.map("app").put("a", "bad").join();
        }
        UnaryOperator<ConfabOptions.Builder> onDisk =
                options -> options.node("a").dataDirectory(home.resolve("a"));

        // when
        Confab.restore(
                onDisk.apply(ConfabOptions.builder().single().cluster("test")).build(), file);
        try (Confab manual = single(onDisk).awaitReady(PATIENCE)) {
            manual.map("app").put("b", "later").join();
        }

        // then
        try (Confab next = single()) {
            assertThat(next.map("app").toMap()).isEqualTo(Map.of("a", "good", "b", "later"));
        }
    }

    @Test
    @Tag("soak")
    void shouldBackUpTheValuesIfTheHistoryIsDamaged() throws IOException {
        // given
        UnaryOperator<ConfabOptions.Builder> onDisk =
                options -> options.node("a").dataDirectory(home.resolve("a"));
        try (Confab old = single(onDisk).awaitReady(PATIENCE)) {
            old.map("app").put("a", "1").join();
        }

        // when
        try (Confab old = single(onDisk).awaitReady(PATIENCE)) {
            old.awaitHistory(PATIENCE);
            try (Stream<Path> files = Files.list(home.resolve("a/history"))) {
                for (Path file : files.toList()) {
                    Files.delete(file);
                }
            }
            old.map("app").put("a", "2").join();
        }

        // then
        try (Confab next = single(options -> options)) {
            assertThat(next.awaitReady(PATIENCE).map("app").get("a")).contains("2");
        }
    }

    @Test
    @Tag("soak")
    void shouldSayThatTheLeaderHadAnotherDirectory() throws IOException {
        single().close();
        Path unshared = Files.createDirectory(home.resolve("unshared"));
        AtomicLong started = new AtomicLong();

        try (LogCapture log = new LogCapture();
                TestCluster next = TestCluster.of(home.resolve("next"), 3)
                        .tuned(options -> options.backups(started.getAndIncrement() == 1 ? shared : unshared))
                        .startAll()) {
            // whichever seed leads, none calls a directory with backups empty
            await().atMost(PATIENCE)
                    .until(() -> log.lines().stream()
                            .anyMatch(
                                    line -> line.contains("began empty although") || line.contains("restored backup")));
            assertThat(next.node(1).status().isReady()).isTrue();
            assertThat(log.lines()).noneMatch(line -> line.contains("found no backup in " + shared));
        }
    }

    @Test
    void shouldNotFoundWithoutTheDirectory() throws IOException {
        Files.delete(shared);
        try (Confab node = single(options -> options)) {
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThatThrownBy(() -> node.awaitReady(Duration.ofMillis(1)))
                            .hasMessageContaining(shared + " does not exist; mount or create it"));
            assertThat(node.metrics().prometheusText()).contains("confab_backup_age_seconds +Inf");
        }
    }

    @Test
    @Tag("system")
    void shouldRestoreOnAllSeedsAndReportAFailingDirectoryWithoutHoldingUpWrites() throws IOException {
        // given
        long first;
        try (TestCluster old = cluster("old", 1).startAll()) {
            first = old.node(0).map("app").put("a", "1").join().revision();
            old.node(0).map("app").label("release").join();
            old.node(0).map("app").put("a", "2").join();
        }

        try (TestCluster next = cluster("next", 3).steady().startAll()) {
            // when
            Confab late = next.launch("late").awaitReady(PATIENCE);

            // then
            for (Confab node : List.of(next.node(0), next.node(1), next.node(2), late)) {
                assertThat(node.map("app").toMap()).isEqualTo(Map.of("a", "2"));
                await().atMost(PATIENCE)
                        .ignoreExceptions()
                        .until(() -> node.map("app").at(first).toMap().equals(Map.of("a", "1")));
            }
            Confab leader = next.node(next.leader());
            await().atMost(PATIENCE)
                    .until(() -> leader.metrics().prometheusText().contains("confab_backup_lag_seconds 0\n"));

            Files.move(shared, home.resolve("away"));
            late.map("app").put("a", "3").join();
            await().atMost(PATIENCE)
                    .until(() -> leader.status().problem().orElse("").contains("does not exist"));
            assertThat(leader.metrics().prometheusText()).contains("confab_backup_failing 1");
            Files.move(home.resolve("away"), shared);
        }

        // and the seeds, of which none was the only voter, have saved the last write for `confab restore`
        try (TestCluster manual = TestCluster.of(home.resolve("manual"), 1);
                Stream<Path> files = Files.list(shared)) {
            Confab.restore(
                    manual.options(0),
                    files.filter(file -> file.toString().endsWith(".backup"))
                            .max(Path::compareTo)
                            .orElseThrow());
            ConfigMap map = manual.start(0).awaitReady(PATIENCE).map("app");
            assertThat(map.toMap()).isEqualTo(Map.of("a", "3"));
            assertThat(map.at("release").toMap()).isEqualTo(Map.of("a", "1"));
        }
    }
}
