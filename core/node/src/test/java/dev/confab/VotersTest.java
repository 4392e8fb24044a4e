package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.confab.fixtures.FreePorts;
import dev.confab.runtime.PeerEvent;
import dev.confab.testing.Members;
import dev.confab.testing.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** Voters that die, leave and come, on real nodes. */
@Tag("slow")
final class VotersTest {

    private static final Duration LONG = Duration.ofSeconds(60);

    @TempDir
    private Path home;

    private final List<Confab> guests = new ArrayList<>();
    private TestCluster cluster;
    private Duration patience;

    private void start(Duration allHave) {
        patience = allHave;
        cluster = TestCluster.of(home, 3)
                .tuned(options -> options.voterPatience(patience).writeDeadline(Duration.ofSeconds(20)))
                .startAll();
    }

    private Confab guest(String name, boolean hasDisk) {
        return guest(name, options -> hasDisk ? options.dataDirectory(home.resolve(name)) : options);
    }

    private Confab guest(String name, UnaryOperator<ConfabOptions.Builder> tuning) {
        ConfabOptions.Builder options = ConfabOptions.builder()
                .cluster("test")
                .node(name)
                .seeds(cluster.addresses())
                .voterPatience(patience)
                .writeDeadline(Duration.ofSeconds(20));
        Confab guest = Confab.start(tuning.apply(options).build());
        guests.add(guest);
        return guest.awaitReady(TestCluster.PATIENCE);
    }

    @AfterEach
    void close() {
        guests.forEach(Confab::close);
        cluster.close();
    }

    /** Proves that a voter that stays away is replaced, that writes go on, and that it follows when it comes back too late. */
    @Test
    @Execution(CONCURRENT)
    void shouldGiveTheSeatOfADeadVoterToALivingNode() {
        start(Duration.ofSeconds(2));
        cluster.node(0).map("app").put("before", "1").join();
        cluster.stop(2); // nobody is there to take its seat
        List<PeerEvent> events = new CopyOnWriteArrayList<>();
        cluster.node(0).listenToPeers(events::add);

        Confab fourth = guest("fourth", true);
        await().atMost(LONG).until(() -> fourth.status().isVoter());
        await().atMost(LONG).until(() -> voters(fourth).equals(List.of("fourth", "node-0", "node-1")));
        await().atMost(LONG)
                .untilAsserted(() -> assertThat(events)
                        .extracting(event -> event.node() + " " + event.change())
                        .containsSubsequence("node-2 VOTES_NO_MORE", "fourth VOTES"));
        fourth.map("app").put("after", "2").join();
        Confab late = cluster.start(2).awaitReady(TestCluster.PATIENCE);

        await().atMost(LONG).until(() -> !late.status().isVoter());
        await().untilAsserted(() -> assertThat(late.status().problem()).isEmpty()); // three vote, so nothing is missing
        await().atMost(LONG).until(() -> late.map("app").get("after").isPresent());
        late.map("app").put("late", "3").join();
        await().until(() -> !late.status().isVoter()); // it was none before its log opened, either
        assertThat(voters(fourth)).containsExactly("fourth", "node-0", "node-1");
    }

    /** Proves that labels count: another zone goes before the name, and one that may vanish comes last. */
    @Test
    @Execution(CONCURRENT)
    @Tag("system")
    void shouldGiveTheSeatToAnotherZoneAndNotToOneThatMayVanish() {
        patience = Duration.ofMinutes(5);
        cluster = TestCluster.of(home, 3)
                .steady()
                .tuned(options -> options.voterPatience(patience)
                        .closeWithin(TestCluster.PATIENCE)
                        .label("zone", "south"))
                .startAll();
        Confab vanishing = guest(
                "d",
                options -> options.dataDirectory(home.resolve("d"))
                        .label("zone", "north")
                        .ephemeral());
        Confab sameZone =
                guest("e", options -> options.dataDirectory(home.resolve("e")).label("zone", "south"));
        Confab otherZone =
                guest("f", options -> options.dataDirectory(home.resolve("f")).label("zone", "north"));
        int leaver = (cluster.leader() + 1) % 3;
        guests.forEach(this::awaitHeard);
        cluster.stop(leaver);

        await().atMost(LONG).until(() -> otherZone.status().isVoter());
        assertThat(List.of(vanishing, sameZone)).noneMatch(node -> node.status().isVoter());
    }

    /** Proves that a rolling deployment of nodes whose disks go with them keeps what was agreed on. */
    @Test
    @Execution(CONCURRENT)
    @Tag("system")
    void shouldKeepAllWhenEachVoterIsReplacedInTurnByANodeWithAnEmptyDisk() {
        start(Duration.ofMinutes(5));
        for (int i = 0; i < 3; i++) {
            Confab next = guest("new-" + i, true);
            cluster.node(i).map("app").put("key-" + i, "value").join();
            promote(next);
            cluster.stop(i); // and its own seat goes with it
            await().atMost(LONG).until(() -> next.status().isVoter());
        }

        Confab last = guests.get(2);
        await().atMost(LONG).until(() -> voters(last).equals(List.of("new-0", "new-1", "new-2")));
        last.map("app").put("after", "all").join();

        assertThat(guests.get(0).map("app").within(LONG).get("key-0")).contains("value");
        await().atMost(LONG)
                .untilAsserted(() -> guests.forEach(
                        each -> assertThat(each.map("app").toMap()).containsKeys("key-0", "key-1", "key-2", "after")));
    }

    @Test
    @Execution(CONCURRENT)
    void shouldPromoteDemoteAndTransferByHand() {
        patience = Duration.ofMinutes(5);
        cluster = TestCluster.of(home, 3)
                .steady()
                .tuned(options -> options.voterPatience(patience))
                .startAll();
        Confab fourth = guest(
                "fourth",
                options -> options.dataDirectory(home.resolve("fourth")).electionTimeout(TestCluster.STEADY));
        Confab diskless = guest("diskless", false);
        guests.forEach(this::awaitHeard);
        String leader = "node-" + cluster.leader();
        String heir = leader.equals("node-1") ? "node-2" : "node-1";

        fourth.promote("fourth").join();
        await().atMost(LONG).until(() -> fourth.status().isVoter());
        diskless.transferLeadership(heir).join();
        await().atMost(LONG).until(() -> fourth.leader().filter(heir::equals).isPresent());
        // A new leader refuses until it has confirmed the voters. It has no reason for a change of its own.
        await().atMost(LONG)
                .ignoreExceptionsMatching(refusal -> !refusal.toString().contains("another change"))
                .untilAsserted(() -> fourth.demote("node-0").join());

        await().atMost(LONG).until(() -> !cluster.node(0).status().isVoter());
        await().untilAsserted(() -> assertThat(voters(fourth))
                .contains("fourth", "node-1", "node-2")
                .doesNotContain("node-0"));
        assertThatThrownBy(() -> fourth.promote("diskless").join()).hasMessageContaining("no data directory");
        assertThatThrownBy(() -> fourth.promote("nobody").join()).hasMessageContaining("not reachable, not known yet");
        assertThatThrownBy(() -> fourth.demote("diskless").join()).hasMessageContaining("is no voter");
        assertThatThrownBy(() -> fourth.demote(heir).join())
                .hasMessageContaining("node " + heir + " leads, and a leader keeps its vote: let another lead first");
    }

    @Test
    @Execution(CONCURRENT)
    void shouldLeaveTheMajorityWithTheSeedsInARollingRestart() {
        patience = Duration.ofMinutes(5);
        cluster = TestCluster.of(home, 3)
                .tuned(options -> options.voterPatience(patience))
                .startAll();
        Confab laptop = guest("laptop-ann", true);
        guest("laptop-bob", true);
        guests.forEach(this::awaitHeard);

        for (int restart = 0; restart < 6; restart++) {
            cluster.stop(restart % 3);
            cluster.start(restart % 3).awaitReady(TestCluster.PATIENCE);
        }

        await().atMost(LONG)
                .untilAsserted(() -> assertThat(voters(laptop))
                        .filteredOn(name -> name.startsWith("node-"))
                        .hasSizeGreaterThan(1));
    }

    /** Proves that nodes know from their disks whether they vote, and with whom: the last ones vote that are no seeds. */
    @Test
    @Execution(CONCURRENT)
    @Tag("system")
    void shouldVoteWithTheSameAfterAllWereStopped() {
        start(Duration.ofMinutes(5));
        Confab fourth = guest("fourth", true);
        fourth.map("app").put("before", "1").join();
        awaitHeard(fourth);
        int leaver = (cluster.leader() + 1) % 3;
        List<Integer> others = List.of((leaver + 1) % 3, (leaver + 2) % 3);
        cluster.stop(leaver); // its seat goes to the fourth
        await().atMost(LONG)
                .until(() -> voters(fourth).contains("fourth") && voters(fourth).size() == 3);
        List<String> before = voters(fourth);
        others.forEach(cluster::stop);
        fourth.close();
        guests.clear();

        cluster.start(others.get(0));
        Confab again = guest("fourth", true);
        again.map("app").put("after", "2").join();

        assertThat(voters(again)).isEqualTo(before);
        assertThat(again.map("app").get("before")).contains("1");
    }

    /** Proves that voters find each other again that are no seeds, and whose seeds are gone. */
    @Test
    @Execution(CONCURRENT)
    @Tag("system")
    void shouldFindEachOtherAgainWhereNoSeedIsLeft() {
        start(Duration.ofSeconds(2)); // a seed that is closed may not find the time to give its seat away
        List<String> names = List.of("x", "y", "z");
        List<Integer> ports = FreePorts.ports(3);
        for (int i = 0; i < 3; i++) {
            Confab next = stays(names.get(i), ports.get(i));
            awaitHeard(next);
            promote(next);
        }
        for (int i = 0; i < 3; i++) {
            cluster.stop(i);
        }
        Confab before = guests.get(0);
        await().atMost(LONG).until(() -> voters(before).equals(names));
        before.map("app").put("before", "1").join();
        guests.forEach(Confab::close);
        guests.clear();

        for (int i = 0; i < 3; i++) {
            guests.add(Confab.start(options(names.get(i), ports.get(i))));
        }
        Confab again = guests.get(0);
        await().atMost(LONG).until(() -> again.leader().isPresent());
        again.map("app").put("after", "2").join();

        assertThat(again.map("app").get("before")).contains("1");
        assertThat(voters(again)).isEqualTo(names);
    }

    private Confab stays(String name, int port) {
        Confab node = Confab.start(options(name, port));
        guests.add(node);
        return node.awaitReady(TestCluster.PATIENCE);
    }

    private ConfabOptions options(String name, int port) {
        return ConfabOptions.builder()
                .cluster("test")
                .node(name)
                .listen("127.0.0.1:" + port)
                .seeds(cluster.addresses())
                .dataDirectory(home.resolve(name))
                .voterPatience(patience)
                .writeDeadline(Duration.ofSeconds(20))
                .build();
    }

    /** A promotion fails until the leader has heard of the node, and during an election. */
    private static void promote(Confab node) {
        await().atMost(LONG)
                .ignoreExceptions()
                .untilAsserted(() -> node.promote(node.status().node()).join());
    }

    private void awaitHeard(Confab node) {
        Members.awaitHeard(cluster.nodes(), node);
    }

    private static List<String> voters(Confab node) {
        return node.status().voters();
    }
}
