package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.fixtures.FreePorts;
import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.gossip.membership.MembershipCodec;
import dev.confab.internal.gossip.membership.MembershipMessage;
import dev.confab.internal.gossip.membership.Update;
import dev.confab.internal.gossip.transport.NettyTransport;
import dev.confab.internal.gossip.transport.Transport;
import dev.confab.internal.gossip.transport.TransportOptions;
import dev.confab.internal.state.Rules;
import dev.confab.testing.TestCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes of one name that were both let in, by nodes that did not know of the other. */
@Tag("system")
final class TwinTest {

    @TempDir
    private Path home;

    /** Proves that the later one ends with an error that it can read, and that the earlier one goes on. */
    @Test
    void shouldEndTheLaterOfTwoNodesOfOneName() {
        try (TestCluster cluster = TestCluster.of(home, 1).startAll();
                Transport member = NettyTransport.start(TransportOptions.builder("test", PeerId.of("member"))
                        .supportedRules(Rules.NEWEST)
                        .build())) {
            Confab first = cluster.join("guest");
            // The voter would refuse its hello, so it has another seed, and the voter hears of it by gossip.
            Confab second = cluster.launch("guest", options -> options.seeds(FreePorts.address()));

            announce(member, second, cluster.node(0));

            await().atMost(TestCluster.PATIENCE)
                    .untilAsserted(() -> assertThat(second.status().problem())
                            .hasValueSatisfying(problem -> assertThat(problem)
                                    .contains(
                                            "a node named guest was there before, at "
                                                    + first.status().address(),
                                            "give each node its own name")));
            cluster.node(0).map("app").put("a", "1").join();
            await().atMost(TestCluster.PATIENCE)
                    .until(() -> first.map("app").get("a", "").equals("1"));
            await().atMost(TestCluster.PATIENCE)
                    .untilAsserted(() -> assertThat(first.status().problem()).isEmpty());
        }
    }

    private static void announce(Transport from, Confab joined, Confab to) {
        Status status = joined.status();
        Member record =
                new Member(PeerId.of(status.node()), Address.parse(status.address()), System.currentTimeMillis());
        byte[] news = MembershipCodec.encode(new MembershipMessage.Updates(List.of(new Update(record, null, 0))));
        from.send(Address.parse(to.status().address()), "gossip.membership", news)
                .join();
    }
}
