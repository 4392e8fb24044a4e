package dev.confab;

import static dev.confab.testing.TestAuthority.VOTER;
import static dev.confab.testing.TestCluster.PATIENCE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.confab.access.AccessMode;
import dev.confab.access.Credential;
import dev.confab.access.Denial;
import dev.confab.access.Grant;
import dev.confab.access.InvalidTokenException;
import dev.confab.access.PermissionDeniedException;
import dev.confab.access.Revocation;
import dev.confab.access.Right;
import dev.confab.history.AuditEntry;
import dev.confab.history.HistoryRange;
import dev.confab.internal.node.NodeAccess;
import dev.confab.internal.state.Command;
import dev.confab.model.ImportMode;
import dev.confab.model.Limit;
import dev.confab.testing.LogCapture;
import dev.confab.testing.TestAuthority;
import dev.confab.testing.TestCluster;
import dev.confab.testing.TestIssuer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three voters and a tenant's follower, with TLS and tokens. Each test has namespaces of its own. */
@Tag("slow")
final class AccessTest {

    private static final String ORDERS = "cert:orders.acme.example";

    private static Path home;
    private static TestIssuer issuer;
    private static TestCluster cluster;
    private static Confab orders;
    private static Access admin;

    @BeforeAll
    static void start(@TempDir Path directory) {
        home = directory;
        issuer = new TestIssuer(home);
        cluster = TestCluster.of(home, 3)
                .steady()
                .tuned(options -> options.tls(TestAuthority.tls(VOTER).voters(VOTER))
                        .tokens(issuer.options())
                        .writeDeadline(PATIENCE))
                .startAll();
        orders = cluster.join("orders-1", "orders.acme.example");
        admin = cluster.node(0).access();
    }

    @BeforeEach
    void enforce() {
        admin.enforce().join();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    @Tag("system")
    void shouldAllowExactlyWhatIsGrantedAtTheTimeOfEachWrite() {
        Random random = new Random(28);
        List<String> namespaces = List.of("r", "r/acme", "r/acme2", "r/acme/orders");
        Map<String, Author> callers =
                Map.of(ORDERS, orders.as("alice"), "user:ann", user("ann"), "group:ops", user("bob", "ops"));
        List<String> principals = callers.keySet().stream().sorted().toList();
        List<Right> rights = List.of(Right.values());
        Map<List<String>, Right> granted = new HashMap<>();
        for (int step = 0; step < 120; step++) {
            String principal = principals.get(random.nextInt(principals.size()));
            String namespace = namespaces.get(random.nextInt(namespaces.size()));
            int action = random.nextInt(5);
            if (action == 0) {
                Right right = rights.get(random.nextInt(rights.size()));
                admin.grant(principal, namespace, right).join();
                granted.put(List.of(principal, namespace), right);
            } else if (action == 1) {
                admin.revoke(principal, namespace).join();
                granted.remove(List.of(principal, namespace));
            } else {
                boolean isAllowed = namespaces.stream()
                        .filter(above -> (namespace + "/").startsWith(above + "/"))
                        .anyMatch(above -> granted.getOrDefault(List.of(principal, above), Right.READ) != Right.READ);
                CompletableFuture<?> put = callers.get(principal).map(namespace).put("step", "" + step);
                if (isAllowed) {
                    assertThat(put).as("step %d", step).succeedsWithin(PATIENCE);
                } else {
                    failureOf(put).as("step %d", step).isInstanceOf(PermissionDeniedException.class);
                }
            }
        }
        cluster.awaitEqualHeads();
    }

    @Test
    void shouldNameTheMissingGrantAndAuditTheDenial() {
        failureOf(orders.as("alice").map("denied").put("k", "v"))
                .hasMessageContaining(ORDERS + " needs WRITE on denied");

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(audit())
                        .anyMatch(
                                entry -> !entry.isCommitted() && entry.author().equals("alice (via " + ORDERS + ")")));
        orders.sync().join();
        assertThat(orders.map("denied").get("k")).isEmpty();
        assertThat(orders.transaction().put("denied", "k", "v").dryRun().failure())
                .containsInstanceOf(PermissionDeniedException.class);
    }

    @Test
    void shouldRecordTheUserOfATokenAsTheAuthor() {
        admin.grant("group:authors", "authors", Right.WRITE).join();
        Author carol = user("carol", "authors", "others");

        carol.map("authors").put("k", "1").join();
        carol.as("dave").map("authors").put("k", "2").join();

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(audit())
                        .extracting(AuditEntry::author)
                        .contains("user:carol", "dave (via user:carol)"));
        assertThat(carol.access().principals().join()).containsExactly("user:carol", "group:authors", "group:others");
        assertThat(orders.access().principals().join()).containsExactly(ORDERS);
    }

    @Test
    @Tag("system")
    void shouldNeverFallBackFromATokenToTheCertificate() {
        admin.grant(ORDERS, "fallback", Right.WRITE).join();
        Credential expired = Credential.jwt(issuer.token("erin", List.of(), Duration.ofMinutes(-5)));

        for (Confab node : cluster.nodes()) {
            failureOf(node.as(expired).map("fallback").put("k", "v")).isInstanceOf(InvalidTokenException.class);
            failureOf(node.as(expired).promote("node-0")).isInstanceOf(InvalidTokenException.class);
            failureOf(node.as(Credential.jwt(issuer.token("erin")))
                            .map("fallback")
                            .put("k", "v"))
                    .isInstanceOf(PermissionDeniedException.class);
        }
    }

    @Test
    @Tag("system")
    void shouldGetTheTokenOnceForEachCallOnTheCallersThread() {
        admin.grant("user:frank", "threads", Right.WRITE).join();
        List<Thread> threads = new CopyOnWriteArrayList<>();
        ConfigMap map = orders.as(Credential.jwt(() -> {
                    threads.add(Thread.currentThread());
                    return issuer.token("frank");
                }))
                .map("threads");
        IllegalStateException down = new IllegalStateException("the provider is down");

        map.importValues(Map.of("large", "x".repeat(200_000)), ImportMode.MERGE).join();

        assertThat(threads).containsExactly(Thread.currentThread());
        failureOf(orders.as(Credential.jwt(() -> {
                            throw down;
                        }))
                        .map("threads")
                        .put("k", "v"))
                .isSameAs(down);
    }

    @Test
    @Tag("system")
    void shouldLetOnlyAdministratorsOfEverythingManageTheCluster() {
        String leader = "node-" + cluster.leader();
        admin.grant(ORDERS, "tenant", Right.ADMIN).join();
        admin.grant("user:root", Grant.EVERYTHING, Right.ADMIN).join();

        Stream.of(
                        orders.promote(leader),
                        orders.demote(leader),
                        orders.transferLeadership(leader),
                        orders.changeLimit(Limit.VALUE_BYTES, Limit.VALUE_BYTES.byDefault()),
                        orders.access().turnOff(),
                        orders.access().grant(ORDERS, "other", Right.READ))
                .forEach(call -> failureOf(call).isInstanceOf(PermissionDeniedException.class));

        assertThat(orders.access().grant("user:ann", "tenant/web", Right.WRITE)).succeedsWithin(PATIENCE);
        assertThat(user("root").transferLeadership(leader)).succeedsWithin(PATIENCE);
    }

    @Test
    @Tag("system")
    void shouldDenyTheLeadersCommandsToEveryNodeInEveryMode() {
        admin.turnOff().join();

        for (Confab node : cluster.nodes()) {
            failureOf(NodeAccess.CONFAB.get().node(node).write("x", "", new Command.UpgradeRules(99), PATIENCE))
                    .isInstanceOf(PermissionDeniedException.class);
        }
    }

    @Test
    @Tag("system")
    void shouldAllowAndReportWhileObserving() {
        admin.observe().join();

        orders.map("observed").put("k", "1").join();
        orders.map("observed").put("k", "2").join();

        assertThat(orders.access().mode()).isEqualTo(AccessMode.OBSERVING);
        assertThat(orders.access().denials().join())
                .extracting(Denial::principal, Denial::namespace, Denial::right, Denial::isEnforced, Denial::count)
                .contains(tuple(ORDERS, "observed", Right.WRITE, false, 2L));
    }

    @Test
    @Tag("system")
    void shouldSayWhatARevocationDoesNotEnd() {
        admin.grant("user:gina", "left", Right.READ).join();
        admin.grant("user:gina", "left/web", Right.WRITE).join();
        user("gina").map("left/web").put("k", "v", Duration.ofHours(1)).join();

        Revocation revocation = admin.revoke("user:gina", "left/web").join();

        assertThat(revocation.remaining()).containsExactly(new Grant("user:gina", "left", Right.READ));
        assertThat(revocation.pending()).hasSize(1);
    }

    @Test
    @Tag("system")
    void shouldTakeAHostNameInAnyCase() {
        String typed = "cert:Orders.Acme.Example";
        admin.grant(typed, "case", Right.WRITE).join();

        assertThat(orders.map("case").put("k", "1")).succeedsWithin(PATIENCE);
        assertThat(admin.explain(typed, "case").right()).contains(Right.WRITE);

        admin.revoke(typed, "case").join();

        failureOf(orders.map("case").put("k", "2")).isInstanceOf(PermissionDeniedException.class);
    }

    @Test
    @Tag("system")
    void shouldExplainARight() {
        admin.grant("user:hal", "why", Right.READ).join();
        admin.grant("group:why", "why/web", Right.SCHEMA).join();
        admin.grant("group@ci:why", "why/web", Right.ADMIN).join();

        assertThat(admin.explain("user:hal", "why/web/eu")).hasToString("""
                user:hal has READ on why/web/eu
                  by READ on why for user:hal
                  if its token names the group: SCHEMA on why/web for group:why""");
        assertThat(admin.explain("user:hal", "why2").right()).isEmpty();
        assertThat(admin.explain("cert:" + VOTER, "why").right()).contains(Right.ADMIN);
    }

    @Test
    @Tag("system")
    void shouldLeaveNoTokenInAFileOrLog() throws IOException {
        admin.grant("user:ida", "traces", Right.WRITE).join();
        String token = issuer.token("ida");
        String signature = token.substring(token.lastIndexOf('.') + 1, token.length() - 2);
        try (LogCapture log = new LogCapture()) {
            orders.as(Credential.jwt(token))
                    .map("traces")
                    .put("k", "planted-value")
                    .join();
            failureOf(orders.as(Credential.jwt(token)).map("no-traces").put("k", "v"))
                    .hasMessageNotContaining(signature);
            failureOf(orders.as(Credential.jwt("x" + token)).map("traces").put("k", "v"))
                    .hasMessageNotContaining(signature);

            assertThat(log.lines()).noneMatch(line -> line.contains(signature));
        }
        String logs = ledgerFiles();
        assertThat(logs.contains("planted-value")).isTrue();
        assertThat(logs.contains(signature)).isFalse();
    }

    @Test
    @Tag("system")
    void shouldRefuseATokenOnANodeThatDoesNotKnowTheVoters() {
        try (Confab alone = Confab.startInMemory()) {
            assertThatThrownBy(() -> alone.as(Credential.jwt("a.b.c"))).hasMessageContaining("Tls.voters");
            failureOf(alone.access().grant("user:ann", "a", Right.READ)).hasMessageContaining("permissions need TLS");
            failureOf(alone.access().enforce()).hasMessageContaining("voters not named");
        }
    }

    private static Author user(String name, String... groups) {
        return orders.as(Credential.jwt(issuer.token(name, groups)));
    }

    private static List<AuditEntry> audit() {
        return cluster.node(cluster.leader()).audit(HistoryRange.last(20)).entries();
    }

    private static String ledgerFiles() throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.walk(cluster.directory(cluster.leader()).resolve("ledger"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                all.append(Files.readString(file, ISO_8859_1));
            }
        }
        return all.toString();
    }

    private static AbstractThrowableAssert<?, ?> failureOf(CompletableFuture<?> call) {
        return assertThatThrownBy(call::join).cause();
    }
}
