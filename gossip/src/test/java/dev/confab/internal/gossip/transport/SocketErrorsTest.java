package dev.confab.internal.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.fixtures.FreePorts;
import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import io.netty.channel.ConnectTimeoutException;
import java.net.BindException;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SocketErrorsTest {

    /** The other JVM gets Chinese texts if the C library has translations (Debian's libc-l10n), and English ones otherwise. */
    @Test
    void shouldRecognizeErrorsInTheLanguageOfTheSystem() throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                FirstFailures.class.getName(),
                FreePorts.address());
        builder.environment().putAll(Map.of("LC_ALL", "C.UTF-8", "LANGUAGE", "zh_CN"));

        Process process = builder.redirectErrorStream(true).start();

        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s", output).isZero();
    }

    @Test
    void shouldNotTakeATimeoutForARefusal() {
        SocketErrors.learnRefusal().join();

        assertThat(SocketErrors.isRefusal(new ConnectException("Connection refused: no further information")))
                .isTrue();
        assertThat(SocketErrors.isRefusal(new ConnectException("连接超时: /127.0.0.1:1")))
                .isFalse();
        assertThat(SocketErrors.isRefusal(new ConnectException())).isFalse();
        assertThat(SocketErrors.isRefusal(
                        new ConnectTimeoutException("connection timed out: refused-orders/127.0.0.1:1")))
                .isFalse();
    }

    @Test
    void shouldNotMatchATextThatTheCharsetHasLost() {
        assertThat(SocketErrors.hasText(new ConnectException("拒绝连接: /127.0.0.1:1"), "拒绝连接"))
                .isTrue();
        assertThat(SocketErrors.hasText(new ConnectException("????: /127.0.0.1:1"), "????"))
                .isFalse();
    }

    @Test
    void shouldNotTakeAForeignAddressForAPortInUse() {
        assertThat(SocketErrors.isPortInUse(new BindException("无法指定被请求的地址"))).isFalse();
    }

    static final class FirstFailures {

        private FirstFailures() {}

        public static void main(String[] arguments) {
            TransportOptions.Builder options = TransportOptions.builder("shop", PeerId.of("a"));
            try (Transport transport = NettyTransport.start(options.build())) {
                assertThatThrownBy(transport.send(Address.parse(arguments[0]), "x", new byte[1])::join)
                        .hasMessageEndingWith("nobody listens there")
                        .cause()
                        .matches(cause -> ((TransportException) cause).isNobodyThere());
                assertThatThrownBy(() -> NettyTransport.start(
                                options.listen(transport.advertised()).build()))
                        .hasMessageContaining("is in use");
            }
        }
    }
}
