package dev.confab;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.confab.access.Right;
import dev.confab.fixtures.FreePorts;
import dev.confab.gossip.wire.Address;
import dev.confab.model.NoQuorumException;
import dev.confab.model.Outcome;
import dev.confab.model.Token;
import dev.confab.rollout.Audience;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.Step;
import dev.confab.testing.TestAuthority;
import dev.confab.testing.TestSealKey;
import dev.confab.watch.Watch;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** Real pods after the orderly end of their cluster. Crashes and races around the claim are in {@code FoundingSimulationTest}. */
@Tag("slow")
final class ContinuationTest {

    @TempDir
    private Path home;

    private final List<Confab> nodes = new ArrayList<>();

    /** Keeps the addresses of closed pods, which refuse connections. */
    private final List<Address> service = new CopyOnWriteArrayList<>();

    private Path shared;
    private UnaryOperator<ConfabOptions.Builder> tuning = options -> options;

    @BeforeEach
    void mount() throws IOException {
        shared = Files.createDirectory(home.resolve("shared"));
    }

    @AfterEach
    void close() {
        nodes.parallelStream().forEach(Confab::close);
    }

    @Test
    @Execution(CONCURRENT)
    void shouldGoOnWithEverythingBesideATenantThatMissesNoChange() {
        // given
        TestSealKey key = TestSealKey.generate();
        tuning = options -> options.tls(TestAuthority.tls(TestAuthority.VOTER).voters(TestAuthority.VOTER))
                .unseal("vault", key.key());
        Confab old = found();
        Confab tenant = ready(
                follower("tenant", service).tls(TestAuthority.tls("orders").voters(TestAuthority.VOTER)));
        long first = put(old, "first").revision();
        old.map("app").label("release").join();
        old.sealing("vault").to(key.publicKey()).join();
        old.map("vault").put("password", "secret").join();
        old.access().grant("cert:orders", "orders", Right.WRITE).join();
        old.access().enforce().join();
        old.map("web").put("temporary", "yes", Duration.ofHours(1)).join();
        String rollout = old.rollout()
                .put("web", "login", "new")
                .to(Audience.requests())
                .steps(Step.percent(50))
                .start()
                .join();
        RolloutPhase phase = old.rollout(rollout).status().phase();
        Token last = put(old, "last").token();
        tenant.awaitAtLeast(last, PATIENCE).join();
        List<String> heard = new CopyOnWriteArrayList<>();
        tenant.map("app")
                .listen(
                        Watch.key("key"),
                        event -> heard.add(event.changes().get(0).newValue().orElseThrow()));

        // when
        old.close();
        Confab next = ready(pod("next").liveWithin(Duration.ofMinutes(10)));
        List.of("1", "2", "3").forEach(value -> put(next, value));

        // then
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(heard).containsExactly("1", "2", "3"));
        assertThat(next.head().epoch().counter()).isEqualTo(2);
        assertThat(next.map("app").at(first).get("key")).contains("first");
        assertThat(next.map("app").at("release").get("key")).contains("first");
        assertThat(next.map("vault").get("password")).contains("secret");
        assertThat(next.pending()).hasSize(1);
        assertThat(next.rollout(rollout).status().phase()).isEqualTo(phase);
        assertThat(next.awaitAtLeast(last, PATIENCE).join()).isGreaterThan(last.revision());
        List<Long> resumed = new CopyOnWriteArrayList<>();
        next.map("app")
                .listen(Watch.key("key").after(1, old.head().revision()), event -> resumed.add(event.revision()));
        await().atMost(PATIENCE).until(() -> resumed.size() == 3);
        tenant.map("orders").put("pool", "5").join();
        assertThatThrownBy(() -> put(tenant, "forbidden")).hasStackTraceContaining("cert:orders");
    }

    @Test
    @Execution(CONCURRENT)
    void shouldLetAReturningLastVoterLeadOnlyByAClaim() throws IOException {
        found().close();
        Confab returned = ready(pod("first"));
        put(returned, "alone");
        assertThat(returned.head().epoch().counter()).isEqualTo(2);
        assertThat(home.resolve("first/ledger")).doesNotExist();
        returned.close();
        Confab next = ready(pod("next"));
        put(next, "elsewhere");

        List<Address> cutOff = new CopyOnWriteArrayList<>();
        Confab late = ready(pod("first", cutOff));
        assertThatThrownBy(() -> late.map("app")
                        .within(Duration.ofSeconds(2))
                        .put("key", "lost")
                        .join())
                .hasCauseInstanceOf(NoQuorumException.class);

        service.addAll(cutOff);
        Confab third = ready(pod("third"));
        await().atMost(PATIENCE)
                .until(() -> Stream.of(next, late, third)
                        .allMatch(pod -> pod.status().isVoter()));
        assertThat(late.map("app").get("key")).contains("elsewhere");
        await().atMost(PATIENCE).until(() -> Files.notExists(home.resolve("first/ledger-2")));

        late.close();
        Files.writeString(home.resolve("first/closed"), "damaged");
        assertThatThrownBy(() -> start(pod("first"))).hasMessageContaining("whether it may lead");
    }

    @Test
    @Execution(CONCURRENT)
    void shouldWaitForASilentAddressAndMeanwhileNotBeReadyWithAnOldCopy() throws IOException {
        // given
        Confab old = found();
        put(old, "old");
        ready(follower("other", service).dataDirectory(home.resolve("other"))).close();
        put(old, "new");
        old.close();
        Confab other = ready(follower("other", service).dataDirectory(home.resolve("other")));

        Confab next;
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            // when
            service.add(new Address("127.0.0.1", silent.getLocalPort()));
            next = start(pod("next"));

            // then
            awaitWaiting(next, silent.getLocalPort() + " does not answer");
            service.removeIf(address -> address.port() == silent.getLocalPort());
        }
        assertThat(next.awaitReady(PATIENCE).map("app").get("key")).contains("new");
        await().atMost(PATIENCE).until(() -> other.map("app").get("key", "").equals("new"));
    }

    @Test
    @Execution(CONCURRENT)
    void shouldNotBeReadyBelowTheNewestBackupAfterACrash() throws IOException {
        Confab old = found();
        ready(follower("other", service).dataDirectory(home.resolve("other"))).close();
        long newest = put(old, "new").revision();
        old.close();
        Path heartbeat = shared.resolve("shop.g000001.heartbeat");
        Files.writeString(heartbeat, Files.readString(heartbeat).replace("=true", "=false"));
        service.clear();
        ready(follower("other", service).dataDirectory(home.resolve("other")));

        Confab next = start(pod("next").liveWithin(Duration.ofSeconds(3)));

        awaitWaiting(next, "which has revision " + newest, "confab recover --backups " + shared);
    }

    /** The pods on the copy reach the same counter of epochs as the living cluster, and then a higher one. */
    @Test
    @Execution(CONCURRENT)
    void shouldNeverOverwriteALivingClusterFromACopyOfItsDirectory() throws IOException {
        // given
        found().close();
        Path copy = Files.createDirectory(home.resolve("copy"));
        try (Stream<Path> files = Files.list(shared)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }
        Confab living = ready(pod("living"));
        put(living, "kept");

        for (String name : List.of("same", "higher")) {
            // when
            List<Address> apart = new CopyOnWriteArrayList<>();
            Confab rival = ready(pod(name, apart).backups(copy).closeWithin(Duration.ofSeconds(8)));
            put(rival, name);
            apart.addAll(service);

            // then
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(List.of(living, rival))
                            .allSatisfy(pod -> assertThat(pod.status().problem().orElse(""))
                                    .contains(
                                            "two clusters", rival.head().epoch().toString())));
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThatThrownBy(
                                    () -> rival.promote("living").join())
                            .hasStackTraceContaining("no state of their epoch"));
            rival.close();
            living.sync().join();
            assertThat(living.map("app").get("key")).contains("kept");
        }
    }

    private static void awaitWaiting(Confab pod, String... words) {
        await().atMost(PATIENCE)
                .untilAsserted(() ->
                        assertThatThrownBy(() -> pod.awaitReady(Duration.ZERO)).hasMessageContainingAll(words));
    }

    private static Outcome.Committed put(Confab node, String value) {
        return node.map("app").put("key", value).join();
    }

    private Confab found() {
        return ready(pod("first").founders(1));
    }

    private ConfabOptions.Builder pod(String name) {
        return pod(name, service);
    }

    private ConfabOptions.Builder pod(String name, List<Address> listed) {
        return tuning.apply(follower(name, listed)
                .founders(3)
                .dataDirectory(home.resolve(name))
                .backups(shared));
    }

    private static ConfabOptions.Builder follower(String name, List<Address> listed) {
        String address = FreePorts.address();
        listed.add(Address.parse(address));
        return ConfabOptions.builder()
                .cluster("shop")
                .node(name)
                .listen(address)
                .discovery(() -> listed)
                .liveStartWithin(Duration.ZERO)
                .writeDeadline(PATIENCE);
    }

    private Confab ready(ConfabOptions.Builder options) {
        return start(options).awaitReady(PATIENCE);
    }

    private Confab start(ConfabOptions.Builder options) {
        Confab node = Confab.start(options.build());
        nodes.add(node);
        return node;
    }
}
