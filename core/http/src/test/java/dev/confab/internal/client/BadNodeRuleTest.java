package dev.confab.internal.client;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.Durability;
import dev.confab.fixtures.FreePorts;
import dev.confab.fixtures.Programs;
import dev.confab.fixtures.SeededTest;
import dev.confab.fixtures.WideAreaNetwork;
import dev.confab.http.HttpApi;
import dev.confab.runtime.Connection;
import dev.confab.testing.Sleep;
import dev.confab.testing.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Once a node knows that it is stale, starts avoid it. If new connections reach a healthy node, a change arrives within 25 s. Three
 * voters serve clients behind the manual's nginx file and behind a balancer of TCP connections. The seed chooses
 * the bad node, and when it fails.
 */
@Tag("system")
@EnabledOnOs(OS.LINUX)
final class BadNodeRuleTest {
    private static final Duration CHANGE_MAX = Duration.ofSeconds(25);
    private static final int NODES = 3;

    private final WideAreaNetwork network = new WideAreaNetwork();
    private final List<String> listening = FreePorts.addresses(NODES);
    private final List<String> apis = FreePorts.addresses(NODES);
    private final List<String> seeds = new ArrayList<>();
    private final List<TcpRelay> machines = new ArrayList<>();
    private final List<Confab> nodes = new ArrayList<>();
    private final List<Confab> clients = new ArrayList<>();
    private final List<AutoCloseable> started = new ArrayList<>(List.of(network));
    private TcpRelay balancer;
    private TcpRelay beforeNginx;
    private int bad;
    private int value;

    @TempDir
    private Path home;

    @BeforeEach
    void start() throws IOException {
        Programs.assumeRuns("nginx", "-v");
        Files.writeString(home.resolve("token"), SingleVoter.TOKEN);
        for (int i = 0; i < NODES; i++) {
            seeds.add(network.relay(name(i), listening.get(i)));
            machines.add(closedLater(new TcpRelay(List.of(apis.get(i)))));
        }
        IntStream.range(0, NODES).forEach(i -> nodes.add(launch(i, name(i))));
        await().atMost(PATIENCE).until(() -> nodes.stream().allMatch(node -> node.connection() == Connection.READY));
        balancer = closedLater(
                new TcpRelay(machines.stream().map(TcpRelay::address).toList()));
        beforeNginx = closedLater(new TcpRelay(List.of(startNginx())));
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : started) {
            each.close();
        }
    }

    @SeededTest(1)
    void shouldOutlastANodeThatDies(long seed) throws IOException {
        runClients(seed);
        machines.get(bad).close();
        cutOff();

        assertChangesArrive();
        assertStartsHaveThePresentValue();
    }

    @SeededTest(1)
    void shouldOutlastANodeThatFreezes(long seed) {
        runClients(seed);
        machines.get(bad).freeze();
        cutOff();
        balancer.remove(machines.get(bad).address());

        assertChangesArrive();
        assertStartsHaveThePresentValue();
    }

    @SeededTest(1)
    void shouldOutlastANodeThatLosesItsPackets(long seed) throws IOException {
        runClients(seed);
        machines.get(bad).losePackets();
        cutOff();
        balancer.remove(machines.get(bad).address());

        assertChangesArrive();
        assertStartsHaveThePresentValue();
    }

    @SeededTest(1)
    void shouldOutlastANodeThatIsCutOff(long seed) {
        runClients(seed);
        cutOff();

        assertChangesArrive();
        await().atMost(PATIENCE)
                .until(() -> !SingleVoter.instanceOf(nodes.get(bad)).health().isLive());
        assertStartsHaveThePresentValue();
    }

    @SeededTest(1)
    void shouldOutlastANodeThatReturnsWithAnOlderDisk(long seed) throws IOException {
        runClients(seed);
        nodes.get(bad).close();
        ClientStartTest.copyDirectory(home.resolve(name(bad)), home.resolve("older"));
        try (Confab newer = launch(bad, name(bad))) {
            assertChangesArrive();
            await().atMost(PATIENCE).until(() -> valueOf(newer) == value);
        }
        cutOff(); // or it would catch up at once
        assertThat(valueOf(launch(bad, "older").awaitReady(PATIENCE))).isLessThan(value);

        assertChangesArrive();
        assertStartsHaveThePresentValue();
    }

    @Test
    void shouldOpenNoConnectionForAChange() {
        runClients(1);
        Sleep.atLeast(Poller.WAIT_MAX.plusSeconds(3));
        int before = balancer.connections() + beforeNginx.connections();

        assertChangesArrive();

        await().during(Duration.ofSeconds(1)).until(() -> balancer.connections() + beforeNginx.connections() == before);
    }

    private void runClients(long seed) {
        Random random = new Random(seed);
        bad = random.nextInt(NODES);
        for (int i = 0; i < 2 * NODES; i++) {
            clients.add(startClient(balancer));
            clients.add(startClient(beforeNginx));
        }
        assertChangesArrive();
        Sleep.atLeast(Duration.ofMillis(random.nextLong(Poller.WAIT_MAX.toMillis())));
    }

    private void cutOff() {
        IntStream.range(0, NODES).filter(i -> i != bad).forEach(i -> network.cut("r" + bad, "r" + i));
    }

    private void assertChangesArrive() {
        for (int i = 0; i < 2; i++) {
            nodes.get((bad + 1) % NODES)
                    .map("prod")
                    .put("a", Integer.toString(++value))
                    .join();
            await().atMost(CHANGE_MAX)
                    .untilAsserted(() ->
                            assertThat(clients).map(BadNodeRuleTest::valueOf).containsOnly(value));
        }
    }

    private void assertStartsHaveThePresentValue() {
        for (TcpRelay entry : List.of(balancer, beforeNginx)) {
            for (int i = 0; i < 2 * NODES; i++) {
                assertThat(valueOf(startClient(entry))).isEqualTo(value);
            }
        }
    }

    private static int valueOf(Confab confab) {
        return Integer.parseInt(confab.map("prod").get("a", "0"));
    }

    private Confab startClient(TcpRelay entry) {
        ClientOptions client = ClientOptions.of("https://localhost:" + entry.port(), "prod/orders")
                .authority(TestAuthority.authority())
                .tokenFile(home.resolve("token"));
        return closedLater(Confab.start(ConfabOptions.builder()
                        .client(client)
                        .liveStartWithin(PATIENCE)
                        .build()))
                .awaitReady(PATIENCE);
    }

    /** Each node has a region of its own. */
    private static String name(int node) {
        return "r" + node + "-1";
    }

    private Confab launch(int node, String directory) {
        return closedLater(Confab.start(ConfabOptions.builder()
                .node(name(node))
                .listen(listening.get(node))
                .advertise(seeds.get(node))
                .seeds(seeds)
                .dataDirectory(home.resolve(directory))
                .durability(Durability.PROCESS)
                .writeDeadline(PATIENCE)
                .httpApi(HttpApi.on(apis.get(node))
                        .tls(TestAuthority.certificate("localhost"), TestAuthority.key("localhost"))
                        .layersToken("orders", home.resolve("token"), "prod/orders"))
                .build()));
    }

    /** Returns its address. */
    private String startNginx() throws IOException {
        String address = FreePorts.address();
        Process nginx = Nginx.startAsInTheManual(
                home, address, machines.stream().map(TcpRelay::address).toList());
        started.add(0, () -> nginx.destroyForcibly().waitFor());
        return address;
    }

    private <T extends AutoCloseable> T closedLater(T resource) {
        started.add(0, resource);
        return resource;
    }
}
