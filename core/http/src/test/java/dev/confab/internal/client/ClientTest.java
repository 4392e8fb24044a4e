package dev.confab.internal.client;

import static dev.confab.testing.TestCluster.PATIENCE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.Freshness;
import dev.confab.LayeredMap;
import dev.confab.format.ConfigFormat;
import dev.confab.model.ImportMode;
import dev.confab.model.StaleViewException;
import dev.confab.model.Token;
import dev.confab.runtime.Connection;
import dev.confab.schema.Rule;
import dev.confab.schema.ValueKind;
import dev.confab.sealing.SealedException;
import dev.confab.settings.Flag;
import dev.confab.settings.Setting;
import dev.confab.settings.Subject;
import dev.confab.testing.LogCapture;
import dev.confab.testing.TestSealKey;
import dev.confab.watch.Watch;
import dev.confab.watch.WatchEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client that runs: what it reads, and what it says of itself. */
@Tag("cluster")
@Tag("slow")
final class ClientTest {

    @TempDir
    Path home;

    private final TestSealKey key = TestSealKey.generate();
    private SingleVoter cluster;
    private Confab voter;

    @BeforeEach
    void start() throws IOException {
        cluster = new SingleVoter(home);
        voter = cluster.start(cluster.voter("voter"));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void shouldFollowASettingThroughItsLayersAndKeepTheLastGoodValue() {
        Confab client = cluster.start(cluster.client());
        Setting<Integer> size = client.layered("prod", "orders").setting("size", Integer.class, 0);

        voter.map("global").put("size", "1").join();
        await().until(() -> size.get() == 1);
        voter.map("prod/orders").put("size", "2").join();
        client.awaitListeners(PATIENCE);
        assertThat(size.get()).isEqualTo(2);

        voter.map("prod/orders").put("size", "many").join();
        client.awaitListeners(PATIENCE);
        assertThat(size.get()).isEqualTo(2);
        assertThat(client.status().rejectedValues()).singleElement().asString().contains("over global is not taken");
        assertThat(metric(client, "confab_rejected_values")).isEqualTo("1");
    }

    @Test
    void shouldAnswerAFlagAsTheNodeDoes() {
        Confab client = cluster.start(cluster.client());
        Flag<String> here = client.layered("prod", "orders").flag("theme", String.class, "none");
        Flag<String> there = voter.layered("prod", "orders").flag("theme", String.class, "none");

        voter.map("prod/orders")
                .put("flags.theme", "red if id = ${testers}; blue for 30%; grey")
                .join();
        voter.map("global").put("testers", "1, 2").join();
        client.awaitListeners(PATIENCE);

        List<Subject> subjects =
                LongStream.range(0, 1_000).mapToObj(Subject::of).toList();
        assertThat(subjects.stream().map(here::get))
                .contains("red", "blue", "grey")
                .isEqualTo(subjects.stream().map(there::get).toList());
    }

    @Test
    void shouldTellAListenerOfAWholeTransactionAndNothingOfOtherNamespaces() {
        Confab client = cluster.start(cluster.client());
        List<WatchEvent> events = new CopyOnWriteArrayList<>();
        client.layered("prod", "orders").listen(Watch.namespace(), events::add);
        client.map("global").listen(Watch.namespace(), events::add);

        voter.map("prod/neighbour").put("a", "0").join();
        client.awaitListeners(PATIENCE);
        assertThat(client.token()).isEqualTo(voter.token());
        voter.transaction()
                .put("prod", "a", "1")
                .put("prod/orders", "b", "2")
                .commit()
                .join();
        client.awaitListeners(PATIENCE);

        assertThat(events).singleElement().satisfies(event -> {
            assertThat(event.kind()).isEqualTo(WatchEvent.Kind.DIFFERENCE);
            assertThat(event.keys()).containsExactly("a", "b");
            assertThat(event.revision()).isEqualTo(voter.head().revision());
        });
    }

    @Test
    void shouldHaveListsOrderAndRules() throws IOException {
        Confab client = cluster.start(cluster.client());
        voter.map("prod").list("hosts").put(List.of("a", "b", "c")).join();
        voter.map("prod/orders").list("hosts").put(List.of("d")).join();
        Path file = Files.writeString(home.resolve("routes.yaml"), "routes:\n  z: 1\n  a: 2\n");
        voter.map("global").importFile(file, ImportMode.MERGE).join();
        voter.schema("prod")
                .set(Rule.of("size").max("9").type(ValueKind.INTEGER).build())
                .join();
        client.awaitAtLeast(voter.token(), PATIENCE).join();

        assertThat(client.map("prod").list("hosts").items()).containsExactly("a", "b", "c");
        assertThat(client.layered("prod", "orders").toMap()).containsOnlyKeys("hosts[0]", "routes.a", "routes.z");
        assertThat(client.map("global").export(ConfigFormat.PROPERTIES)).containsSubsequence("routes.z", "routes.a");
        assertThat(client.schema("prod").rules())
                .hasSize(1)
                .isEqualTo(voter.schema("prod").rules());
    }

    @Test
    void shouldWarnOfAnAddedLayerUntilItHasAKey() {
        List<String> layers = List.of("prod/orders", "shared/kafka", "prod", "global");
        voter.map("shared/kafkas").put("brokers", "secret").join();
        Confab client = cluster.start(
                cluster.client().client(cluster.orders(cluster.address).layers(layers)));
        try (LogCapture log = new LogCapture()) {
            LayeredMap map = client.layered("prod", "orders").withLayers(layers);

            await().untilAsserted(() -> assertThat(log.lines())
                    .anyMatch(line -> line.contains("the added layer shared/kafka never had a key; check")));
            assertThat(problem(client)).contains("shared/kafka never had a key");
            voter.map("shared/kafka").put("brokers", "k1").join();
            await().until(() -> map.get("brokers", "").equals("k1"));
            assertThat(problem(client)).isEmpty();
        }
    }

    @Test
    void shouldOpenSealedValuesOnlyWithTheKey() throws IOException {
        voter.sealing("prod").to(key.publicKey()).join();
        voter.map("prod/orders").put("password", "hunter2").join();
        Confab without = cluster.start(cluster.client());
        ConfabOptions.Builder options =
                cluster.client().unseal("prod", key.key()).dataDirectory(home.resolve("orders"));
        try (Confab client = cluster.start(options)) {
            assertThat(client.map("prod/orders").get("password")).contains("hunter2");
        }
        voter.close();

        assertThatThrownBy(() -> without.map("prod/orders").get("password")).isInstanceOf(SealedException.class);
        assertThat(cluster.start(options).map("prod/orders").get("password")).contains("hunter2");
        assertThat(Files.readString(ClientStartTest.copyIn(home.resolve("orders")), ISO_8859_1))
                .contains("password")
                .doesNotContain("hunter2");
    }

    @Test
    void shouldIgnoreAKeyForAPrefixOutsideItsLayers() {
        voter.sealing("staging").to(key.publicKey()).join();
        voter.sealing("prod").to(key.publicKey()).join();
        voter.map("prod").put("password", "hunter2").join();

        Confab client =
                cluster.start(cluster.client().unseal("staging", key.key()).unseal("prod", key.key()));

        assertThat(client.map("prod").get("password")).contains("hunter2");
        assertThat(problem(client)).isEmpty();
    }

    @Test
    void shouldNotKeepATemporaryValueInPlaceOfOneThatItCannotOpen() {
        TestSealKey later = TestSealKey.generate();
        voter.close();
        voter = cluster.start(cluster.voter("voter").unseal("prod", key.key()).unseal("prod", later.key()));
        voter.sealing("prod").to(key.publicKey()).join();
        voter.map("prod").put("password", "lasting").join();
        voter.sealing("prod").to(later.publicKey()).join();
        voter.map("prod").put("password", "temporary", Duration.ofHours(1)).join();
        Confab client = cluster.start(cluster.client().unseal("prod", later.key()));
        assertThat(client.map("prod").get("password")).contains("temporary");

        voter.map("prod").put("password", "temporary", Duration.ofSeconds(1)).join();
        await().until(() -> voter.map("prod").get("password", "").equals("lasting"));
        client.awaitAtLeast(voter.token(), PATIENCE).join();

        assertThatThrownBy(() -> client.map("prod").get("password")).isInstanceOf(SealedException.class);
    }

    @Test
    void shouldReachARevisionOfAnotherNamespaceBeforeItsPollEnds() {
        Confab client = cluster.start(cluster.client());
        long revision = voter.map("prod/neighbour").put("a", "1").join().revision();
        Token token = voter.token();
        Token never = new Token(token.cluster(), token.epochCounter(), token.epochMark(), revision + 100);

        assertThat(client.awaitAtLeast(token, Poller.WAIT_MAX.dividedBy(2)).join())
                .isEqualTo(revision);
        assertThat(client.token()).isEqualTo(token);
        assertThatThrownBy(client.awaitAtLeast(never, Duration.ofMillis(100))::join)
                .hasCauseInstanceOf(StaleViewException.class);
    }

    @Test
    void shouldReportAChangeThatNoPollHasBrought() throws IOException {
        try (FaultyBalancer balancer = new FaultyBalancer(1, cluster.address)) {
            balancer.holdPolls();
            long first = voter.map("global").put("size", "1").join().revision();
            Confab client = cluster.start(cluster.client().client(cluster.orders(balancer.address())));
            await().until(() -> clientsThatApplied(first).contains("orders"));

            long second = voter.map("global").put("size", "2").join().revision();
            client.awaitListeners(PATIENCE);

            assertThat(clientsThatApplied(second)).containsExactly("orders");
        }
    }

    private List<String> clientsThatApplied(long revision) {
        return voter.awaitApplied(revision, 1, PATIENCE).join().clients().applied();
    }

    @Test
    void shouldSayHowOldItsViewIsInAnOutage() {
        Duration liveWithin = Duration.ofSeconds(3);
        voter.map("prod").put("a", "1").join();
        Confab client = cluster.start(cluster.client().liveWithin(liveWithin));
        await().until(() -> client.connection() == Connection.READY);
        List<Connection> states = new CopyOnWriteArrayList<>();
        client.listenToConnection(event -> states.add(event.now()));

        voter.close();
        await().until(() -> client.connection() == Connection.ISOLATED);
        assertThat(client.freshness())
                .isInstanceOfSatisfying(
                        Freshness.Delayed.class,
                        delayed -> assertThat(delayed.age().orElseThrow()).isGreaterThan(liveWithin));
        assertThat(problem(client)).contains(cluster.address + " did not answer");
        assertThat(client.map("prod").get("a")).contains("1");
        assertThatThrownBy(() -> client.map("prod").bounded(liveWithin).get("a"))
                .isInstanceOf(StaleViewException.class);
        assertThat(Double.parseDouble(metric(client, "confab_view_age_seconds")))
                .isGreaterThan(3);

        cluster.start(cluster.voter("voter"));
        assertThat(client.awaitLive(PATIENCE)).isInstanceOf(Freshness.Live.class);
        await().untilAsserted(() -> assertThat(states).containsSubsequence(Connection.ISOLATED, Connection.READY));
        await().until(() -> problem(client).isEmpty());
    }

    @Test
    void shouldHaveNoMetricsOfANode() {
        Confab client = cluster.start(cluster.client());

        assertThat(metric(client, "confab_revision"))
                .isEqualTo(Long.toString(client.head().revision()));
        assertThat(client.metrics().prometheusText())
                .doesNotContain("confab_voters", "confab_leader_known", "confab_writes");
    }

    @Test
    void shouldKeepItsValuesWhileItsTokenIsRefusedAndTakeTheNextOne() throws IOException {
        voter.map("prod").put("a", "1").join();
        Confab client = cluster.start(cluster.client().liveWithin(Duration.ofSeconds(2)));

        Files.writeString(cluster.acceptedToken, "n".repeat(32));
        await().until(() -> problem(client).contains("answers 401"));
        voter.map("prod").put("a", "2").join();
        assertThatThrownBy(() -> client.awaitListeners(PATIENCE)).hasMessageContaining("answers 401");
        assertThat(client.map("prod").get("a")).contains("1");

        Files.writeString(cluster.sentToken, "n".repeat(32));
        await().until(() ->
                client.map("prod").get("a", "").equals("2") && problem(client).isEmpty());
    }

    @Test
    void shouldLeaveNoThreadIfClosedDuringAPoll() throws IOException {
        try (FaultyBalancer balancer = new FaultyBalancer(1, cluster.address)) {
            Confab client = cluster.start(cluster.client().node("closing").client(cluster.orders(balancer.address())));
            await().during(Duration.ofMillis(200)).until(() -> balancer.openRequests() > 0);
            assertThat(threadsOf("closing")).isNotEmpty();

            assertEndsSoon(client);
        }
    }

    @Test
    void shouldLeaveNoThreadIfClosedWhileAnAnswerWaitsForTheLoop() {
        Confab client = cluster.start(cluster.client().node("closing").closeWithin(Duration.ofSeconds(5)));
        CompletableFuture<Void> stall = SingleVoter.stall(client);
        voter.map("prod").put("a", "1").join();
        await().until(() -> threadsOf("closing").values().stream()
                .flatMap(Stream::of)
                .anyMatch(frame -> frame.getMethodName().equals("onLoop")));

        client.close();

        await().atMost(Duration.ofSeconds(2))
                .until(() -> threadsOf("closing-requests").isEmpty());
        stall.complete(null);
        assertEndsSoon(client);
    }

    private static void assertEndsSoon(Confab client) {
        await().atMost(Poller.WAIT_MAX.dividedBy(2)).until(() -> {
            client.close();
            return threadsOf("closing").isEmpty();
        });
        assertThat(client.connection()).isEqualTo(Connection.CLOSED);
    }

    private static Map<Thread, StackTraceElement[]> threadsOf(String name) {
        Map<Thread, StackTraceElement[]> threads = new HashMap<>(Thread.getAllStackTraces());
        threads.keySet().removeIf(thread -> !thread.getName().startsWith("confab-" + name));
        return threads;
    }

    static String problem(Confab client) {
        return client.status().problem().orElse("");
    }

    static String metric(Confab client, String name) {
        return client.metrics()
                .prometheusText()
                .lines()
                .filter(line -> line.startsWith(name))
                .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                .findFirst()
                .orElseThrow();
    }
}
