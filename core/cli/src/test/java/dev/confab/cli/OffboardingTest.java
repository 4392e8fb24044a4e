package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.access.Quota;
import dev.confab.access.Right;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.fixtures.FreePorts;
import dev.confab.http.HttpApi;
import dev.confab.internal.state.access.ClientTokens;
import dev.confab.testing.TestAuthority;
import dev.confab.testing.TestIssuer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** People, tenants and client tokens leave a cluster that enforces grants. Each test has a stage of its own. */
@Tag("slow")
final class OffboardingTest {

    @TempDir
    static Path home;

    private static TestIssuer issuer;
    private static Confab voter;
    private static String url;
    private static String root;

    @BeforeAll
    static void start() throws IOException {
        issuer = new TestIssuer(home);
        String api = FreePorts.address();
        url = "http://" + api;
        voter = Confab.start(ConfabOptions.builder()
                        .tls(TestAuthority.tls("voter").voters("voter"))
                        .tokens(issuer.options().nameClaim("email"))
                        .node("serving")
                        .httpApi(HttpApi.on(api)
                                .token("ci", tokenFile("ci"), Right.WRITE, "other", "filed/one/web")
                                .token("proposer", tokenFile("proposer"), Right.WRITE, "proposals/filed/one")
                                .token("wide", tokenFile("wide"), Right.READ, "filed")
                                .layersToken("web", tokenFile("web"), "filed/one/web")
                                .layersToken("neighbour", tokenFile("neighbour"), "filed/one2", "filed/one"))
                        .build())
                .awaitReady(ShopCluster.PATIENCE);
        voter.access().grant("user:root", "*", Right.ADMIN).join();
        voter.access().enforce().join();
        root = issuer.token("root");
    }

    @AfterAll
    static void stop() {
        voter.close();
    }

    @Test
    void shouldRefuseEachWayInOfAPersonAndThenOfATenant() {
        String ann = issuer.token("ann");
        String bob = issuer.token("bob");
        String member = issuer.token("mia", "acme");
        done(root, "tenant add prod/acme --yes --admin user:ann --admin user:bob --proposer group:acme");
        done(root, "put prod level info");
        done(bob, "put prod/acme/orders size 1");
        String bobsClient = done(bob, "client add prod/acme/orders").out().strip();
        String annsClient = done(ann, "client add prod/acme/billing").out().strip();

        Ended mistaken = run(root, "access revoke user:bob --everything");
        assertThat(mistaken.exitCode()).isOne();
        assertThat(mistaken.err()).contains("confab access revoke user:bob --all");
        assertThat(run(root, "access revoke user:bob --all").exitCode()).isNotZero();
        done(bob, "put prod/acme/orders size 2");

        Ended revoked = done(root, "access revoke user:bob --all --yes");
        assertThat(revoked.err()).contains("which it made").doesNotContain("billing");
        assertThat(done(root, "access explain user:bob --everything").out()).contains("which it made");
        done(root, revoked.err().replaceAll("(?s).*run: confab (client remove [^\n]*).*", "$1"));
        assertRefused(bob, "put prod/acme/orders size 3", "get prod/acme/orders", "get prod", "get global");
        assertRefused(bob, "put proposals/prod/acme a 1", "client add prod/acme/orders");
        assertRefused(bobsClient, "get prod/acme/orders", "get prod");
        done(annsClient, "get prod");
        done(member, "get prod/acme/orders");

        assertThat(done(root, "tenant remove prod/acme --yes").err())
                .contains("the values of prod/acme/orders")
                .doesNotContain("warning");
        for (String token : List.of(ann, member, annsClient)) {
            assertRefused(token, "get prod/acme/orders", "get prod/acme/billing", "get prod", "get global");
            assertRefused(token, "put prod/acme/orders size 3", "put proposals/prod/acme a 1");
        }
        assertThat(done(root, "access").out()).doesNotContain("acme", "user:ann", "user:bob");
        assertThat(voter.map("prod/acme/orders").get("size")).contains("2");
        assertThat(done(root, "quota").out()).contains("prod/acme").doesNotContain("proposals/prod/acme");

        done(root, "remove prod/acme/orders --all-keys --yes");
        done(root, "tenant remove prod/acme --yes");
        assertThat(done(root, "quota").out()).doesNotContain("acme");
    }

    @Test
    void shouldTakeTheCallersOwnAdminLast() {
        done(root, "access grant user:cleo --everything ADMIN");
        done(root, "access grant user:cleo own/a ADMIN");
        done(root, "access grant user:cleo zone/b WRITE");
        done(root, "access grant user:cleo own READ --exact");

        assertThat(done(issuer.token("cleo"), "access revoke user:cleo --all --yes")
                        .out())
                .isEqualTo("revoked 4 of 4\n");

        assertThat(done(root, "access").out()).doesNotContain("cleo");
    }

    @Test
    void shouldFailIfAGrantOutOfTheCallersSightRemains() {
        done(root, "access grant user:dan sight/a ADMIN");
        done(root, "access grant user:eve sight/a WRITE");
        done(root, "access grant user:eve sight/hidden WRITE");

        Ended revoked = run(issuer.token("dan"), "access revoke user:eve --all --yes");

        assertThat(revoked.exitCode()).isOne();
        assertThat(revoked.toString()).contains("that you do not administer").doesNotContain("hidden");
        assertRefused(issuer.token("eve"), "put sight/a a 1");
        assertRefused(issuer.token("eve"), "access revoke user:dan --all --yes");
    }

    @Test
    void shouldKeepTheReadsThatAnotherTenantNeeds() {
        done(root, "tenant add test/one --yes --admin user:fay");
        done(root, "tenant add test/one2 --yes --admin user:fay");
        done(root, "tenant add lab/one --yes --admin user:gus");
        done(root, "access grant user:gus test/one READ");
        done(root, "access grant user:gus test READ --exact");
        done(root, "put test/one2/web size 1");
        String client = done(root, "client add test/one2/web").out().strip();
        assertThat(run(root, "tenant remove test --yes").err()).contains("name one of those");
        assertRefused(issuer.token("fay"), "tenant remove test/one --yes");

        assertThat(done(root, "tenant remove test/one --yes").err()).contains("kept for another grant");

        done(issuer.token("fay"), "explain test/one2/web");
        done(client, "get test");
        done(issuer.token("gus"), "get global");
        assertRefused(issuer.token("gus"), "get test", "get test/one");
    }

    @Test
    void shouldRemoveNoSharedLayerAndNoParentOfTenants() {
        done(root, "tenant add wide/one --yes --admin user:jo");
        done(root, "quota set wide namespaces=1000");
        done(root, "access grant user:jo shared/db READ --exact");

        for (String prefix : List.of("global", "wide", "shared")) {
            assertThat(run(root, "tenant remove --yes " + prefix).err()).contains("Nothing was written");
        }
    }

    @Test
    void shouldNotFindWhatWasMistypedButRepeatWhatTheHistoryShows() {
        done(root, "tenant add typo/one --yes --admin user:ola --reader user:pia");
        done(root, "access grant user:ola --everything READ");
        done(root, "quota set typo/two grants=9");
        List<String> removals = List.of(
                "client remove typo/one/web " + id(done(root, "client add typo/one/web")),
                "access revoke user:ola typo/one",
                "access revoke user:ola --everything",
                "access revoke user:pia --all --yes",
                "quota remove typo/two",
                "tenant remove typo/one --yes");

        removals.forEach(removal -> done(root, removal));

        removals.forEach(removal -> done(root, removal));
        for (String mistyped : List.of(
                "client remove typo/one/web 0123456789ab",
                "access revoke user:olla typo/one",
                "access revoke user:ola typo/one/web --json",
                "access revoke user:ola typo/on",
                "access revoke user:pia --everything",
                "access revoke user:pia@acme.example --all --yes",
                "quota remove typo",
                "tenant remove typo/on --yes",
                "tenant remove typo/one/web --yes --json")) {
            Ended ended = run(root, mistyped);
            assertThat(ended.exitCode()).as(mistyped).isOne();
            assertThat(ended.err()).as(mistyped).contains("not found: ");
        }
    }

    @Test
    void shouldFailAndKeepTheQuotaWhileATokenFileLiesInTheTenant() throws IOException {
        done(root, "tenant add filed/one --yes --admin user:quin --proposer user:uma");

        Ended first = run(root, "tenant remove filed/one --yes");
        Ended again = run(root, "tenant remove filed/one --yes --json");

        assertThat(List.of(first.exitCode(), again.exitCode())).containsOnly(1);
        assertThat(first.out()).isEmpty();
        assertThat(List.of(first.err(), again.out()))
                .allSatisfy(text -> assertThat(text)
                        .contains("ci.token", "web.token", "proposer.token", "on node serving")
                        .doesNotContain("neighbour", "wide.token"));
        assertRefused(issuer.token("quin"), "get filed/one");
        assertThat(done(root, "quota").out()).contains("\nfiled/one", "proposals/filed/one");

        for (String name : List.of("ci", "web", "proposer")) {
            Files.delete(home.resolve(name + ".token"));
        }
        await().atMost(ShopCluster.PATIENCE).untilAsserted(() -> done(root, "tenant remove filed/one --yes"));
        assertThat(done(root, "quota").out()).doesNotContain("filed/one");
    }

    @Test
    void shouldLetAnExpiredTokenMakeRoomAmongTheNamespacesOfAQuota() {
        done(root, "tenant add brief/one --yes --admin user:vic");
        done(root, "client add brief/one/web");
        String expired = ClientTokens.token(
                "brief/one/pr1", new byte[ClientTokens.SECRET_BYTES], Instant.ofEpochSecond(1_000_000_000));
        voter.access()
                .grantExactRead(ClientTokens.exactReadOf(expired).orElseThrow().principal(), "brief/one/pr1")
                .join();
        long used = voter.access().quotas().stream()
                .filter(quota -> quota.prefix().equals("brief/one"))
                .mapToLong(quota -> quota.used(Quota.Resource.NAMESPACES))
                .sum();
        done(root, "quota set brief/one namespaces=" + used);

        done(issuer.token("vic"), "client add brief/one/pr2");

        assertThat(run(issuer.token("vic"), "client add brief/one/pr3").err()).contains("the quota of brief/one");
    }

    @Test
    void shouldLetExpiredTokensMakeRoomInAFullQuota() {
        done(root, "tenant add aged/one --yes --admin user:rex");
        done(root, "access grant user:sam aged/one/web ADMIN");
        String lasting = id(done(root, "client add aged/one/jobs --for 1d"));
        for (String namespace : List.of("aged/one/jobs", "aged/one/web", "aged/two")) {
            String expired = ClientTokens.token(
                    namespace, new byte[ClientTokens.SECRET_BYTES], Instant.ofEpochSecond(1_000_000_000));
            voter.access()
                    .grantExactRead(
                            ClientTokens.exactReadOf(expired).orElseThrow().principal(), namespace)
                    .join();
        }
        long used = voter.access().quotas().stream()
                .filter(quota -> quota.prefix().equals("aged/one"))
                .mapToLong(quota -> quota.used(Quota.Resource.GRANTS))
                .sum();
        done(root, "quota set aged/one grants=" + used);

        done(issuer.token("sam"), "client add aged/one/web");
        done(issuer.token("rex"), "access grant user:tom aged/one READ");

        assertThat(run(issuer.token("rex"), "client add aged/one/web").err()).contains("the quota of aged/one");
        assertThat(done(root, "client list").out()).contains(lasting, "aged/two");
    }

    @Test
    void shouldFindAllReadsWhenADeniedRemovalIsRepeated() {
        done(root, "tenant add half/one --yes --admin user:kim --reader user:lou");
        done(root, "access grant user:kim --everything READ");
        assertRefused(issuer.token("kim"), "tenant remove half/one --yes");

        done(root, "tenant remove half/one --yes");

        assertRefused(issuer.token("lou"), "get half");
    }

    @Test
    void shouldFailIfThePrincipalGetsAGrantWhileTheCommandAsks() {
        done(root, "access grant user:max race/a WRITE");
        InputStream answer = new ByteArrayInputStream(new byte[] {'y', '\n'}) {
            @Override
            public synchronized int read(byte[] bytes, int offset, int length) {
                voter.access().grant("user:max", "race/b", Right.WRITE).join();
                return super.read(bytes, offset, length);
            }
        };

        Ended revoked = ShopCluster.run(
                answer, new ByteArrayOutputStream(), true, environment(root), "access", "revoke", "user:max", "--all");

        assertThat(revoked.exitCode()).isOne();
        assertThat(revoked.err()).contains("remains: WRITE on race/b");
    }

    @Test
    void shouldNameTheReadsAndSchedulesThatAreLeft() {
        done(root, "tenant add left/one --yes --admin user:ned");
        done(root, "put left/one/web size 1 --at " + Instant.now().plusSeconds(3_600));

        assertThat(done(root, "access revoke user:ned left/one").err()).contains("remains: READ on exactly global");
        done(root, "tenant remove left/one --yes");
        assertThat(done(root, "tenant remove left/one --yes").err()).contains("for its pending changes");
    }

    @Test
    void shouldRemoveATenantWhoseQuotaIsFull() {
        done(root, "tenant add full/one --yes --admin user:hal");
        done(root, "put full/one/web size 1");
        done(root, "quota set full/one bytes=1 daily-bytes=1 grants=1");

        done(root, "tenant remove full/one --yes");

        assertRefused(issuer.token("hal"), "get full/one/web");
    }

    @Test
    void shouldNameTheInstancesOfATokenAndAskOnlyAtATerminal() throws IOException {
        done(root, "tenant add used/one --yes --admin user:ida");
        String ida = issuer.token("ida");
        done(ida, "put used/one/web size 1");
        Ended used = done(ida, "client add used/one/web --for 3d");
        Ended idle = done(root, "client add used/one/web");
        assertThat(used.err()).contains("it expires at ");
        ClientOptions options =
                ClientOptions.of(url, "used/one/web").tokenFile(Files.writeString(home.resolve("web"), used.out()));

        try (Confab client = Confab.start(
                ConfabOptions.builder().node("web-7").client(options).build())) {
            client.awaitReady(ShopCluster.PATIENCE);
            await().atMost(ShopCluster.PATIENCE)
                    .untilAsserted(() -> assertThat(done(ida, "client list").out())
                            .containsPattern(id(used) + " .*user:ida.* \\d+[sm] +in 2d +web-7")
                            .containsPattern(id(idle) + " .*user:root.* never +none"));
            assertThat(done(ida, "status used/one").toString()).contains(id(used) + " of used/one/web expires at");
            assertThat(done(root, "status").toString()).contains(id(used) + " of used/one/web expires at");

            String[] removal = {"client", "remove", "used/one/web", id(used)};
            assertThat(ShopCluster.run("n\n", true, environment(ida), removal).exitCode())
                    .isNotZero();
            done(used.out().strip(), "get used/one/web");
            assertThat(done(ida, String.join(" ", removal)).err()).contains("web-7");
            assertRefused(used.out().strip(), "get used/one/web");
        }
    }

    private static Path tokenFile(String name) throws IOException {
        return Files.writeString(home.resolve(name + ".token"), name.repeat(16));
    }

    private static String id(Ended added) {
        return added.err().replaceAll("(?s).*added the token (\\w+).*", "$1");
    }

    private static void assertRefused(String token, String... lines) {
        for (String line : lines) {
            Ended ended = run(token, line);
            assertThat(ended.exitCode()).as("%s: %s", line, ended).isOne();
            assertThat(ended.err()).as(line).containsAnyOf("denied: ", " needs ", "token was removed");
        }
    }

    private static Ended done(String token, String line) {
        Ended ended = run(token, line);
        assertThat(ended.exitCode()).as("%s: %s", line, ended.err()).isZero();
        return ended;
    }

    private static Ended run(String token, String line) {
        return new GitRepository(home, environment(token)).run(line);
    }

    private static Map<String, String> environment(String token) {
        return Map.of("CONFAB_URL", url, "CONFAB_TOKEN", token, "HOME", home.toString());
    }
}
