package dev.confab.internal.api;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.ConfigMap;
import dev.confab.fixtures.FreePorts;
import dev.confab.model.ClosedException;
import dev.confab.model.ImportMode;
import dev.confab.model.InvalidValueException;
import dev.confab.model.Outcome;
import dev.confab.model.Token;
import dev.confab.schema.Rule;
import dev.confab.settings.Decoder;
import dev.confab.settings.Rejection;
import dev.confab.settings.Setting;
import dev.confab.testing.LogCapture;
import dev.confab.watch.Watch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A decoder that hangs delays the application's listeners and syncs once, and nothing of Confab's own. */
@Tag("slow")
final class HangingDecoderTest {

    private static final String ORDERS = "prod/orders";

    private final int port = FreePorts.port();
    private final ApiClient admin = new ApiClient(port, ServedCluster.ADMIN);
    private final CountDownLatch end = new CountDownLatch(1);
    private final Decoder<String> hanging = text -> {
        try {
            end.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return text;
    };

    @TempDir
    private Path home;

    private Confab node;
    private ConfigMap orders;

    @BeforeEach
    void start() throws IOException {
        node = Confab.start(ConfabOptions.builder()
                        .writeDeadline(PATIENCE)
                        .httpApi(ServedCluster.api(home, port))
                        .build())
                .awaitReady(PATIENCE);
        orders = node.map(ORDERS);
    }

    @AfterEach
    void close() {
        end.countDown();
        node.close();
    }

    @Test
    void shouldDelayNoOtherWriteAndNoRequest() {
        node.schema(ORDERS).set(Rule.parse("name", "regex=[a-z]+")).join();
        writeAndRequest("warm");
        Setting<String> host = orders.setting("host", hanging, "none");
        Token earlier = node.token();
        CompletableFuture<?> own = hang();

        writeAndRequest("beside");

        assertThat(node.awaitAtLeast(earlier, PATIENCE).join()).isEqualTo(earlier.revision());
        assertThat(node.status().rejectedValues()).as("it is not late yet").isEmpty();
        assertThat(own).isNotDone();
        assertThat(host.get()).isEqualTo("none");
    }

    private void writeAndRequest(String value) {
        assertThat(orders.put("limit", value).join().isVisible()).isTrue();
        assertThat(orders.putIfChanged("limit", value).join()).isInstanceOf(Outcome.Unchanged.class);
        var racing = orders.put("other", value); // the merge meets a conflict, and reads again
        orders.importValues(Map.of("merged", value), ImportMode.MERGE).join();
        racing.join();
        assertThat(orders.put("name", "1")) // this node syncs before it refuses
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .withCauseInstanceOf(InvalidValueException.class);
        admin.send("GET head?sync=true").is("200");
        admin.send("GET namespaces/" + ORDERS + "?atLeast=" + node.token()).is("200");
        assertThat(orders.get("merged", "")).isEqualTo(value);
    }

    @Test
    void shouldDelayListenersAndSyncsOnceAndNameTheSetting() {
        List<List<Rejection>> heard = new CopyOnWriteArrayList<>();
        try (Confab client = client().awaitReady(PATIENCE);
                LogCapture log = new LogCapture()) {
            List<Setting<String>> hosts = List.of(
                    orders.setting("host", hanging, "none"), client.map(ORDERS).setting("host", hanging, "none"));
            orders.listen(Watch.key("limit"), event -> heard.add(node.status().rejectedValues()));
            var unused = hang();
            Token first = orders.put("limit", "1").join().token();

            CompletableFuture<Long> onClient = client.awaitAtLeast(first, PATIENCE);
            node.sync().join();
            onClient.join();

            await().until(() -> heard.size() == 1);
            assertThat(List.of(
                            heard.get(0),
                            node.status().rejectedValues(),
                            client.status().rejectedValues()))
                    .allSatisfy(
                            late -> assertThat(late).extracting(Rejection::key).containsExactly("host"));
            assertThat(log.lines()).anyMatch(line -> line.contains("host") && line.contains("no longer wait"));

            unused = hang();
            Token second = orders.put("limit", "2").join().token();
            Duration lessThanThePatience = Duration.ofSeconds(4);
            assertThat(node.sync()).succeedsWithin(lessThanThePatience);
            assertThat(client.awaitAtLeast(second, PATIENCE)).succeedsWithin(lessThanThePatience);
            await().atMost(lessThanThePatience).until(() -> heard.size() == 2);
            assertThat(hosts).extracting(Setting::get).containsOnly("none");
            end.countDown();
        }
    }

    @Test
    void shouldEndTheWaitsWhenTheNodeCloses() {
        Setting<String> host = orders.setting("host", hanging, "none");
        CompletableFuture<Outcome.Committed> own = hang();
        CompletableFuture<Long> synced = node.sync();
        orders.put("limit", "1").join(); // the sync was answered before

        var unused = CompletableFuture.runAsync(node::close);

        assertThat(synced).failsWithin(PATIENCE).withThrowableThat().withCauseInstanceOf(ClosedException.class);
        assertThat(own).succeedsWithin(PATIENCE).matches(committed -> !committed.isVisible());
        assertThat(host.get()).isIn("none", orders.get("host", ""));
    }

    @Test
    void shouldSayWhichSettingIsBehindIfTheTimeForReadinessIsOver() {
        Setting<String> host = orders.setting("host", hanging, "none");
        var unused = hang();

        try (LogCapture log = new LogCapture()) {
            node.awaitReady(Duration.ofMillis(50));

            assertThat(log.lines()).anyMatch(line -> line.contains("host") && line.contains("Increase the timeout"));
        }
        assertThat(host.get()).isEqualTo("none");
    }

    /** Changes the key of the decoder, and returns when the settings have heard of that. */
    private CompletableFuture<Outcome.Committed> hang() {
        CompletableFuture<Outcome.Committed> own =
                orders.put("host", "db" + node.head().revision());
        node.map("prod/other").put("key", "value").join();
        return own;
    }

    private Confab client() {
        ClientOptions options =
                ClientOptions.of("http://127.0.0.1:" + port, ORDERS).tokenFile(home.resolve("admin"));
        return Confab.start(ConfabOptions.builder().client(options).build());
    }
}
