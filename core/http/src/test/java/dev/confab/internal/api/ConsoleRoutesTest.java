package dev.confab.internal.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.ConfigMap;
import dev.confab.fixtures.FreePorts;
import dev.confab.http.HttpApi;
import dev.confab.internal.api.message.BrowseMessages.EntryPage;
import dev.confab.internal.api.message.HistoryMessages.SharedCommit;
import dev.confab.internal.api.message.HistoryMessages.SharedCommits;
import dev.confab.internal.json.Json;
import dev.confab.model.ImportMode;
import dev.confab.testing.TestSealKey;
import dev.confab.watch.Watch;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The routes and parameters that the console relies on. Its pages are tested in {@code src/console/test}. */
@Tag("slow")
final class ConsoleRoutesTest extends SharedCluster {

    @Test
    void shouldShowNoSecretOnAnyRoute() {
        admin.send(
                        "PATCH namespaces/prod/masked {'values':{'a.password':'hunter2','a.url':'https://ann:hunter2@host'}}")
                .is("200");
        admin.send("PUT keys/prod/masked/a.password?expiresAfter=1h hunter22").is("200");

        for (String example : ServedCluster.examples("prod/masked")) {
            String[] parts = served.withId(example)
                    .replace("masked=true&", "")
                    .replace("'a':'7'", "'a.password':'hunter23'")
                    .split(" ", 3);
            parts[1] += (parts[1].contains("?") ? "&" : "?") + "masked=true";
            boolean isUnmaskable = example.startsWith("GET excerpts") || example.startsWith("POST emergency-steps");
            String status = isUnmaskable ? "400 bad-request" : "200";
            assertThat(admin.send(String.join(" ", parts)).is(status).text())
                    .as(example)
                    .doesNotContain("hunter2");
        }
        assertThat(admin.send("GET history/prod/masked").text()).contains("hunter2");
    }

    @Test
    @SuppressWarnings("try") // the subscriptions only have to be open
    void shouldSayWhichReadersOnlyWatchTheNamespace() {
        String longKey = "z".repeat(200);
        ConfigMap map = served.node.map("prod/read");
        Map<String, String> values =
                new TreeMap<>(Map.of("a.bound", "1", "a.named", "1", "a.prefixed", "1", "a.typo", "1"));
        IntStream.range(1000, 2400).forEach(i -> values.put(longKey + i, "1"));
        map.importValues(values, ImportMode.MERGE).join();
        try (var setting = map.optional("a.bound", String.class);
                var all = map.listen(Watch.namespace(), event -> {});
                var key = map.listen(Watch.key("a.named"), event -> {});
                var prefix = map.listen(Watch.prefix("a.pre"), event -> {})) {

            assertThat(admin.send("GET usage/prod/read?filter=a.")
                            .is("200")
                            .text()
                            .replace('"', '\''))
                    .contains(
                            "'a.bound','applications':['gateway'],'onlyWatching':[]",
                            "'a.named','applications':['gateway'],'onlyWatching':[]",
                            "'a.prefixed','applications':['gateway'],'onlyWatching':[]",
                            "'a.typo','applications':['gateway'],'onlyWatching':['gateway']");
            assertThat(admin.send("GET usage/prod/read?filter=z2399").text())
                    .as("beyond the limit of examined keys")
                    .contains("gateway", "\"onlyWatching\":[]");
        }
    }

    @Test
    void shouldRevealOneKeyOfOneNamespace() {
        admin.send("PATCH namespaces/prod/one {'values':{'mail.pwd':'asked','mail.pwd2':'other'}}")
                .is("200");
        admin.send("PUT keys/prod/two/mail.pwd other").is("200");

        assertThat(admin.send("POST searches?masked=true&reveal=mail.pwd&revealIn=prod/one {'text':'mail.pwd'}")
                        .text())
                .contains("asked", "prod/two")
                .doesNotContain("other");
    }

    @Test
    void shouldNeverShowAValueFromBeforeItsSeal() {
        admin.send("PUT keys/prod/late/stripe plain-text").is("200");
        admin.send("PUT keys/prod/late/stripe plain-text-2").is("200");
        applied(served.voter.sealing("prod/late").to(TestSealKey.generate().publicKey()));

        for (String path : List.of(
                "keys/prod/late/stripe",
                "entries/prod/late",
                "entries/prod/late/below",
                "history/prod/late",
                "history")) {
            assertThat(admin.send("GET " + path + "?masked=true&reveal=stripe").text())
                    .as(path)
                    .contains("sealed")
                    .doesNotContain("plain-text");
        }
        assertThat(admin.send("POST texts/prod/late?masked=true {'format':'yaml'}")
                        .json()
                        .text("text"))
                .doesNotContain("plain-text");
        assertThat(admin.send("POST searches?masked=true {'text':'plain-text'}")
                        .json()
                        .objects("matches"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pool does not take db.pwd, db.url: hunter2 is wrong",
                "pwd@2 of prod is not taken: hunter2 is wrong"
            })
    void shouldHideAComplaintAboutASecret(String complaint) {
        Masks masks = new Masks(Optional.empty(), Optional.empty(), namespace -> false, false);

        assertThat(masks.apply(Map.of("unwell", Map.of("orders-1", complaint))).toString())
                .contains("pwd")
                .doesNotContain("hunter2");
    }

    @Test
    void shouldPageExactlyWhatAnApplicationSees() {
        Random random = new Random(SEED);
        for (int round = 0; round < 5; round++) {
            String top = "prod/pages" + round + "/orders";
            for (String layer : List.of("prod/pages" + round, top)) {
                Map<String, String> values = new TreeMap<>();
                random.ints(random.nextInt(1, 120), 0, 90).forEach(i -> {
                    values.put(any(random, List.of("max-size", "maxSize", "code.")) + i, layer);
                    IntStream.range(0, random.nextInt(4)).forEach(at -> values.put("list" + i + "[" + at + "]", layer));
                });
                admin.send("PUT namespaces/" + layer + "?force=key-spelling " + Json.line(Map.of("values", values)))
                        .is("200");
            }
            Map<String, String> paged = new TreeMap<>();
            for (Optional<String> after = Optional.of(" "); after.isPresent(); ) {
                EntryPage page = admin.send("GET entries/" + top + "?after="
                                + URLEncoder.encode(after.get(), StandardCharsets.UTF_8))
                        .json()
                        .as(EntryPage.class);
                page.entries()
                        .forEach(entry -> assertThat(paged.put(entry.key(), entry.layer()))
                                .isNull());
                after = page.next();
            }
            assertThat(paged)
                    .as("seed %d", SEED)
                    .isEqualTo(admin.send("GET layers/" + top).json().textsByName("values"));
        }
    }

    @Test
    void shouldWakeOnlyForWhatTheCallerMayRead() {
        String wait = "GET activity?wait=0s&after="
                + served.team.send("GET activity").json().text("position");

        admin.send("PUT keys/prod/foreign/a 1").is("200");
        assertThat(served.team.send(wait).json().is("changed")).isFalse();
        admin.send("PUT keys/prod/team/a 1").is("200");
        assertThat(served.team.send(wait).json().is("changed")).isTrue();
        assertThat(served.team.send("GET tree?in=prod").text())
                .contains("prod/team")
                .doesNotContain("foreign");
    }

    @Test
    void shouldNameTheOtherNamespacesOfACommitOnlyToTheirReaders() {
        long revision = changeBoth("prod/team/half", "prod/other-half");
        String shared = "GET shared-commits/prod/team/half?since=" + (revision - 1);

        assertThat(admin.send(shared).json().as(SharedCommits.class).commits())
                .containsExactly(new SharedCommit(revision, List.of("prod/other-half"), 0));
        assertThat(served.team.send(shared).json().as(SharedCommits.class).commits())
                .containsExactly(new SharedCommit(revision, List.of(), 1));
        assertThat(served.team
                        .send("POST reverts/prod/team/half?revision=" + revision)
                        .is("403 denied")
                        .text())
                .doesNotContain("other-half");
    }

    @Test
    void shouldUndoACommitInAllItsNamespacesAndKeepLaterChanges() {
        long revision = changeBoth("prod/orders", "prod/billing");
        admin.send("PUT keys/prod/billing/later stays").is("200");

        admin.send("POST reverts/prod/orders?revision=" + revision).is("200");

        assertThat(admin.send("GET namespaces/prod/orders").json().textsByName("values"))
                .isEqualTo(Map.of("broker", "old", "hosts[0]", "a"));
        assertThat(admin.send("GET namespaces/prod/billing").json().textsByName("values"))
                .isEqualTo(Map.of("broker", "old", "hosts[0]", "a", "later", "stays"));
        admin.send("POST reverts/prod/untouched?revision=" + revision).is("404 not-found");
    }

    /** Returns the revision of the second of two commits to both namespaces. */
    private static long changeBoth(String one, String other) {
        for (String values : List.of("'broker':'old','hosts[0]':'a'", "'broker':'new','hosts[0]':'a','hosts[1]':'b'")) {
            String patch = "':{'values':{" + values + "}}";
            admin.send("PATCH namespaces {'namespaces':{'" + one + patch + ",'" + other + patch + "}}")
                    .is("200");
        }
        return served.node.head().revision();
    }

    @Test
    void shouldLetThePageConnectOnlyToTheIssuerAndTheNamedOrigins(@TempDir Path home) throws Exception {
        int port = FreePorts.port();
        HttpApi api = ServedCluster.api(home, port).console("https://login.invalid/pool", "console", "openid");

        assertThatIllegalArgumentException().isThrownBy(() -> api.loginOrigins("https://*.invalid"));
        assertThatIllegalArgumentException().isThrownBy(() -> api.loginOrigins("https://a.invalid; script-src *"));
        assertThatIllegalArgumentException().isThrownBy(() -> api.console().loginAudience("confab"));
        try (Confab node = Confab.start(ConfabOptions.builder()
                .httpApi(api.loginOrigins("https://tokens.invalid"))
                .build())) {
            node.awaitReady(Duration.ofMinutes(1));
            assertThat(get(port, "").headers().firstValue("Content-Security-Policy"))
                    .get(STRING)
                    .endsWith("connect-src 'self' https://login.invalid https://tokens.invalid");
        }
    }

    @Test
    void shouldServeTheConsoleOnlyIfAsked(@TempDir Path home) throws Exception {
        int port = FreePorts.port();
        HttpApi api = ServedCluster.api(home, port).console();

        try (Confab node = Confab.start(ConfabOptions.builder().httpApi(api).build())) {
            node.awaitReady(Duration.ofMinutes(1));
            assertThat(get(port, "")
                            .headers()
                            .firstValue("Content-Security-Policy")
                            .orElseThrow())
                    .contains("script-src 'self';", "frame-ancestors 'none'")
                    .endsWith("connect-src 'self'");
            assertThat(get(port, "lib/preact.umd.js").statusCode()).isEqualTo(200);
            assertThat(get(port, "../MANIFEST.MF").statusCode()).isEqualTo(404);
            assertThat(get(served.port, "").statusCode()).isIn(401, 404);
        }
    }

    private static HttpResponse<Void> get(int port, String file) throws Exception {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/console/" + file))
                                .build(),
                        HttpResponse.BodyHandlers.discarding());
    }

    @Test
    void shouldSayWhatToDoWithSeveralDocuments() {
        assertThat(admin.send("POST text-changes {'format':'yaml','before':'','after':'a: 1\\n---\\na: 2'}")
                        .is("400 bad-request")
                        .text())
                .contains("confab import --profile");
    }
}
