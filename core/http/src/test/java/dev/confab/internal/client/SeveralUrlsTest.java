package dev.confab.internal.client;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.fixtures.FreePorts;
import dev.confab.testing.LogCapture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client whose list has URLs that are dead, refuse it, or lead to another cluster. The order is random, so starts are repeated. */
@Tag("cluster")
@Tag("slow")
final class SeveralUrlsTest {

    private static final String ORDERS = "prod/orders";
    private static final int STARTS = 8;

    private final String dead = FreePorts.address();

    @TempDir
    Path home;

    private SingleVoter own;
    private SingleVoter other;
    private Confab voter;

    @BeforeEach
    void start() throws IOException {
        own = new SingleVoter(home);
        other = new SingleVoter(Files.createDirectory(home.resolve("other")));
        voter = own.start(own.voter("voter"));
        voter.map(ORDERS).put("size", "1").join();
    }

    @AfterEach
    void close() {
        own.close();
        other.close();
    }

    @Test
    void shouldFailItsStartOnlyIfAllUrlsRefuse() throws IOException {
        Files.writeString(other.acceptedToken, "o".repeat(32));
        other.start(other.voter("voter"));

        for (int i = 0; i < STARTS; i++) {
            assertThat(sizeAtStart(client(other.address, dead, own.address))).isEqualTo("1");
        }

        Files.writeString(own.sentToken, "w".repeat(32));
        assertThatThrownBy(() -> own.start(client(other.address, own.address)))
                .hasMessageContainingAll("cannot start", other.address + " answers 401", own.address + " answers 401");
    }

    @Test
    void shouldPassOverAnotherClusterAndSaySo() throws IOException {
        try (LogCapture log = new LogCapture()) {
            Confab client = own.start(client(own.address, other.address));
            other.start(other.voter("voter")).map(ORDERS).put("size", "foreign").join();
            voter.close();

            await().atMost(PATIENCE)
                    .until(() -> log.lines().stream().anyMatch(line -> line.contains("leads to another cluster")));

            assertThat(client.map(ORDERS).get("size", "")).isEqualTo("1");
            own.start(own.voter("voter")).map(ORDERS).put("size", "2").join();
            await().atMost(PATIENCE)
                    .until(() -> client.map(ORDERS).get("size", "").equals("2"));
        }
    }

    @Test
    void shouldNotEscapeARevocationToARestoredCopy() throws IOException {
        voter.backup(home.resolve("backup"));
        voter.map(ORDERS).put("size", "2").join();
        Confab client = own.start(client(own.address, other.address).liveWithin(Duration.ofSeconds(1)));
        Confab.restore(other.voter("copy").build(), home.resolve("backup"));
        other.start(other.voter("copy"));

        Files.writeString(own.acceptedToken, "o".repeat(32));

        await().during(Duration.ofSeconds(4))
                .until(() -> client.status().problem().orElse("").contains("correct the token"));
        assertThat(client.map(ORDERS).get("size")).contains("2");
    }

    @Test
    void shouldKeepItsCopyIfOneOfItsNewUrlsConfirmsTheCluster() throws IOException {
        other.start(other.voter("voter")).map(ORDERS).put("size", "foreign").join();
        try (TcpRelay old = new TcpRelay(List.of(own.address))) {
            for (int i = 0; i < STARTS; i++) {
                Path data = home.resolve("data" + i);
                sizeAtStart(client(old.address()).dataDirectory(data));

                assertThat(sizeAtStart(client(other.address, dead, own.address).dataDirectory(data)))
                        .isEqualTo("1");
            }
        }
    }

    @Test
    void shouldStartInAnOutageOnlyIfTheUrlOfItsCopyIsInTheList() throws IOException {
        Path data = home.resolve("data");
        sizeAtStart(client(dead, own.address).dataDirectory(data));
        voter.close();

        try (Stream<Path> files = Files.list(data.resolve("client"))) {
            assertThat(files.filter(file -> file.toString().endsWith(".url")))
                    .singleElement(InstanceOfAssertFactories.PATH)
                    .hasContent("http://" + own.address);
        }
        assertThat(sizeAtStart(client(other.address, own.address).dataDirectory(data)))
                .isEqualTo("1");
        assertThat(own.launch(client(dead, other.address).dataDirectory(data))
                        .map(ORDERS)
                        .get("size", "none"))
                .isEqualTo("none");
    }

    @Test
    void shouldCheckEachUrl() {
        assertThat(ClientOptions.of("https://a/v1, https://b,,https://a", "prod")
                        .toString())
                .contains("[https://a,https://b, ");
        assertThatThrownBy(() -> ClientOptions.of("https://a,b", "prod")).hasMessageContaining("must be like");
        assertThatThrownBy(() -> ClientOptions.of(",", "prod")).hasMessageContaining("must be like");
        assertThatThrownBy(client(own.address, "config.invalid")::build).hasMessageContaining("need https://");
        assertThatThrownBy(() -> client(IntStream.rangeClosed(1, 17)
                        .mapToObj(port -> "127.0.0.1:" + port)
                        .toArray(String[]::new)))
                .hasMessageContaining("at most 16 URLs, but has 17");
    }

    private String sizeAtStart(ConfabOptions.Builder options) {
        try (Confab client = own.start(options)) {
            return client.map(ORDERS).get("size", "none");
        }
    }

    private ConfabOptions.Builder client(String... addresses) {
        return ConfabOptions.builder().node("orders").client(own.orders(String.join(",http://", addresses)));
    }
}
