package dev.confab.internal.node;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.gossip.wire.Address;
import dev.confab.internal.gossip.membership.Seed;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** On a machine named {@code one}, which is 127.0.1.1 there. */
final class ListenAddressCheckTest {

    @Test
    void shouldRefuseAHostNameThatOnlyThisMachineReaches() {
        assertThatThrownBy(() -> check("one:7600", "one:7600", "two:7600", "three:7600"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("one is the loopback address 127.0.1.1 on this machine")
                .hasMessageContaining("[two:7600, three:7600] cannot reach this node")
                .hasMessageContaining("/etc/hosts");
    }

    @Test
    void shouldLetAClusterOnOneMachineStart() {
        assertThatCode(() -> check("one:7600", "one:7600", "ONE:7601", "localhost:7602", "127.0.0.1:7603"))
                .doesNotThrowAnyException();
        assertThatCode(() -> check("one:7600")).doesNotThrowAnyException();
    }

    @Test
    void shouldNotMindAnAddressThatOthersReachOrAnIpThatSomebodyChose() {
        assertThatCode(() -> check("two:7600", "one:7600", "two:7600")).doesNotThrowAnyException();
        assertThatCode(() -> check("127.0.0.1:7600", "one:7600", "two:7600")).doesNotThrowAnyException();
        assertThatCode(() -> check("[::1]:7600", "one:7600", "two:7600")).doesNotThrowAnyException();
    }

    private static void check(String listen, String... seeds) {
        ListenAddressCheck.check(
                Address.parse(listen), Stream.of(seeds).map(Seed::parse).toList(), ListenAddressCheckTest::resolve);
    }

    private static InetAddress resolve(String host) throws UnknownHostException {
        return InetAddress.getByAddress(
                host, host.equals("one") ? new byte[] {127, 0, 1, 1} : new byte[] {10, 0, 0, 2});
    }
}
