package dev.confab.internal.framework;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.internal.gossip.transport.PortInUseException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** 127.0.0.2 stands for another machine: no interface has it as its address. */
final class NodePlaceTest {

    @Test
    void shouldStayOnLoopbackWithoutOthers() throws UnknownHostException {
        NodePlace place = place(null, null, null);

        assertThat(place.name())
                .isEqualTo("orders-" + InetAddress.getLocalHost().getHostName());
        assertThat(place.listen()).isEmpty();
    }

    @Test
    void shouldListenWhereTheSeedListHasThisMachine() {
        assertThat(place(null, null, null, "127.0.0.2:7601", "127.0.0.1:7602").listen())
                .contains("127.0.0.1:7602");
    }

    @Test
    void shouldListenOnTheUsualPortIfItIsNoSeed() {
        assertThat(place(null, null, null, "127.0.0.2:7601").listen().orElseThrow())
                .endsWith(":7600");
    }

    /** Proves that the name is not taken for this machine's own: it stands for all nodes. */
    @Test
    void shouldListenOnThePortOnWhichItFindsOthers() {
        NodePlace place = NodePlace.of(new NodePlace.Known("orders", null, null, null, "localhost:7605", List.of()));

        assertThat(place.listen().orElseThrow()).endsWith(":7605").doesNotStartWith("localhost");
    }

    @Test
    void shouldPointToAUrlIfThePortOfASeedOnThisMachineIsInUse() {
        PortInUseException inUse = new PortInUseException("in use", new BindException());
        List<String> seeds = List.of("127.0.0.1:7601");

        assertThat(NodePlace.explained(new NodePlace.Known("orders", null, null, null, null, seeds), inUse))
                .hasMessageContainingAll("the seed 127.0.0.1:7601", "tunnel", "confab.client.url");
        assertThat(NodePlace.explained(new NodePlace.Known("orders", null, seeds.get(0), null, null, seeds), inUse))
                .isSameAs(inUse);
    }

    @Test
    void shouldTakeTheNameThatTheSeedListGivesThisMachine() {
        assertThat(place(null, null, null, "a=127.0.0.2:7601", "b=127.0.0.1:7602")
                        .name())
                .isEqualTo("b");
    }

    @Test
    void shouldFindItselfByItsNameAmongTheSeeds() {
        NodePlace place = place("b", null, null, "a=127.0.0.1:7601", "b=127.0.0.1:7602");

        assertThat(place).isEqualTo(new NodePlace("b", Optional.of("127.0.0.1:7602")));
    }

    @Test
    void shouldFindItselfByItsAddressAmongTheSeeds() {
        assertThat(place(null, "127.0.0.1:7602", null, "a=127.0.0.1:7601", "b=127.0.0.1:7602")
                        .name())
                .isEqualTo("b");
    }

    @Test
    void shouldListenEverywhereIfOthersReachItElsewhere() {
        assertThat(place(null, null, "127.0.0.2:7601", "127.0.0.2:7601").listen())
                .contains("0.0.0.0:7601");
    }

    @Test
    void shouldAskWhichOfSeveralSeedsOnOneMachineItIs() {
        assertThatThrownBy(() -> place(null, null, null, "127.0.0.1:7601", "127.0.0.1:7602"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("[127.0.0.1:7601, 127.0.0.1:7602]")
                .hasMessageContaining("confab.listen");
    }

    @Test
    void shouldMakeANameThatNodesMayHave() {
        NodePlace place =
                NodePlace.of(new NodePlace.Known("Order service ".repeat(9), null, null, null, null, List.of()));

        assertThat(place.name()).hasSize(64).matches("[A-Za-z0-9._-]+");
    }

    private static NodePlace place(
            @Nullable String node, @Nullable String listen, @Nullable String advertise, String... seeds) {
        return NodePlace.of(new NodePlace.Known("orders", node, listen, advertise, null, List.of(seeds)));
    }
}
