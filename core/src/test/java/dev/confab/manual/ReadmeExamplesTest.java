package dev.confab.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.ConfigMap;
import dev.confab.settings.Setting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class ReadmeExamplesTest {

    private static void start() {
        ConfabOptions options = ConfabOptions.builder()
                .cluster("shop")
                .node("orders-1")
                .listen("127.0.0.1:7600")
                .seeds("127.0.0.1:7600") // with three nodes, list all three on each
                .dataDirectory(Path.of("target/orders-1"))
                .build();

        try (Confab confab = Confab.start(options).awaitReady(Duration.ofSeconds(30))) {
            ConfigMap orders = confab.map("prod/acme/orders");
            Setting<Duration> timeout = orders.setting("checkout.timeout", Duration.class, Duration.ofMillis(500));
            timeout.onChange((before, now) -> System.out.println("from " + before + " to " + now));

            orders.put("checkout.timeout", "300ms").join(); // on the disks of a majority
            System.out.println(timeout.get()); // from this process's memory
        }
    }

    @Test
    void shouldStart() {
        assumeTrue(isFree(7600), "port 7600 is taken on this machine");

        assertThat(Printed.by(ReadmeExamplesTest::start)).contains("PT0.3S");
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort() == port;
        } catch (IOException e) {
            return false;
        }
    }
}
