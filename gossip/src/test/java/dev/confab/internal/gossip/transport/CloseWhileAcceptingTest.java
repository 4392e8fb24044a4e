package dev.confab.internal.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.PeerId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class CloseWhileAcceptingTest {

    @Test
    void shouldLogNoWarningOfNettyForAConnectionThatArrivesDuringTheClose() throws IOException {
        try (LogCapture log = new LogCapture()) {
            for (int round = 0; round < 100; round++) {
                try (NettyTransport transport = NettyTransport.start(
                        TransportOptions.builder("shop", PeerId.of("a")).build())) {
                    int port = transport.advertised().port();
                    for (int i = 0; i < 20; i++) {
                        new Socket(InetAddress.getLoopbackAddress(), port).close();
                    }
                }
            }

            assertThat(log.lines()).noneMatch(line -> line.contains("Failed to register"));
        }
    }
}
