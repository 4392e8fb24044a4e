package dev.confab;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.fixtures.FreePorts;
import dev.confab.history.HistoryRange;
import dev.confab.model.Pending;
import dev.confab.rollout.Adoption;
import dev.confab.runtime.NewerBackups;
import dev.confab.runtime.Recovered;
import dev.confab.runtime.Restored;
import dev.confab.testing.LogCapture;
import dev.confab.testing.TestCluster;
import dev.confab.watch.Watch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A lone voter is restored while a follower runs, which has a write that the backup lacks. */
@Tag("cluster")
@Tag("slow")
final class RestoredHistoryTest {

    private static final long WRONG_CLOCK = 3_000_000_000L;

    @TempDir
    Path home;

    private final String seed = FreePorts.address();
    private final String followerAddress = FreePorts.address();
    private final List<Confab> started = new ArrayList<>();
    private Path backup;
    private Confab voter;
    private Confab follower;

    @BeforeEach
    void backUpAndMakeAMistake() throws IOException {
        backup = home.resolve("backup");
        Files.createDirectory(home.resolve("automatic"));
        voter = start(voter("first").seeds(seed).backups(home.resolve("automatic")));
        follower = start(
                ConfabOptions.builder().node("follower").listen(followerAddress).seeds(seed));
        put("saved");
        voter.backup(backup);
        put("mistake");
    }

    @AfterEach
    void close() {
        started.forEach(Confab::close);
    }

    @Test
    void shouldBeginWithTheBackupAndBringTheFollowerThereEachTime() {
        for (String directory : List.of("second", "third")) {
            restore(directory, 0);

            assertThat(voter.map("app").get("a")).contains("saved");
            await().until(() -> follower.map("app").get("a", "").equals("saved"));
            put("mistake again");
        }
    }

    @Test
    void shouldKeepTheBackupIfARecoveryLooksAtItsDirectory() {
        voter.close();
        Confab.restore(voter("second").build(), backup);

        assertThatThrownBy(() ->
                        Confab.recover(voter("second").build(), Recovery.look().survey(Duration.ofSeconds(2))))
                .isInstanceOf(IllegalStateException.class);

        assertThat(start(voter("second")).map("app").get("a")).contains("saved");
    }

    @Test
    void shouldSayThatAnEarlierRestoreHasLostToALaterOne() {
        Confab.restore(voter("earlier").build(), backup);
        restore("later", 0);
        put("later");
        voter.close();

        Confab earlier = start(voter("earlier"));

        await().until(() -> earlier.status().problem().orElse("").contains("takes no more writes"));
    }

    @Test
    void shouldAskForAboveAgainWhileTheCounterIsAheadOfTheClock() {
        Restored restored =
                Confab.restore(voter("second").build(), backup.toString(), NewerBackups.REFUSE, WRONG_CLOCK);

        assertThat(restored.describe()).endsWith("--above " + restored.epoch());
    }

    @Test
    void shouldNumberTwoRestoresInARowApart() {
        Restored one = Confab.restore(voter("second").build(), backup);
        Restored other = Confab.restore(voter("third").build(), backup);

        assertThat(other.epoch()).isGreaterThan(one.epoch());
    }

    @Test
    void shouldKeepAWriteOnAllVotersThatMeetTheEpochOfAWrongClockUntilOneIsRecovered() {
        restore("by-wrong-clock", WRONG_CLOCK);
        follower.close();
        follower = start(peer("follower").listen(followerAddress).seeds(seed));
        put("mistake again");
        follower.close();
        restore("outranked", 0);
        List<ConfabOptions.Builder> others =
                List.of(peer("b").seeds(seed), peer("c").seeds(seed));
        List<Confab> voters = List.of(voter, start(others.get(0)), start(others.get(1)));
        await().until(() ->
                voters.stream().allMatch(each -> each.status().voters().size() == 3));
        voters.get(1).map("app").put("a", "acknowledged").join();

        follower = start(peer("follower").listen(followerAddress).seeds(seed));

        for (Confab each : voters) {
            await().until(() -> each.status().problem().orElse("").contains("epoch " + (WRONG_CLOCK + 1)));
            await().until(() -> each.map("app").get("a", "").equals("acknowledged"));
            assertThatThrownBy(() -> each.map("app").put("a", "more").join()).hasMessageContaining("confab recover");
        }
        voters.forEach(Confab::close);
        Confab.recover(
                voter("outranked").build(),
                Recovery.look().survey(Duration.ofSeconds(2)).force());
        voter = start(voter("outranked"));
        await().until(() -> follower.map("app").get("a", "").equals("acknowledged"));
        put("more");
        Confab returned = start(others.get(0));
        await().until(() -> returned.head().equals(voter.head()));
        assertThat(returned.status().problem().orElse("")).doesNotContain("takes no more writes");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, WRONG_CLOCK})
    void shouldFollowARestoreThatARestoredVoterHasMissed(long above) {
        restore("away", 0);
        put("given up");
        restore("later", above);
        put("later");
        voter.close();

        Confab returned = start(voter("away"));

        await().until(() -> returned.map("app").get("a", "").equals("later"));
    }

    @Test
    void shouldFollowAMissedRestoreAlthoughAScheduleHasComeDueMeanwhile() {
        restore("away", 0);
        Instant soon = Instant.now().plusSeconds(2);
        voter.transaction().put("app", "soon", "due").effectiveAt(soon).commit().join();
        restore("later", 0);
        follower.close();
        follower = start(peer("follower").listen(followerAddress).seeds(seed));
        put("later");
        follower.close();
        voter.close();
        Confab returned = start(voter("away"));
        await().until(() -> returned.map("app").get("soon").isPresent());

        start(peer("follower").listen(followerAddress).seeds(seed));

        await().until(() -> returned.map("app").get("a", "").equals("later"));
    }

    @Test
    void shouldRefuseToBeginWithAnotherCopyIfItsOwnIsLost() throws IOException {
        voter.close();
        Confab.restore(voter("second").build(), backup);
        Files.delete(home.resolve("second/replica.snapshot"));
        TestCluster.delete(home.resolve("second/history"));

        assertThatThrownBy(() -> start(voter("second"))).hasMessageContaining("restore into an empty directory");
    }

    @Test
    void shouldNotEndAWaitWellBecauseTheNewHistoryReachesItsRevision() {
        CompletableFuture<Void> release = new CompletableFuture<>();
        follower.map("app").listen(Watch.namespace().withPresent(), event -> release.join());
        CompletableFuture<Adoption> wait = follower.awaitApplied(voter.token().revision(), 1, PATIENCE);

        restore("second", 0);
        put("other");
        release.complete(null);

        assertThat(wait.join().isReached()).isFalse();
    }

    @Test
    void shouldNameTheSchedulesThatComeBackWithTheOverdueOnesFirst() {
        Instant soon = Instant.now().plusSeconds(3);
        voter.transaction()
                .put("app", "later", "s3cret")
                .effectiveAt(soon.plusSeconds(3_600))
                .commit()
                .join();
        voter.transaction()
                .put("app", "soon", "s3cret")
                .effectiveAt(soon)
                .commit()
                .join();
        voter.backup(backup);
        follower.close();
        voter.close();
        await().until(() -> Instant.now().isAfter(soon));

        Restored restored = Confab.restore(voter("second").build(), backup);
        Recovered recovered = Confab.recover(
                voter("first").build(), Recovery.look().survey(Duration.ZERO).force());

        assertThat(restored.schedules())
                .extracting(Pending.Scheduled::changes)
                .containsExactly(List.of("put app:soon"), List.of("put app:later"));
        assertThat(recovered.schedules()).isEqualTo(restored.schedules());
        assertThat(List.of(restored.describe(), recovered.describe(), logOfAFounding()))
                .allSatisfy(account -> assertThat(account)
                        .containsSubsequence("(put app:soon) is overdue", "(put app:later) comes back")
                        .doesNotContain("s3cret"));
    }

    /** The founding counts its epochs from 1 again, so earlier commits have higher counters. */
    @Test
    void shouldFetchTheCommitsOfARestoredEpochAfterAFounding() {
        restore("second", 0);
        follower.close();
        voter.close();
        voter = start(voter("second").backups(home.resolve("automatic")));
        for (int i = 0; i < 30; i++) {
            voter.map("app").put("large", String.valueOf(i % 10).repeat(50_000)).join();
        }
        voter.close();
        voter = start(voter("founded").seeds(seed).backups(home.resolve("automatic")));
        voter.awaitHistory(PATIENCE);

        Confab reader = start(ConfabOptions.builder()
                .node("reader")
                .listen(followerAddress)
                .seeds(seed)
                .historyOnDemand(true));

        assertThat(reader.map("app").history("large", HistoryRange.last(100)).commits())
                .hasSize(30);
    }

    private String logOfAFounding() {
        try (LogCapture log = new LogCapture()) {
            start(voter("founded").seeds(seed).backups(home.resolve("automatic")));
            return await().until(() -> String.join("\n", log.lines()), text -> text.contains("restored backup"));
        }
    }

    private void restore(String directory, long above) {
        voter.close();
        Confab.restore(voter(directory).build(), backup.toString(), NewerBackups.REFUSE, above);
        voter = start(voter(directory));
        voter.awaitLive(PATIENCE);
        voter.sync().join();
    }

    private void put(String value) {
        voter.map("app").put("a", value).join();
        await().until(() -> follower.head().equals(voter.head()));
    }

    private ConfabOptions.Builder peer(String name) {
        return ConfabOptions.builder().node(name).listen(FreePorts.address()).dataDirectory(home.resolve(name));
    }

    private ConfabOptions.Builder voter(String directory) {
        return ConfabOptions.builder()
                .node("voter")
                .listen(seed)
                .seeds(seed, followerAddress)
                .writeDeadline(PATIENCE)
                .dataDirectory(home.resolve(directory));
    }

    private Confab start(ConfabOptions.Builder options) {
        Confab node = Confab.start(options.build());
        started.add(0, node);
        return node.awaitReady(PATIENCE);
    }
}
