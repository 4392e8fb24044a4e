package dev.confab.internal.client;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.Requests;
import dev.confab.Rollout;
import dev.confab.RolloutControl;
import dev.confab.internal.rollout.RolloutEvidence;
import dev.confab.internal.state.State;
import dev.confab.internal.state.codec.StateCodec;
import dev.confab.internal.state.rollout.RolloutExcerpt;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Evidence;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.Step;
import dev.confab.settings.Setting;
import dev.confab.settings.Subject;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real clients with {@code rollouts()}, and one voter. What the leader decides is tested in virtual time, in the package of rollouts. */
@Tag("cluster")
@Tag("system")
final class ClientRolloutTest {

    private static final String ORDERS = "prod/orders";

    @TempDir
    Path home;

    private SingleVoter cluster;
    private Confab voter;

    private record Application(Confab confab, Setting<Integer> size) {

        State held() {
            return SingleVoter.instanceOf(confab).reads().received();
        }

        void awaitSize(int expected) {
            await().atMost(PATIENCE).until(() -> size.get() == expected);
        }
    }

    @BeforeEach
    void startVoter() throws IOException {
        cluster = new SingleVoter(home);
        voter = cluster.start(cluster.voter("voter"));
        voter.map(ORDERS).put("size", "1").join();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void shouldGoByLabelsAndLeaveOutAClientWithoutTheOption() {
        Application first = start(options("first").label("region", "e u=1"));
        Application second = start(options("second").label("region", "us"));
        Application laptop = start(cluster.client().label("region", "us"));
        Rollout rollout = rollout("2")
                .steps(Step.parse("region=e u=1"), Step.parse("region=us"))
                .paused();
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(rollout.preview().toString())
                        .contains("region=us, with earlier steps 2 of 2 nodes", "only at the promotion: 1 now"));

        RolloutControl control = start(rollout);
        first.awaitSize(2);
        assertThat(second.size.get()).isEqualTo(1);
        control.advance().join();
        second.awaitSize(2);
        assertThat(laptop.held().namespaceNames()).noneMatch(RolloutExcerpt::isPart);
        control.resume().join();

        assertThat(end(control)).contains("promoted", "2 nodes ran", "no check on client-");
        laptop.awaitSize(2);
    }

    @Test
    void shouldNameAnUnwellClientOnlyToThoseWhoMaySeeIt() {
        Application application = start(options("zebrafinch"));
        application.confab.check("quagga", () -> application.size.get() == 1);

        RolloutControl control = start(rollout("2").paused());

        assertThat(end(control)).contains("aborted", "client is unwell").doesNotContain("zebrafinch", "quagga");
        application.awaitSize(1);
        voter.awaitApplied(voter.map(ORDERS).put("later", "1").join().revision(), 1, PATIENCE)
                .join();
        RolloutEvidence evidence = SingleVoter.instanceOf(voter)
                .node()
                .surveys()
                .evidence(control.status().id())
                .join();
        assertThat(evidence.clients(client -> true))
                .map(one -> one.client().name() + ": " + one.reason())
                .containsExactly("zebrafinch: check quagga failed");
        assertThat(evidence.clients(client -> false)).isEmpty();
    }

    @Test
    void shouldSayWhyAClientIsPendingThatRequiresEvidenceOrMostlyFails() {
        Application application = start(options("orders").rolloutRequireEvidence(true));
        Requests requests = application.confab.requests();
        RolloutControl control = start(rollout("2").paused());
        application.awaitSize(2);
        awaitPending(control, "it requires evidence, and has none");

        IntStream.range(0, 20)
                .forEach(request -> requests.begin(null, "/", null).end(500));

        awaitPending(control, "most requests fail or are slow");
    }

    private static void awaitPending(RolloutControl control, String why) {
        await().atMost(PATIENCE).untilAsserted(() -> {
            Evidence evidence = control.evidence().join();
            assertThat(evidence.pending()).containsExactly("orders (client)");
            assertThat(evidence.unseen()).containsExactly(Map.entry("orders (client)", why));
        });
    }

    @Test
    void shouldAbortAValueThatFailsTheRequestsOfAClient() {
        Application application = start(options("orders"));
        Requests requests = application.confab.requests();
        IntStream.range(0, 1_000)
                .forEach(request -> requests.begin(null, "/", null).end(200));
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(rollout("2").preview().toString())
                        .contains("step 1")
                        .doesNotContain("no check"));
        RolloutControl control = start(rollout("2").put(ORDERS, "typo", "1").paused());
        await().atMost(PATIENCE).untilAsserted(() -> {
            Evidence evidence = control.evidence().join();
            assertThat(evidence.unseen()).containsExactly(Map.entry("orders (client)", "too few requests"));
            assertThat(evidence.unreadKeys()).containsExactly(Map.entry(ORDERS, List.of("typo")));
        });

        IntStream.range(0, 20)
                .forEach(request -> requests.begin(null, "/", null).end(500));

        assertThat(end(control)).contains("aborted", "client is unwell").doesNotContain("1000");
        RolloutEvidence evidence = SingleVoter.instanceOf(voter)
                .node()
                .surveys()
                .evidence(control.status().id())
                .join();
        assertThat(evidence.clients(client -> true).get(0).reason()).startsWith("server errors rose from 0 of 1000");
        application.awaitSize(1);
    }

    @Test
    void shouldGetNothingOfOtherTeamsAndNeedNoneOfTheirKeys() {
        TestSealKey key = TestSealKey.generate();
        voter.sealing(ORDERS).to(key.publicKey()).join();
        voter.sealing("prod/billing").to(TestSealKey.generate().publicKey()).join();
        Application application = start(options("orders").unseal(ORDERS, key.key()));

        RolloutControl control = start(
                rollout("2").put("prod/billing", "rate", "3").as("zebrafinch").paused());
        application.awaitSize(2);

        assertThat(new String(StateCodec.encode(application.held()), StandardCharsets.ISO_8859_1))
                .doesNotContain("billing", "zebrafinch", "client-");
        control.resume().join();
        assertThat(end(control))
                .contains("promoted")
                .endsWith(
                        "no node is known to read prod/billing rate; 1 node is left out for lack of the keys for prod/billing, prod/orders");
    }

    @Test
    void shouldGiveCandidatesToRequests() {
        Application application = start(options("orders"));
        Rollout rollout = rollout("2")
                .to(Audience.requests())
                .steps(Step.percent(50), Step.percent(100))
                .paused();

        RolloutControl control = start(rollout);
        await().atMost(PATIENCE).until(() -> requestsWithCandidate(application) > 0);

        assertThat(requestsWithCandidate(application)).isBetween(30L, 70L);
        assertThat(application.size.get()).isEqualTo(1);
        control.resume().join();
        await().atMost(PATIENCE)
                .until(() -> requestsWithCandidate(application) == 100
                        && control.status().phase() == RolloutPhase.PROMOTED);
    }

    private static long requestsWithCandidate(Application application) {
        return IntStream.range(0, 100)
                .filter(i -> application.size.get(Subject.of("user-" + i)) == 2)
                .count();
    }

    @Test
    void shouldStartWithItsCandidatesWithoutKeepingThemOnDisk() throws IOException {
        ConfabOptions.Builder options = options("orders").dataDirectory(home.resolve("data"));
        Application before = start(options);
        start(rollout("424242").paused());
        before.awaitSize(424242);
        before.confab.close();

        assertThat(filesIn("data"))
                .anyMatch(file -> file.toString().endsWith(".excerpt"))
                .allSatisfy(file ->
                        assertThat(file).content(StandardCharsets.ISO_8859_1).doesNotContain("424242"));
        assertThat(start(options.liveStartWithin(PATIENCE)).size.get()).isEqualTo(424242);
    }

    @Test
    void shouldNotRestartWithCandidatesThatCrashedIt() throws IOException {
        ConfabOptions.Builder options = options("orders").dataDirectory(home.resolve("data"));
        Application before = start(options);
        RolloutControl control = start(rollout("2").paused());
        before.awaitSize(2);
        Path trials = await().atMost(PATIENCE)
                .until(
                        () -> filesIn("data").stream()
                                .filter(file -> file.toString().endsWith(".trials"))
                                .findAny(),
                        Optional::isPresent)
                .orElseThrow();
        String asACrashLeavesIt = Files.readString(trials);
        before.confab.close();
        Files.writeString(trials, asACrashLeavesIt);

        assertThat(start(options.liveStartWithin(PATIENCE)).size.get()).isEqualTo(1);
        assertThat(end(control)).contains("aborted");
    }

    @Test
    void shouldReturnToTheStableValuesWhileTheUrlDoesNotAnswer() {
        Application application = start(options("orders"));
        start(rollout("2").paused());
        application.awaitSize(2);
        voter.close();

        application.confab.check("errors", () -> false);

        application.awaitSize(1);
        assertThat(application.confab.status().problem().orElseThrow()).contains("check errors failed");
    }

    @Test
    void shouldKeepItsCandidatesWhileTheOnlyNodeRestarts() {
        Application application = start(options("orders"));
        String id = rollout("2").paused().start().join();
        application.awaitSize(2);
        List<Integer> seen = new CopyOnWriteArrayList<>();
        application.size.onChange((before, now) -> seen.add(now));

        voter.close();
        voter = cluster.start(cluster.voter("voter"));
        voter.rollout(id).resume().join();

        assertThat(end(voter.rollout(id))).contains("promoted");
        application.confab.awaitListeners(PATIENCE);
        assertThat(seen).doesNotContain(1);
    }

    private static boolean hasRollout(Application application) {
        return application.held().namespaceNames().stream().anyMatch(RolloutExcerpt::isPart);
    }

    @Test
    void shouldSendNoMoreRequestsWithTheOptionWhileOnlyOtherLayersHaveRollouts() throws IOException {
        try (FaultyBalancer with = new FaultyBalancer(1, cluster.address);
                FaultyBalancer without = new FaultyBalancer(1, cluster.address)) {
            Application service = start(ConfabOptions.builder()
                    .node("service")
                    .client(cluster.orders(with.address()).rollouts()));
            start(ConfabOptions.builder().node("laptop").client(cluster.orders(without.address())));
            assertThat(end(start(rollout("2")))).contains("promoted");
            await().atMost(PATIENCE).during(Duration.ofSeconds(2)).until(() -> !hasRollout(service));
            with.bodies().clear();
            without.bodies().clear();

            for (int i = 0; i < 6; i++) {
                RolloutControl other = start(voter.rollout()
                        .put("prod/billing", "rate", "3")
                        .steps(Step.nodes(1))
                        .paused());
                await().during(Duration.ofSeconds(1)).until(() -> !hasRollout(service));
                other.abort().join();
            }

            int ofOneIdlePoll = 2; // with its report; the two clients are not in step
            assertThat(with.bodies()).hasSizeLessThanOrEqualTo(without.bodies().size() + ofOneIdlePoll);
        }
    }

    @Test
    void shouldNeedReports() {
        assertThatThrownBy(() -> cluster.orders(cluster.address).rollouts().reports(false))
                .hasMessageContaining("needs its reports");
    }

    private ConfabOptions.Builder options(String name) {
        return ConfabOptions.builder()
                .node(name)
                .client(cluster.orders(cluster.address).rollouts());
    }

    private Application start(ConfabOptions.Builder options) {
        Confab confab = cluster.start(options);
        return new Application(confab, confab.map(ORDERS).setting("size", Integer.class, 0));
    }

    private RolloutControl start(Rollout rollout) {
        return voter.rollout(rollout.start().join());
    }

    private Rollout rollout(String size) {
        return voter.rollout().put(ORDERS, "size", size).steps(Step.nodes(1)).observe(Duration.ofMillis(100));
    }

    private static String end(RolloutControl control) {
        return control.awaitEnd(PATIENCE).join().toString();
    }

    private List<Path> filesIn(String directory) throws IOException {
        try (Stream<Path> files = Files.list(home.resolve(directory).resolve("client"))) {
            return files.toList();
        }
    }
}
