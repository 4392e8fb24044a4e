package dev.confab.internal.statuspage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.ConfigMap;
import dev.confab.fixtures.FreePorts;
import dev.confab.format.ConfigFormat;
import dev.confab.model.ImportMode;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import dev.confab.settings.Setting;
import dev.confab.testing.Http;
import dev.confab.testing.Reachability;
import dev.confab.testing.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The page of a running node, as clients see it. */
@Tag("slow")
final class StatusPageTest {

    private static final String BROWSER = "Accept: text/html,application/xhtml+xml";
    private static final int PORT = FreePorts.port();

    private static Confab confab;
    private final Http http = new Http(PORT);

    @BeforeAll
    static void start() {
        confab = Confab.start(options(PORT).build()).awaitReady(TestCluster.PATIENCE);
        confab.as("alice")
                .map("app")
                .because("OPS-77")
                .put("<script>alert(1)</script>", "a\u001b[31mb\nc")
                .join();
        confab.transaction()
                .put("app", "db.password", "hunter2")
                .put("app", "db.pwd", "hunter2")
                .put("app", "db.url", "mongodb://app:hunter2@db/shop")
                .commit()
                .join();
    }

    private static ConfabOptions.Builder options(int port) {
        return ConfabOptions.builder().statusPage("127.0.0.1:" + port);
    }

    @AfterAll
    static void close() {
        confab.close();
    }

    @Test
    void shouldShowHtmlToBrowsersTextToOthersAndJson() throws IOException {
        assertThat(http.get("/", BROWSER)).contains("text/html", "<h1>node", "app", "alice", "OPS-77");
        assertThat(http.get("/")).contains("text/plain", "NO PROBLEMS", "alice: OPS-77");
        assertThat(http.get("/status.json")).contains("application/json", "\"reason\":\"OPS-77\"");
    }

    @Test
    void shouldShowARolloutAndWhyThisNodeDoesNotHaveIt() throws IOException {
        String id = confab.rollout()
                .put("app", "banner", "<blink>")
                .put("app", "db.password", "hunter3")
                .to(Audience.nodes().label("stage", "canary"))
                .steps(Step.nodes(1))
                .start()
                .join();

        assertThat(http.get("/", BROWSER))
                .contains("<ins>&lt;blink&gt;</ins>", "confab rollout abort " + id)
                .doesNotContain("hunter3");
        assertThat(http.get("/"))
                .contains("running, before the first step", "it is not among the nodes with stage=canary");
        confab.rollout(id).abort("enough").join();
        assertThat(http.get("/status.json")).contains("by node: enough");
    }

    @Test
    void shouldHaveInTheJsonWhatUsersWrote() throws IOException {
        String answer = http.get("/status.json");

        assertThat(ConfigFormat.JSON.parse("/status.json", answer.substring(answer.indexOf("\r\n\r\n")), Set.of()))
                .containsEntry("self.node", "node")
                .containsEntry("configuration.namespaces[0].keys[0].key", "<script>alert(1)</script>")
                .containsEntry("configuration.namespaces[0].keys[0].value", "a\u001b[31mb\nc");
    }

    @Test
    void shouldShowWhatUsersWroteAsText() throws IOException {
        assertThat(http.get("/", BROWSER))
                .contains("&lt;script&gt;alert(1)&lt;/script&gt;", "a\\u001b[31mb\\nc")
                .doesNotContain("<script>alert");
        assertThat(http.get("/")).contains("<script>alert(1)</script> = a\\u001b[31mb\\nc");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/status.json", "/?namespace=app"})
    void shouldHideSecrets(String path) throws IOException {
        assertThat(http.get(path)).contains("db.password", "<hidden>").doesNotContain("hunter2");
    }

    @Test
    void shouldSearchNamespacesAndKeysButNoValues() throws IOException {
        assertThat(configuration("/?q=DB.U"))
                .contains("db.url</th>", "1 of 4 keys")
                .doesNotContain("db.pwd");
        assertThat(configuration("/?q=App")).contains("db.url</th>", "db.pwd</th>");
        assertThat(configuration("/?namespace=app&q=pwd"))
                .contains("db.pwd</th>")
                .doesNotContain("db.url");
        assertThat(configuration("/?q=hunter2")).contains("No namespace or key contains");
        assertThat(configuration("/?q=%22%3E%3Cb")).contains("value=\"&quot;&gt;&lt;b\"");
        assertThat(http.get("/?q=" + "x".repeat(PageQuery.SEARCH_CHARS_MAX + 1)))
                .startsWith("HTTP/1.1 400");
    }

    private String configuration(String path) throws IOException {
        String page = http.get(path, BROWSER);
        return page.substring(page.indexOf("id=\"configuration\""));
    }

    @Test
    void shouldListAnEmptiedNamespaceOnlyInTheJson() throws IOException {
        int port = FreePorts.port();
        try (Confab other = Confab.start(options(port).build()).awaitReady(TestCluster.PATIENCE)) {
            other.map("emptied").put("key", "value").join();
            other.map("emptied").remove("key").join();

            assertThat(new Http(port).get("/")).endsWith("NAMESPACES: 0\n");
            assertThat(new Http(port).get("/status.json")).contains("\"name\":\"emptied\"");
        }
    }

    @Test
    void shouldNameTheValuesThatItsApplicationDoesNotTake() throws IOException {
        ConfigMap numbers = confab.map("numbers");
        Setting<Integer> limit = numbers.setting("limit", Integer.class, 5);
        numbers.put("limit", "many").join();

        assertThat(limit.get()).isEqualTo(5);
        assertThat(http.get("/", BROWSER))
                .contains(
                        "1 problem",
                        "This application does not take a value: limit@1 of numbers",
                        "node</b> does not take a value");

        numbers.put("limit", "7").join();
        assertThat(http.get("/", BROWSER)).contains("No problems");
        Reachability.keep(limit); // its rejection ends with it
    }

    @Test
    void shouldMaskAPasswordThatARejectionQuotes() throws IOException {
        int port = FreePorts.port();
        try (Confab own = Confab.start(options(port).build()).awaitReady(TestCluster.PATIENCE)) {
            Setting<String> url =
                    own.map("app").setting("url", String.class, "").map(StatusPageTest::requireEmpty);

            own.map("app").put("url", "redis://app:hunter2@cache").join();

            assertThat(new Http(port).get("/"))
                    .contains("cannot use redis://app:<hidden>@cache")
                    .doesNotContain("hunter2");
            assertThat(url.get()).isEmpty();
        }
    }

    private static String requireEmpty(String url) {
        if (!url.isEmpty()) {
            throw new IllegalArgumentException("cannot use " + url);
        }
        return url;
    }

    @Test
    @Tag("system")
    void shouldNameOtherNodesThatDoNotTakeAValue() {
        ConfabOptions options = ConfabOptions.builder()
                .node("guest")
                .seeds(confab.status().address())
                .build();
        try (Confab guest = Confab.start(options).awaitReady(TestCluster.PATIENCE)) {
            Setting<Integer> limit = guest.map("guests").setting("limit", Integer.class, 5);

            guest.map("guests").put("limit", "many").join();

            assertThat(limit.get()).isEqualTo(5);
            await().atMost(TestCluster.PATIENCE)
                    .untilAsserted(() -> assertThat(http.get("/", BROWSER))
                            .contains("On guest: limit@1 of guests", "guest</b> does not take a value"));
            Reachability.keep(limit); // its rejection ends with it
        }
        await().atMost(TestCluster.PATIENCE)
                .untilAsserted(() -> assertThat(http.get("/", BROWSER)).contains("No problems"));
    }

    @Test
    void shouldLetTheBrowserLoadNothingFromElsewhere() throws IOException {
        assertThat(http.get("/", BROWSER).lines().map(line -> line.toLowerCase(Locale.ROOT)))
                .contains("cache-control: no-store", "x-content-type-options: nosniff")
                .anyMatch(line -> line.startsWith("content-security-policy: default-src 'none';"))
                .noneMatch(line -> line.matches(".*(src|href)=\"(https?:)?//.*"));
    }

    @ParameterizedTest
    @CsvSource({
        "evil.example, 403",
        "evil.example:7680, 403",
        "127.0.0.1.evil.example, 403",
        "localhost, 200",
        "localhost:7680, 200",
        "10.0.0.5:7680, 200",
        "[::1]:7680, 200"
    })
    void shouldRefuseForeignHostNamesOnlyForThePage(String host, String status) throws IOException {
        for (String path : List.of("/", "/status.json")) {
            assertThat(http.get(path, "Host: " + host)).startsWith("HTTP/1.1 " + status);
        }
        for (String path : List.of("/metrics", "/live", "/ready")) {
            assertThat(http.get(path, "Host: " + host)).startsWith("HTTP/1.1 200");
        }
    }

    @ParameterizedTest
    @CsvSource({"/, 403", "/status.json, 403", "/live, 200", "/ready, 200", "/metrics, 200"})
    void shouldShowOnlyProbesAndMetricsBeyondThisMachine(String path, String status) throws IOException {
        assertThat(http.get(path, "X-Forwarded-For: 10.0.0.9")).startsWith("HTTP/1.1 " + status);
    }

    @ParameterizedTest
    @CsvSource({
        "application=true, 200",
        "application=false, 200",
        "applications=2, 200",
        "application, 400",
        "application=, 400",
        "application=TRUE, 400",
        "application=true%0A, 400",
        "application=%zz, 400",
        "application=true&application=yes, 400"
    })
    void shouldBeReadyWithoutSpringUnlessTheParameterIsWrong(String query, String status) throws IOException {
        assertThat(http.get("/ready?" + query)).startsWith("HTTP/1.1 " + status);
    }

    @Test
    void shouldShowNoValuesBeyondThisMachineIfItIsOpened() throws IOException {
        int port = FreePorts.port();
        try (Confab opened =
                Confab.start(options(port).statusPageBeyondLoopback().build())) {
            opened.awaitReady(TestCluster.PATIENCE)
                    .map("app")
                    .put("limit", "thirty")
                    .join();

            for (String path : List.of("/", "/status.json")) {
                assertThat(new Http(port).get(path)).contains("limit", "thirty");
                assertThat(new Http(port).get(path, "X-Forwarded-For: 10.0.0.9"))
                        .contains("limit")
                        .doesNotContain("thirty");
            }
        }
    }

    @Test
    void shouldOnlyBeRead() throws IOException {
        assertThat(http.send("POST", "/")).startsWith("HTTP/1.1 405");
        assertThat(http.send("HEAD", "/")).startsWith("HTTP/1.1 200").endsWith("\r\n\r\n");
    }

    @ParameterizedTest
    @CsvSource({"/nothing, 404", "/?page=x, 400", "/?namespace=%25zz, 200", "/?page=-1, 400", "/?page=9999999, 200"})
    void shouldAnswerStrangeRequests(String path, String status) throws IOException {
        assertThat(http.get(path)).startsWith("HTTP/1.1 " + status);
    }

    @Test
    void shouldStaySmallWithManyKeysAndLeadToTheRest() throws IOException {
        int port = FreePorts.port();
        try (Confab large = Confab.start(options(port).build()).awaitReady(TestCluster.PATIENCE)) {
            large.map("large")
                    .within(Duration.ofMinutes(1))
                    .importValues(
                            IntStream.range(100_000, 200_000)
                                    .mapToObj(String::valueOf)
                                    .collect(Collectors.toMap(Function.identity(), key -> "v")),
                            ImportMode.MERGE)
                    .join();

            assertThat(new Http(port).get("/", BROWSER))
                    .hasSizeLessThan(50_000)
                    .contains("100019</th>", "<a href=\"/?namespace=large#configuration\">All 100000 keys</a>")
                    .doesNotContain("100020</th>");
            assertThat(new Http(port).get("/?namespace=large&page=499", BROWSER))
                    .contains("199800</th>", "199999</th>", "Back")
                    .doesNotContain("199799</th>", "More");
            await().atMost(TestCluster.PATIENCE)
                    .untilAsserted(() -> assertThat(new Http(port).get("/"))
                            .contains("and 99992 more", "This restores the whole namespace (large)"));
        }
    }

    @Test
    void shouldNotLetSlowClientsHoldUpOthers() throws IOException {
        List<Socket> slow = new ArrayList<>();
        try {
            for (int i = 0; i < 50; i++) {
                slow.add(http.open());
                Http.write(slow.get(i), "GET / HTTP/1.1\r\nHost: ");
            }

            assertThat(http.get("/live")).startsWith("HTTP/1.1 200");
        } finally {
            for (Socket socket : slow) {
                socket.close();
            }
        }
    }

    @Test
    void shouldSayThatThePortIsInUse() {
        assertThatThrownBy(() -> Confab.start(options(PORT).build()))
                .isInstanceOf(UncheckedIOException.class)
                .hasRootCauseInstanceOf(BindException.class)
                .hasMessageStartingWith("the status page cannot listen on 127.0.0.1:" + PORT + ": ")
                .hasMessageEndingWith("; give statusPage(...) a free port on an address of this machine");
    }

    @Test
    void shouldFreeItsPortIfTheNodeFailsToStart() {
        int port = FreePorts.port();

        assertThatThrownBy(() ->
                        Confab.start(options(port).listen("127.0.0.1:" + PORT).build()))
                .isInstanceOf(UncheckedIOException.class);

        Confab.start(options(port).build()).close();
    }

    @Test
    void shouldBeGoneAsSoonAsItsNodeIsClosed() throws IOException {
        int port = FreePorts.port();
        Confab closed = Confab.start(options(port).build());
        Http page = new Http(port);
        try (Socket open = page.open()) {
            assertThat(page.get("/live")).startsWith("HTTP/1.1 200");

            closed.close();

            assertThat(open.getInputStream().read()).isEqualTo(-1);
            assertThatThrownBy(() -> page.get("/live")).isInstanceOf(IOException.class);
        }
    }

    @Test
    void shouldLiveWithoutBeingReadyWhileItsClusterIsNotThere() throws IOException {
        List<Integer> ports = FreePorts.ports(3);
        ConfabOptions waiting = options(ports.get(0))
                .seeds("127.0.0.1:" + ports.get(1), "127.0.0.1:" + ports.get(2))
                .build();
        try (Confab alone = Confab.start(waiting)) {
            Http page = new Http(ports.get(0));

            assertThat(page.get("/live")).startsWith("HTTP/1.1 200");
            assertThat(page.get("/ready")).startsWith("HTTP/1.1 503").contains("it waits for: ");
            assertThat(page.get("/ready?application=true")).startsWith("HTTP/1.1 503");
            assertThat(page.get("/")).contains("joining", "This node has no configuration of its cluster yet");
            assertThat(alone.status().isReady()).isFalse();
        }
    }
}
