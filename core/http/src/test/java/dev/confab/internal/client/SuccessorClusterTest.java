package dev.confab.internal.client;

import static dev.confab.internal.client.ClientTest.problem;
import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.fixtures.FreePorts;
import dev.confab.gossip.wire.Address;
import dev.confab.rollout.Audience;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.Step;
import dev.confab.settings.Setting;
import dev.confab.settings.Subject;
import dev.confab.testing.TestSealKey;
import dev.confab.watch.Listener;
import dev.confab.watch.Watch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A client whose cluster loses all disks, and is founded anew from its automatic backup. */
@Tag("cluster")
@Tag("slow")
final class SuccessorClusterTest {

    @TempDir
    Path home;

    private SingleVoter cluster;

    @BeforeEach
    void backUpAndStop() throws IOException {
        cluster = new SingleVoter(home);
        Files.createDirectory(home.resolve("backups"));
        try (Confab voter = cluster.start(withBackups("first"))) {
            voter.map("prod").put("a", "1").join();
        }
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    /** The successor's first head is in epoch 1, at one revision after the backup: so behind, equal to or ahead of the client's. */
    @ParameterizedTest
    @CsvSource({"false, 0", "false, 1", "false, 9", "true, 9"})
    void shouldFollowTheSuccessorAndTellItsListeners(boolean isInLaterEpoch, int lostWrites) throws IOException {
        Confab old = isInLaterEpoch ? restoreByHand(newestBackup()) : cluster.start(cluster.voter("first"));
        for (int i = 0; i < lostWrites; i++) {
            old.map("prod").put("a", "lost" + i).join();
        }
        Confab client = cluster.start(impatientClient());
        Setting<String> setting = client.layered("prod", "orders").setting("a", String.class, "");
        Map<String, String> heard = new ConcurrentHashMap<>(client.map("prod").toMap());
        client.map("prod")
                .listen(
                        Watch.namespace(),
                        event -> event.changes()
                                .forEach(change -> heard.put(
                                        change.key(), change.newValue().orElseThrow())));
        old.close();

        Confab successor = cluster.start(withBackups("second"));

        await().until(() -> client.token().cluster() == successor.token().cluster());
        await().until(() -> setting.get().equals("1") && heard.equals(Map.of("a", "1")));
        successor.map("prod").put("a", "2").join();
        client.awaitAtLeast(successor.token(), PATIENCE).join();
        assertThat(setting.get()).isEqualTo("2");
        await().until(() -> heard.equals(Map.of("a", "2")) && problem(client).isEmpty());
    }

    @Test
    void shouldTellThePresentValuesToListenersThatResumeAtAPositionOfTheOldCluster() {
        Confab old = cluster.start(cluster.voter("first"));
        IntStream.range(0, 9).forEach(i -> old.map("prod").put("a", "lost" + i).join());
        Watch resumed = Watch.namespace().after(1, old.token().revision());
        old.close();
        Confab successor = cluster.launch(withBackups("second"));
        Map<String, String> heard = new ConcurrentHashMap<>();
        Function<String, Listener> listener = name -> event -> event.changes()
                .forEach(change -> heard.put(name, change.newValue().orElseThrow()));

        successor.map("prod").listen(resumed, listener.apply("early"));
        successor.awaitReady(PATIENCE).map("prod").listen(resumed, listener.apply("node"));
        cluster.start(cluster.client()).layered("prod", "orders").listen(resumed, listener.apply("client"));

        await().untilAsserted(() -> assertThat(heard).isEqualTo(Map.of("early", "1", "node", "1", "client", "1")));
    }

    @Test
    void shouldTellThePresentValuesToListenersThatAreAheadOfAClusterThatBeganEmpty() {
        Confab voter = cluster.start(cluster.voter("empty"));
        voter.map("prod").put("a", "new").join();
        Confab client = cluster.start(cluster.client());
        Set<Object> told = ConcurrentHashMap.newKeySet();

        for (Confab each : List.of(voter, client)) {
            each.map("prod").listen(Watch.namespace().after(1, 500), event -> told.add(each));
        }

        await().untilAsserted(() -> assertThat(told).containsOnly(voter, client));
    }

    @Test
    void shouldOpenTheSuccessorsSealedValues() {
        TestSealKey key = TestSealKey.generate();
        try (Confab voter = cluster.start(withBackups("first"))) {
            voter.sealing("prod/orders").to(key.publicKey()).join();
            voter.map("prod/orders").put("password", "kept").join();
        }
        Confab old = cluster.start(cluster.voter("first"));
        IntStream.range(0, 9)
                .forEach(i -> old.map("prod/orders").put("password", "lost" + i).join());
        Confab client = cluster.start(impatientClient().unseal("prod/orders", key.key()));
        Setting<String> password = client.map("prod/orders").setting("password", String.class, "");
        assertThat(password.get()).isEqualTo("lost8");
        old.close();

        Confab successor = cluster.start(withBackups("second"));

        await().until(() -> password.get().equals("kept"));
        long revision =
                successor.map("prod/orders").put("password", "next").join().revision();
        successor.awaitApplied(revision, 1, PATIENCE).join();
        await().until(() -> password.get().equals("next"));
    }

    /** How a client fares with the candidate of a rollout that the backup lacks. */
    enum Fate {
        WELL,
        UNWELL,
        CRASHED,
        CRASHED_AND_LOST_ITS_COPY
    }

    /** A rollout's id is its epoch and revision, so the successor can give it out again. */
    @ParameterizedTest
    @EnumSource
    void shouldBeginAnewIfTheSuccessorReusesARolloutId(Fate fate) throws IOException {
        try (SingleVoter other = new SingleVoter(home)) {
            Confab old = cluster.start(cluster.voter("first"));
            Confab successor = other.start(other.voter("second").backups(home.resolve("backups")));
            padToSameRevision(old, successor);
            String id = startRollout(old, "lost");
            assertThat(startRollout(successor, "tried")).isEqualTo(id);
            successor.close();
            Confab first = cluster.start(withRollouts());
            await().until(() -> valueForARequest(first).equals("lost"));
            old.close();
            if (fate == Fate.UNWELL) {
                first.check("errors", () -> !valueForARequest(first).equals("lost"));
                await().until(() -> valueForARequest(first).equals("1"));
            }
            Confab client = fate == Fate.WELL || fate == Fate.UNWELL ? first : restartAsAfterACrash(first, fate);

            Confab voter = cluster.start(other.voter("second").httpApi(cluster.api(cluster.address)));

            await().untilAsserted(() -> assertThat(valueForARequest(client)).isEqualTo("tried"));
            await().during(Duration.ofSeconds(2))
                    .until(() -> voter.rollout(id).status().phase() == RolloutPhase.PAUSED);
        }
    }

    private Confab restartAsAfterACrash(Confab client, Fate fate) throws IOException {
        Path trials = clientFile(".trials");
        String asACrashLeavesIt = Files.readString(trials);
        client.close();
        Files.writeString(trials, asACrashLeavesIt);
        if (fate == Fate.CRASHED_AND_LOST_ITS_COPY) {
            Files.delete(clientFile(".excerpt"));
        }
        return cluster.launch(withRollouts());
    }

    private Path clientFile(String ending) throws IOException {
        try (Stream<Path> files = Files.list(home.resolve("orders/client"))) {
            return files.filter(file -> file.toString().endsWith(ending))
                    .findAny()
                    .orElseThrow();
        }
    }

    private ConfabOptions.Builder withRollouts() {
        return impatientClient()
                .dataDirectory(home.resolve("orders"))
                .client(cluster.orders(cluster.address).rollouts());
    }

    private static void padToSameRevision(Confab one, Confab other) {
        while (one.token().revision() != other.token().revision()) {
            Confab behind = one.token().revision() < other.token().revision() ? one : other;
            behind.map("padding").put("at", "" + behind.token().revision()).join();
        }
    }

    private static String startRollout(Confab voter, String candidate) {
        return voter.rollout()
                .put("prod", "a", candidate)
                .to(Audience.requests())
                .steps(Step.percent(100))
                .paused()
                .start()
                .join();
    }

    private static String valueForARequest(Confab client) {
        return client.map("prod").setting("a", String.class, "").get(Subject.of("ann"));
    }

    @Test
    void shouldReplaceItsCopyAtAStartAfterSeveralFoundings() {
        Confab first = cluster.start(withBackups("first"));
        cluster.start(withDisk()).close();
        first.close();
        cluster.start(withBackups("second")).close();
        Confab third = cluster.start(withBackups("third"));
        third.map("prod").put("a", "3").join();

        try (Confab client = cluster.start(withDisk())) {
            assertThat(client.map("prod").get("a")).contains("3");
        }
        third.close();
        assertThat(cluster.start(withDisk()).map("prod").get("a")).contains("3");
    }

    @Test
    void shouldFollowARestoreOfTheOldCluster() throws IOException {
        Path backup = Files.copy(newestBackup(), home.resolve("kept.backup"));
        Confab successor = cluster.start(withBackups("second"));
        successor.map("prod").put("a", "2").join();
        Confab client = cluster.start(impatientClient());
        successor.close();

        restoreByHand(backup);

        await().until(() -> client.map("prod").get("a", "").equals("1"));
    }

    @Test
    void shouldNotFollowAPodThatContinuesFromAnOlderCopyOfTheBackups() throws IOException {
        Path backups = Files.createDirectory(home.resolve("of-pods"));
        Path copy = Files.createDirectory(home.resolve("copy"));
        try (Confab first = startPod("pod-1", backups)) {
            first.map("prod").put("a", "old").join();
        }
        try (Stream<Path> files = Files.list(backups)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }
        Confab second = startPod("pod-2", backups);
        second.map("prod").put("a", "new").join();
        Confab client = cluster.start(impatientClient());
        second.close();

        startPod("pod-3", copy);

        await().during(Duration.ofSeconds(3)).until(() -> problem(client).contains("lack commits of this client"));
        assertThat(client.map("prod").get("a")).contains("new");
    }

    private Confab startPod(String name, Path backups) {
        String address = FreePorts.address();
        return cluster.start(ConfabOptions.builder()
                .node(name)
                .listen(address)
                .discovery(() -> List.of(Address.parse(address)))
                .founders(1)
                .dataDirectory(home.resolve(name))
                .backups(backups)
                .httpApi(cluster.api(cluster.address)));
    }

    @Test
    void shouldHoldUpAWaitUntilItHasSwitched() throws IOException {
        Confab old = cluster.start(cluster.voter("first"));
        cluster.start(cluster.client().liveWithin(Duration.ofHours(1)));
        old.close();
        Confab restored = restoreByHand(newestBackup());

        long revision = restored.map("prod").put("a", "2").join().revision();

        await().untilAsserted(() -> assertThat(restored.awaitApplied(revision, 1, Duration.ofMillis(500))
                        .join())
                .matches(wait -> !wait.isReached() && wait.clients().pending().equals(List.of("orders"))));
    }

    @Test
    void shouldNotSwitchWhileItsViewIsLive() {
        Confab old = cluster.start(cluster.voter("first"));
        old.map("prod").put("a", "2").join();
        Confab client = cluster.start(cluster.client().liveWithin(Duration.ofHours(1)));
        old.close();

        cluster.start(withBackups("second"));

        await().during(Duration.ofSeconds(5))
                .until(() -> client.map("prod").get("a", "").equals("2"));
    }

    @Test
    void shouldStayWithItsClusterIfOneUrlStillServesIt() throws IOException {
        cluster.start(cluster.voter("first")).map("prod").put("a", "2").join();
        try (SingleVoter other = new SingleVoter(home)) {
            other.start(other.voter("second").backups(home.resolve("backups")));
            cluster.start(withDisk()).close();
            ClientOptions both = ClientOptions.of(
                            "http://" + cluster.address + ",http://" + other.address, "prod/orders")
                    .tokenFile(cluster.sentToken);

            for (int start = 0; start < 10; start++) { // each takes the URLs in a random order
                try (Confab client = cluster.start(withDisk().client(both))) {
                    assertThat(client.map("prod").get("a")).contains("2");
                }
            }
        }
    }

    private Path newestBackup() throws IOException {
        try (Stream<Path> files = Files.list(home.resolve("backups"))) {
            return files.filter(file -> file.toString().endsWith(".backup"))
                    .max(Path::compareTo)
                    .orElseThrow();
        }
    }

    private Confab restoreByHand(Path backup) {
        Confab.restore(cluster.voter("by-hand").build(), backup);
        return cluster.start(cluster.voter("by-hand"));
    }

    private ConfabOptions.Builder impatientClient() {
        return cluster.client().liveWithin(Duration.ofSeconds(2));
    }

    private ConfabOptions.Builder withBackups(String directory) {
        return cluster.voter(directory).backups(home.resolve("backups"));
    }

    private ConfabOptions.Builder withDisk() {
        return cluster.client().dataDirectory(home.resolve("orders")).liveStartWithin(PATIENCE);
    }
}
