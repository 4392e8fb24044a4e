package dev.confab.internal.api;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.Rollout;
import dev.confab.access.Grant;
import dev.confab.access.Right;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.Step;
import dev.confab.schema.Rule;
import dev.confab.settings.Default;
import dev.confab.settings.Setting;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls every route, and looks in the answers for a marker that the caller must not see. */
@Tag("slow")
final class HiddenTextsTest {

    private static final String MARKER = "marked";
    private static final String OTHER = "prod/marked-tenant/app";

    /** With {@link ServedCluster#examples}, these reach all routes. */
    private static final List<String> MORE_EXAMPLES = List.of(
            "POST client-reports x",
            "PUT sealing/NS/vault {'publicKey':'x'}",
            "POST reseals/NS",
            "GET proposals/NS?id=0123456789abcdef",
            "POST proposals/NS?id=0123456789abcdef {'text':'x'}",
            "DELETE proposals/NS?id=0123456789abcdef&revision=1",
            "POST approvals/NS?id=0123456789abcdef&revision=1",
            "PUT access?mode=enforcing",
            "PUT grants?principal=user:bob&namespace=NS&right=READ",
            "DELETE grants?principal=user:bob&namespace=NS",
            "POST client-tokens/NS",
            "GET client-tokens?in=NS",
            "GET token-files?in=NS",
            "DELETE client-tokens/NS?id=0123456789ab",
            "PATCH quotas/NS {}",
            "DELETE quotas/NS",
            "PUT limits?limit=none&max=1",
            "GET sealing?pending=true",
            "GET namespaces?contents=true",
            "GET history/NS",
            "GET schedule-history",
            "GET differences/NS?from=1",
            "GET rollouts",
            "POST searches {'text':'o'}",
            "PUT keys/NS/pool.max?dryRun=true 3",
            "PUT keys/NS/hosts%5B0%5D?dryRun=true x",
            "POST rollouts?dryRun=true {'namespaces':{'NS':{'values':{'pool.max':'3'}}},'steps':['100%']}");

    @TempDir
    private Path home;

    private final Set<Route> called = new HashSet<>();
    private final List<String> leaks = new ArrayList<>();
    private final List<Setting<Pool>> settings = new ArrayList<>(); // a node refers to them only weakly
    private ServedCluster served;
    private Confab voter;

    record Pool(
            @Default("1") int min,
            @Default("100") int max,
            @Default("") String owner) {
        Pool {
            if (min > max) {
                throw new IllegalArgumentException("marked exception of " + owner);
            }
        }
    }

    @BeforeEach
    void start() throws IOException {
        served = new ServedCluster(home, api -> api.console().proposals("asked").approvals("prod", "global"));
        voter = served.voter;
        voter.access().grant("cert:gateway", Grant.EVERYTHING, Right.SCHEMA).join();
    }

    @AfterEach
    void close() {
        served.close();
    }

    @Test
    void shouldTellATenantNothingOfAnotherByAnyRoute() {
        fillOtherTenant();
        ApiClient ann = userWhoWritesGlobal();
        try (Confab client = startClientOfOther()) {
            List.of(served.node, client)
                    .forEach(application -> settings.add(
                            application.layered(OTHER.split("/", -1)).bind("pool", Pool.class)));
            List<String> questions = new ArrayList<>();
            for (String shared : List.of("global", "prod")) {
                questions.add("GET rollouts/" + aborted(voter.rollout().put(shared, "pool.max", "7")));
            }
            questions.add("GET rollouts/"
                    + aborted(voter.rollout().put("prod/team", "a", "1").put(OTHER, "pool.max", "7")));
            long revision = rejected("global");
            questions.add("GET adoption?wait=2s&revision=" + revision);
            questions.add("GET arrival?wait=2s&revision=" + revision);
            questions.add("GET history?last=500");
            questions.forEach(question ->
                    assertThat(served.admin.send(question).text()).as(question).contains(MARKER));

            for (ApiClient tenant : List.of(served.orders, served.team, ann)) {
                questions.forEach(question -> send(tenant, question));
                assertThat(tenant.send("GET adoption?wait=2s&revision=" + revision)
                                .json()
                                .object("rejecting")
                                .members())
                        .containsKey("gateway");
            }
            for (String route : List.of("GET status/", "GET uptake/")) {
                assertThat(served.admin.send(route + "global").text()).contains(MARKER, "gateway", "other (client)");
                for (String shared : List.of("global", "prod")) {
                    for (ApiClient tenant : List.of(served.orders, ann)) {
                        assertThat(send(tenant, route + shared).is("200").text())
                                .doesNotContain("gateway", "(client)", "pool.max");
                    }
                }
                send(served.team, route + "prod/team?layer=prod/team&layer=" + OTHER + "&layer=prod&layer=global")
                        .is("200");
            }
            sendAll(served.orders, "prod/orders", "prod", "global");
            sendAll(served.team, "prod/team");
            sendAll(ann, "prod", "global");
            sendAllAsOwnerOfClientToken();
            approveSharedChange(ann);
        }

        assertThat(leaks).isEmpty();
        assertThat(called).containsAll(Routes.ALL);
    }

    @Test
    void shouldShowOfASharedNodeOnlyWhatConcernsTheCallersOwnLayers() {
        voter.map(OTHER).put("pool.min", "50").join();
        voter.map(OTHER).put("pool.owner", "marked-value").join();
        voter.access().grant("user:bob", "prod/team", Right.READ).join();
        voter.access().grantExactRead("user:bob", "prod").join();
        voter.access().grantExactRead("user:bob", "global").join();
        voter.access().enforce().join();
        served.node.sync().join();
        settings.add(served.node.layered(OTHER.split("/", -1)).bind("pool", Pool.class));
        settings.add(served.node.layered("prod", "team").bind("pool", Pool.class));
        ApiClient bob = new ApiClient(served.port, served.issuer.token("bob"));

        voter.map("prod").put("pool.max", "5").join();
        await().untilAsserted(() ->
                assertThat(served.admin.send("GET status/prod").text()).contains("marked exception"));
        assertThat(send(bob, "GET status/prod/team").text()).contains("gateway").doesNotContain("REJECTED");

        voter.transaction()
                .put("prod/team", "pool.max", "6")
                .put(OTHER, "pool.max", "6")
                .commit()
                .join();
        served.node.sync().join();
        send(bob, "GET status/prod/team").is("200");

        assertThat(leaks).isEmpty();
    }

    @Test
    void shouldMaskASealedLayerByAnyRouteBeforeItIsResealed() {
        String vault = "prod/shared/db";
        voter.map("prod/orders").put("own", "1").join();
        voter.map(vault).put("a", "marked-old").join();
        voter.map(vault).label("good").join();
        voter.transaction()
                .put(vault, "a", "marked-new")
                .put(vault, "l[0]", "marked-item")
                .put(vault, "flags.a", "marked-flag")
                .commit()
                .join();
        Setting<String> picky = served.node
                .map(vault)
                .setting(
                        "picky",
                        text -> {
                            throw new IllegalArgumentException("cannot use " + text);
                        },
                        "");
        aborted(voter.rollout().put(vault, "picky", "marked-candidate"));
        picky.close();
        voter.sealing(vault).force().to(TestSealKey.generate().publicKey()).join();
        served.node.sync().join();

        examples(vault)
                .filter(HiddenTextsTest::changesNothing)
                .forEach(request -> send(served.admin, with(request, "masked=true")));
        examples("prod/orders")
                .filter(request ->
                        changesNothing(request) && routeOf(request).parameters().contains("layer"))
                .filter(request -> !request.startsWith("GET excerpts/")) // it refuses masked
                .map(request -> request.replaceAll("[?&]without=[^ ]*", ""))
                .map(request ->
                        with(request, "masked=true&layer=prod/orders&layer=" + vault + "&layer=prod&layer=global"))
                .forEach(request -> send(served.admin, request).is("200"));

        assertThat(served.admin.send("GET namespaces/" + vault).text()).contains(MARKER);
        assertThat(leaks).isEmpty();
    }

    @Test
    void shouldShowARejectionToWhoMayReadAllThatItCanQuote() {
        ClientOptions options = ClientOptions.of("http://127.0.0.1:" + served.port, "prod/orders")
                .tokenFile(home.resolve("orders"));
        try (Confab client = Confab.start(
                ConfabOptions.builder().node("orders").client(options).build())) {
            settings.add(client.awaitReady(PATIENCE).layered("prod", "orders").bind("pool", Pool.class));
            settings.add(served.node.layered("prod", "team").bind("pool", Pool.class));
            voter.map("prod/orders").put("pool.min", "50").join();

            assertThat(served.orders
                            .send("GET adoption?revision=" + rejected("prod"))
                            .text())
                    .contains("marked exception");
            long own = voter.map("prod/team").put("pool.min", "6").join().revision();
            assertThat(served.team.send("GET adoption?wait=10s&revision=" + own).text())
                    .contains("marked exception");
        }
    }

    @Test
    void shouldTellAReaderOfAnAddedLayerNothingOfAnotherTenant() {
        voter.map(OTHER).put("pool.min", "50").join();
        voter.map(OTHER).put("pool.owner", "marked-value").join();
        voter.access().grant("user:bob", "shared/db", Right.READ).join();
        voter.access().grant("user:eve", "shared/db", Right.READ).join();
        voter.access().grant("user:eve", OTHER, Right.READ).join();
        voter.access().enforce().join();
        served.node.sync().join();
        settings.add(served.node
                .layered(OTHER.split("/", -1))
                .withLayers(OTHER, "shared/db", "prod/marked-tenant", "prod", "global")
                .bind("pool", Pool.class));
        String id = aborted(voter.rollout().put("shared/db", "pool.max", "7"));
        String revision = "?wait=2s&revision="
                + voter.map("shared/db").put("pool.max", "5").join().revision();
        ApiClient bob = new ApiClient(served.port, served.issuer.token("bob"));
        ApiClient eve = new ApiClient(served.port, served.issuer.token("eve"));

        for (String route : List.of(
                "rollouts", "rollouts/" + id, "history?last=500", "adoption" + revision, "arrival" + revision)) {
            await().untilAsserted(() ->
                    assertThat(eve.send("GET " + route).text()).as(route).contains("marked exception"));
            send(bob, "GET " + route).is("200");
        }
        sendAll(bob, "shared/db");

        assertThat(leaks).isEmpty();
        assertThat(bob.send("GET history?last=500").text()).contains("rollout " + id + " aborted");
        assertThat(served.node.rollout(id).status().note()).startsWith("node gateway: ");
    }

    @Test
    void shouldCutTheNoteFromAReasonOnlyIfTheCommitIsOfARollout() {
        String lookAlike = "rollout r1 aborted, before the first step; my own words";
        voter.map("prod").because(lookAlike).put("a", "1").join();
        ApiClient ann = userWhoWritesGlobal();
        String id = voter.rollout()
                .put("prod", "a", "2")
                .steps(Step.percent(100))
                .paused()
                .start()
                .join();
        voter.rollout(id).because("marked").promote().join();
        served.node.sync().join();

        assertThat(ann.send("GET history/prod").text())
                .contains(lookAlike, "rollout " + id + " promoted")
                .doesNotContain(MARKER);
        assertThat(served.admin.send("GET history/prod").text()).contains(MARKER);
    }

    @Test
    void shouldKeepAnUnsealedSecretOutOfTheComplaintOfAnApplication() {
        settings.add(served.node.map("prod/team").bind("tokens", Pool.class));

        long revision = voter.transaction()
                .put("prod/team", "tokens.owner", "hunter2")
                .put("prod/team", "tokens.min", "500")
                .commit()
                .join()
                .revision();

        assertThat(served.admin
                        .send("GET adoption?wait=10s&revision=" + revision)
                        .text())
                .contains("marked exception of <hidden>")
                .doesNotContain("hunter2");
    }

    @Test
    void shouldWarnOfALongerListOnlyInALayerThatTheCallerMayRead() {
        served.admin.send("PUT lists/prod?name=hosts {'items':['a','b','c']}").is("200");
        for (String key : List.of("hosts%5B0%5D", "hosts%5B1%5D")) {
            String dryRun = "PUT keys/prod/team/" + key + "?dryRun=true x";

            assertThat(served.admin.send(dryRun).text()).contains("hides all items of the list in prod");
            assertThat(served.team.send(dryRun).is("200").text()).doesNotContain("hides");
        }
    }

    @Test
    void shouldForeseeOnlyTheSchedulesThatTheCallerMayRead() {
        voter.schema("prod/team")
                .set(Rule.compare("pool", "pool.min", "<=", "pool.max"))
                .join();
        voter.transaction()
                .put("prod/team", "pool.max", "10")
                .put(OTHER, "marked-later", "1")
                .effectiveAt(Instant.now().plus(Duration.ofHours(1)))
                .commit()
                .join();
        served.node.sync().join();
        String dryRun = "PUT keys/prod/team/pool.min?dryRun=true 50";

        assertThat(served.admin.send(dryRun).text()).contains("will be dropped");
        assertThat(served.team.send(dryRun).is("200").text()).doesNotContain("dropped");
    }

    private void fillOtherTenant() {
        voter.transaction()
                .put(OTHER, "pool.min", "50")
                .put(OTHER, "pool.owner", "marked-value")
                .put(OTHER, "marked-key", "1")
                .put(OTHER, "hosts[0]", "marked-host")
                .put(OTHER, "flags.a", "true if id = marked; false")
                .put("secret/marked", "password", "marked-secret")
                .put("prod/team", "pool.max", "100")
                .commit()
                .join();
        voter.map(OTHER).label("marked-label").join();
        voter.map(OTHER).put("marked-key", "2", Duration.ofHours(1)).join();
        voter.access().grant("user:marked", OTHER, Right.WRITE).join();
        voter.transaction()
                .put("prod/team", "pool.max", "200")
                .put(OTHER, "marked-later", "1")
                .effectiveAt(Instant.now().plus(Duration.ofHours(1)))
                .commit()
                .join();
        voter.transaction()
                .put("prod/team", "b", "1")
                .put(OTHER, "marked-number", "marked")
                .effectiveAt(Instant.now().plusSeconds(2))
                .commit()
                .join();
        voter.schema(OTHER)
                .force()
                .set(Rule.parse("marked-number", "type=integer"))
                .join();
        await().until(() -> voter.pending().size() == 2); // the last schedule is dropped
    }

    /** Both tenants have client tokens, whose groups read the shared layers. */
    private void sendAllAsOwnerOfClientToken() {
        voter.access().grant("user:root", Grant.EVERYTHING, Right.ADMIN).join();
        voter.access().grant("user:olga", "prod/own", Right.ADMIN).join();
        served.node.sync().join();
        ApiClient root = new ApiClient(served.port, served.issuer.token("root"));
        root.send("POST client-tokens/" + OTHER).is("200");
        String token = root.send("POST client-tokens/prod/own").json().text("token");
        assertThat(root.send("GET client-tokens").text()).contains(MARKER);

        sendAll(new ApiClient(served.port, token), "prod/own", "prod", "global");
        ApiClient olga = new ApiClient(served.port, served.issuer.token("olga"));
        Stream.of("POST client-tokens/prod/own?layer=prod", "GET client-tokens", "GET access")
                .forEach(request -> send(olga, request).is("200"));
    }

    private ApiClient userWhoWritesGlobal() {
        voter.access().grant("user:ann", "global", Right.SCHEMA).join();
        voter.access().grantExactRead("user:ann", "prod").join();
        voter.access().enforce().join();
        served.node.sync().join();
        return new ApiClient(served.port, served.issuer.token("ann"));
    }

    /** The node, whose certificate writes it, may read the other tenant. */
    private void approveSharedChange(ApiClient proposer) {
        voter.access().grant("user:ann", "asked/prod", Right.WRITE).join();
        voter.access().grant("user:lead", "asked/prod", Right.SCHEMA).join();
        voter.access().grantExactRead("user:lead", "prod").join();
        ApiClient lead = new ApiClient(served.port, served.issuer.token("lead"));
        for (String mode : List.of("now", "rollout")) {
            String id = "0123456789abcde" + mode.length();
            long revision = proposer.send("PUT keys/asked/prod/proposal-" + id + "-secret?expiresAfter=1h"
                            + " {'format':1,'namespaces':{'prod':{'values':{'pool.max':'" + mode.length()
                            + "'}}},'timing':{'mode':'" + mode + "'}}")
                    .json()
                    .number("revision");
            String approval = "POST approvals/prod?id=" + id + "&revision=" + revision;
            send(lead, approval + "&dryRun=true").is("200");
            send(lead, approval);
            send(lead, "GET proposals/prod?id=" + id).is("200");
        }
    }

    private Confab startClientOfOther() {
        ClientOptions options =
                ClientOptions.of("http://127.0.0.1:" + served.port, OTHER).tokenFile(home.resolve("admin"));
        return Confab.start(
                        ConfabOptions.builder().node("other").client(options).build())
                .awaitReady(PATIENCE);
    }

    private String aborted(Rollout rollout) {
        String id = rollout.steps(Step.percent(100)).start().join();
        await().until(() -> served.node.rollouts().stream()
                .anyMatch(one -> one.id().equals(id) && one.phase() == RolloutPhase.ABORTED));
        return id;
    }

    private long rejected(String shared) {
        long revision = voter.map(shared).put("pool.max", "5").join().revision();
        await().until(() -> !voter.awaitApplied(revision, 1, PATIENCE)
                .join()
                .clients()
                .rejecting()
                .isEmpty());
        return revision;
    }

    private static Stream<String> examples(String namespace) {
        return Stream.concat(
                MORE_EXAMPLES.stream().map(each -> each.replace("NS", namespace)),
                ServedCluster.examples(namespace).stream());
    }

    private void sendAll(ApiClient tenant, String... namespaces) {
        Stream.of(namespaces).flatMap(HiddenTextsTest::examples).forEach(request -> send(tenant, request));
    }

    private ApiClient.Answer send(ApiClient caller, String example) {
        String request = served.withId(example);
        called.add(routeOf(request));
        ApiClient.Answer sent = caller.send(request);
        String answer = sent.text();
        int at = answer.indexOf(MARKER);
        if (at >= 0) {
            leaks.add(request + ": " + answer.substring(Math.max(0, at - 120), Math.min(answer.length(), at + 40)));
        }
        return sent;
    }

    private static Route routeOf(String request) {
        String[] parts = request.split("[ ?]", -1);
        return Routes.at("/v1/" + parts[1]).stream()
                .filter(route -> route.method().equals(parts[0]))
                .findFirst()
                .orElseThrow();
    }

    private static boolean changesNothing(String request) {
        return request.startsWith("GET")
                || request.contains("dryRun=true")
                || routeOf(request).kind() == Route.Kind.QUESTION;
    }

    private static String with(String request, String parameters) {
        String[] parts = request.replace("masked=true&", "").split(" ", 3);
        parts[1] += (parts[1].contains("?") ? "&" : "?") + parameters;
        return String.join(" ", parts);
    }
}
