package dev.confab.internal.api;

import static dev.confab.internal.api.ServedCluster.ADMIN;
import static dev.confab.internal.api.ServedCluster.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.fixtures.FreePorts;
import dev.confab.http.HttpApi;
import dev.confab.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower serves the clients, and the operator asks the voter. */
@Tag("slow")
final class ClientAdmissionTest {
    private static final String LINE = "orders=orders.token,LAYERS,prod/orders";

    private final ApiClient admin = new ApiClient(FreePorts.port(), ADMIN);
    private final ApiClient orders = new ApiClient(FreePorts.port(), ORDERS);

    @TempDir
    private Path home;

    private TestCluster cluster;
    private Confab gateway;

    @BeforeEach
    void start() throws IOException {
        Files.writeString(home.resolve("orders.token"), ORDERS);
        HttpApi forOperators = ServedCluster.api(home, admin.port());
        HttpApi forClients = HttpApi.on("127.0.0.1:" + orders.port()).clientsFile(list(""));
        cluster = TestCluster.of(home, 1)
                .tuned(options -> options.httpApi(forOperators))
                .startAll();
        admin.send("PUT keys/prod/orders/size 1").is("200");
        gateway = cluster.join("gateway", options -> options.httpApi(forClients));
        gateway.sync().join();
    }

    @AfterEach
    void close() {
        gateway.close();
        cluster.close();
    }

    @Test
    void shouldNoteTheRefusalsAndWrongLinesOfAnotherNode() throws IOException {
        orders.send("GET excerpts/prod/orders").is("401 invalid-token");
        orders.send("GET excerpts/" + ORDERS).is("401 invalid-token");
        admit(LINE + "\n" + ORDERS, "prod/orders");
        orders.send("GET excerpts/prod/billing").is("403 denied");

        assertThat(status())
                .contains(
                        "gateway: refused clients with 401",
                        "prod/orders (",
                        "gateway: refused clients with 403",
                        "gateway: line 2 of")
                .containsIgnoringWhitespaces("\"problems\":[]")
                .doesNotContain(ORDERS);
        assertThat(gateway.metrics().prometheusText())
                .contains(
                        "confab_client_refusals_total{reason=\"invalid_token\"} 2\n",
                        "confab_client_refusals_total{reason=\"denied\"} 1\n",
                        "confab_clients 0\n");
    }

    @Test
    void shouldKeepAWaitingClientWhoseLineGetsALayerAndRefuseOneWhoseLineIsRemoved() throws IOException {
        admit(LINE, "prod/orders");
        CompletableFuture<ApiClient.Answer> kept = poll();
        admit(LINE + ",shared/db", "shared/db");
        admin.send("PUT keys/prod/orders/size 2");
        kept.join().is("200");

        CompletableFuture<ApiClient.Answer> revoked = poll();
        list("");
        until(() -> orders.send("GET caller").status().startsWith("401"));
        admin.send("PUT keys/prod/orders/size 3");
        revoked.join().is("401 invalid-token");
    }

    @Test
    void shouldCountButNotNameAClientWithoutReports() throws IOException {
        admit(LINE, "prod/orders");
        ClientOptions options = ClientOptions.of("http://127.0.0.1:" + orders.port(), "prod/orders")
                .tokenFile(home.resolve("orders.token"));

        try (Confab laptop = client("laptop", options.reports(false));
                Confab pod = client("pod-1", options)) {
            until(() -> status().contains(pod.status().node()));
            awaitClients(2);

            assertThat(status()).doesNotContain(laptop.status().node());
        }
    }

    @Test
    void shouldWarnOfRefusedClientsOnlyThoseWhoseWriteTheyMissAndWhoMaySeeThem() throws IOException {
        admit(LINE, "prod/orders");
        write("prod/billing/size");
        orders.send("GET excerpts/prod/billing").is("403 denied");
        String ofParent = write("prod/size");

        assertThat(admin.send("GET adoption" + ofParent).text()).contains("\"refusedClientsOf\":[\"prod/billing\"]");
        assertThat(admin.send("GET arrival" + ofParent).text()).contains("clients of prod/billing");
        assertThat(admin.send("GET uptake/prod/billing").text())
                .contains("clients of prod/billing")
                .doesNotContain("good");
        assertThat(orders.send("GET adoption" + ofParent).is("200").text()).doesNotContain("billing");
        assertThat(admin.send("GET adoption" + write("prod/orders/other"))
                        .is("200")
                        .text())
                .doesNotContain("billing");
        assertThat(admin.send("GET uptake/prod/orders").is("200").text()).doesNotContain("billing");
    }

    @Test
    void shouldSayThatAClientHasTooManyKeysToReportWhatItHides() throws IOException {
        admit(LINE, "prod/orders");
        for (int batch = 0; batch < 15; batch++) {
            String prefix = "k".repeat(200) + batch + "x";
            IntStream.range(0, 100)
                    .mapToObj(i -> gateway.map("prod/orders").put(prefix + i, "1"))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        ClientOptions options = ClientOptions.of("http://127.0.0.1:" + orders.port(), "prod/orders")
                .tokenFile(home.resolve("orders.token"));

        try (Confab pod = client("pod-1", options)) {
            until(() -> status().contains(pod.status().node()));
            String hidden = write("prod/size");

            assertThat(admin.send("GET adoption" + hidden).text())
                    .contains("\"hiddenKeysUnreported\":[\"pod-1 (client)\"]");
            assertThat(admin.send("GET arrival" + hidden).text()).contains("too many keys");
            assertThat(admin.send(
                                    "POST rollouts {'namespaces':{'prod':{'values':{'size':2}}},'steps':[1],'paused':true}")
                            .text())
                    .contains("hides the change: pod-1 (client)");
        }
    }

    @Test
    void shouldNoteThatAClientCannotWriteItsCopy() throws IOException {
        admit(LINE, "prod/orders");
        ConfabOptions options = ConfabOptions.builder()
                .node("pod-1")
                .dataDirectory(Files.createFile(home.resolve("no-directory")))
                .client(ClientOptions.of("http://127.0.0.1:" + orders.port(), "prod/orders")
                        .tokenFile(home.resolve("orders.token")))
                .build();

        try (Confab pod = Confab.start(options).awaitReady(TestCluster.PATIENCE)) {
            until(() -> pod.status().problem().orElse("").contains("cannot write"));
            write("prod/orders/other");

            until(() -> status().contains("reported by these clients: pod-1"));
            assertThat(status()).contains("cannot write").containsIgnoringWhitespaces("\"problems\":[]");
        }
    }

    /** Returns the query that waits for it. The newest revision may be a compaction, which concerns no client. */
    private String write(String path) {
        long revision = admin.send("PUT keys/" + path + " 1").json().number("revision");
        gateway.sync().join();
        return "?wait=10s&revision=" + revision;
    }

    private static Confab client(String name, ClientOptions options) {
        return Confab.start(ConfabOptions.builder().node(name).client(options).build())
                .awaitReady(TestCluster.PATIENCE);
    }

    private CompletableFuture<ApiClient.Answer> poll() {
        gateway.sync().join();
        CompletableFuture<ApiClient.Answer> answer =
                orders.start("GET excerpts/prod/orders?wait=1m&after=" + gateway.token());
        awaitClients(1);
        return answer;
    }

    private void awaitClients(int count) {
        until(() -> gateway.metrics().prometheusText().contains("confab_clients " + count + "\n"));
    }

    private void admit(String lines, String readable) throws IOException {
        list(lines);
        until(() -> orders.send("GET caller").text().contains(readable));
    }

    private Path list(String lines) throws IOException {
        return Files.move(
                Files.writeString(home.resolve("next"), lines),
                home.resolve("clients"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    private String status() {
        return admin.send("GET status").is("200").text();
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(TestCluster.PATIENCE).until(condition);
    }
}
