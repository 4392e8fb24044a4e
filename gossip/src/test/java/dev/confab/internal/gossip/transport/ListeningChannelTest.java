package dev.confab.internal.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.internal.supervision.Supervisor;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ListeningChannelTest {

    @ParameterizedTest
    @ValueSource(strings = {"Too many open files", "Zu viele offene Dateien"})
    void shouldWarnOnceOfAcceptsWithoutADescriptor(String systemText) throws Exception {
        AtomicLong nanos = new AtomicLong();
        Supervisor supervisor = new Supervisor("node", nanos::get);
        EventLoop loop = IoLoop.start(Thread::new, failure -> {});
        ListeningChannel port = new ListeningChannel(supervisor.watch("the network thread")::failed);
        try (LogCapture log = new LogCapture()) {
            loop.register(port).sync();
            // The port accepts again after its pause, which an unbound one cannot.
            port.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .sync();

            for (int i = 0; i < 300; i++) {
                loop.submit(() -> port.pipeline().fireExceptionCaught(new IOException(systemText)))
                        .sync();
                nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(100));
                supervisor.repair();
            }
            await().until(() -> port.config().isAutoRead());

            assertThat(log.lines())
                    .filteredOn(line -> line.contains("WARN") || line.contains("ERROR"))
                    .singleElement()
                    .asString()
                    .contains("ulimit -n");
        } finally {
            loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).sync();
        }
    }
}
