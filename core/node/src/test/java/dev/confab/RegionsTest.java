package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.confab.fixtures.FreePorts;
import dev.confab.fixtures.WideAreaNetwork;
import dev.confab.rollout.Step;
import dev.confab.runtime.Connection;
import dev.confab.testing.Members;
import dev.confab.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** Real nodes in three regions. */
@Tag("slow")
final class RegionsTest {

    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final List<String> ONE_IN_EACH = List.of("ap-1", "eu-1", "us-1");

    private final WideAreaNetwork network = new WideAreaNetwork();
    private final Map<String, Confab> nodes = new TreeMap<>();
    private final Map<String, String> listening = new HashMap<>();
    private final Map<String, String> advertised = new HashMap<>();
    private List<String> seeds = List.of();
    private UnaryOperator<ConfabOptions.Builder> tuning = options -> options.electionTimeout(TestCluster.STEADY);

    @TempDir
    private Path home;

    @AfterEach
    void close() throws IOException {
        network.heal();
        nodes.values().parallelStream().forEach(Confab::close);
        network.close();
    }

    @Test
    @Execution(CONCURRENT)
    void shouldSpreadTheVotersAroundOneThatWasPromotedUnderAnotherLeader() {
        tuning = options -> options.electionTimeout(TestCluster.STEADY).voterPatience(Duration.ofSeconds(1));
        found(List.of("eu-1", "eu-2", "eu-3"));
        assertThat(node("eu-1").status().fatalLosses()).containsExactly("region=eu");
        node("eu-1").promote("eu-2").join();
        lead("eu-3");

        join("ap-1", "us-1");

        await().atMost(PATIENCE).untilAsserted(() -> {
            Status status = node("eu-2").status();
            assertThat(status.voters()).containsExactly("ap-1", "eu-2", "us-1");
            assertThat(status.survives()).containsExactly("region");
        });
    }

    /** The value takes five seconds to each voter, which is longer than the longest wait for a leader. */
    @Test
    @Execution(CONCURRENT)
    void shouldKeepItsLeaderAndNotPushALargeValueBetweenRegions() {
        tuning = options -> options.electionTimeout(Duration.ofSeconds(2));
        found(ONE_IN_EACH);
        join("eu-2", "us-2", "us-3");
        long term = node("eu-1").status().term();
        String value = "x".repeat(55_000);
        network.shape(Duration.ofMillis(40), 11_000);
        long bytes = network.crossedBytes();

        node("eu-2").map("shop").put("large", value).join();

        await().atMost(PATIENCE)
                .until(() -> nodes.values().stream()
                        .allMatch(node -> node.map("shop").get("large").isPresent()));
        assertThat(node("eu-1").status().term()).isEqualTo(term);
        // Two copies and the heartbeats, and on a busy machine a pull for each region. Pushes would add four.
        assertThat(network.crossedBytes() - bytes).isLessThan(6L * value.length());
    }

    @Test
    @Execution(CONCURRENT)
    void shouldNameTheNodesOfARegionThatIsCutOffAlsoOnANewNode() {
        found(ONE_IN_EACH);
        join("eu-2", "us-2");
        String id = node("eu-1")
                .rollout()
                .put("shop", "flag", "on")
                .steps(Step.label("region", "us"), Step.label("region", "eu"))
                .paused()
                .start()
                .join();
        await().atMost(PATIENCE).until(() -> holders().equals(List.of("us-1", "us-2")));

        network.cut("us", "eu");
        network.cut("us", "ap");

        await().atMost(PATIENCE)
                .until(() -> node("eu-1").rollout(id).status().cutOffHolders().equals(List.of("us-1", "us-2")));
        await().atMost(PATIENCE)
                .until(() -> Stream.of("eu-1", "ap-1")
                        .allMatch(name -> node(name).vanishedNodes().size() == 2));
        assertThat(node("eu-1").status().fatalLosses()).containsExactly("region=ap", "region=eu");
        Confab newcomer = start("eu-3");
        await().atMost(PATIENCE).until(() -> newcomer.vanishedNodes().equals(List.of("us-1", "us-2")));

        network.heal();

        await().atMost(PATIENCE)
                .until(() -> holders().isEmpty() && newcomer.vanishedNodes().isEmpty());
    }

    @Test
    @Execution(CONCURRENT)
    void shouldSayThatItCannotReachTheLeaderUntilAnotherLeads() {
        found(ONE_IN_EACH);
        join("us-2");
        List<Confab> us = List.of(node("us-1"), node("us-2"));

        network.cut("us", "eu");

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(us).map(Confab::status).allSatisfy(status -> {
                    assertThat(status.problem().orElse("")).contains("cannot reach the leader");
                    assertThat(status.connection()).isEqualTo(Connection.DEGRADED);
                }));

        lead("ap-1");

        await().atMost(PATIENCE)
                .until(() -> us.stream().allMatch(node -> node.status().connection() == Connection.READY));
        assertThat(node("us-2").map("shop").put("key", "value")).succeedsWithin(PATIENCE);
    }

    private List<String> holders() {
        return nodes.keySet().stream()
                .filter(name -> node(name).map("shop").get("flag").isPresent())
                .toList();
    }

    private void found(List<String> founders) {
        seeds = founders.stream().map(this::address).toList();
        Members.awaitFounded(founders.stream().map(this::start).toList());
        lead("eu-1");
    }

    /** Another voter may win the election. */
    private void lead(String name) {
        await().atMost(PATIENCE).ignoreExceptions().until(() -> {
            node(name).transferLeadership(name).join();
            return node(name).leader().equals(Optional.of(name));
        });
    }

    private void join(String... names) {
        Stream.of(names).map(this::start).toList().forEach(node -> node.awaitReady(PATIENCE));
        Members.awaitKnown(List.copyOf(nodes.values()));
    }

    private String address(String name) {
        return advertised.computeIfAbsent(
                name, any -> network.relay(name, listening.computeIfAbsent(name, node -> FreePorts.address())));
    }

    private Confab start(String name) {
        ConfabOptions.Builder options = ConfabOptions.builder()
                .cluster("test")
                .node(name)
                .advertise(address(name))
                .listen(listening.get(name))
                .seeds(seeds)
                .dataDirectory(home.resolve(name))
                .label("region", WideAreaNetwork.regionOf(name))
                .writeDeadline(TestCluster.PATIENCE);
        nodes.put(name, Confab.start(tuning.apply(options).build()));
        return node(name);
    }

    private Confab node(String name) {
        return nodes.get(name);
    }
}
