package dev.confab.cli;

import static dev.confab.testing.TestAuthority.VOTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.access.Right;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.fixtures.FreePorts;
import dev.confab.fixtures.Programs;
import dev.confab.history.HistoryRange;
import dev.confab.history.PastCommit;
import dev.confab.http.HttpApi;
import dev.confab.internal.json.JsonObject;
import dev.confab.runtime.Connection;
import dev.confab.testing.TestAuthority;
import dev.confab.testing.TestCluster;
import dev.confab.testing.TestIssuer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A user with a JWT, {@code curl} and the jar, who reaches three voters through one forwarded port and has no certificate. */
@EnabledOnOs(OS.LINUX)
final class ForwardedPortIT {
    private static final String FUNCTIONS = """
            confab() { "$JAVA" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar "$JAR" "$@"; }
            api() { path=$1; shift; curl -sS --noproxy '*' --cacert "$CONFAB_URL_AUTHORITY" -H "Authorization: Bearer $CONFAB_TOKEN" "$CONFAB_URL/v1/$path" "$@"; }
            """;

    @TempDir
    Path home;

    private final Map<String, String> environment = new HashMap<>();

    @Test
    void shouldReadWaitPlanApplyRollBackAndBeDenied() throws Exception {
        Programs.assumeRuns("curl", "--version");
        TestIssuer issuer = new TestIssuer(home);
        Iterator<Integer> apiPorts = FreePorts.ports(3).iterator();
        List<Integer> used = new ArrayList<>();
        try (TestCluster cluster = TestCluster.of(home, 3)
                        .tuned(options -> {
                            used.add(apiPorts.next());
                            return options.tls(TestAuthority.tls(VOTER).voters(VOTER))
                                    .tokens(issuer.options())
                                    .httpApi(HttpApi.on("127.0.0.1:" + used.get(used.size() - 1))
                                            .tls(
                                                    TestAuthority.certificate("localhost"),
                                                    TestAuthority.key("localhost")));
                        })
                        .startAll();
                ForwardedPort forwarded = new ForwardedPort(used.get((cluster.leader() + 1) % 3))) {
            Confab voter = cluster.node(0);
            long first =
                    voter.map("prod/acme/orders").put("timeout", "300ms").join().revision();
            voter.map("prod/other").put("k", "theirs").join();
            voter.access().grant("user:alice", "prod/acme", Right.WRITE).join();
            voter.access().grant("user:alice", "staging", Right.READ).join();
            voter.access().enforce().join();
            cluster.awaitEqualHeads();
            // A node whose first sync timed out is ready later, and that change would end curl's wait.
            await().atMost(TestCluster.PATIENCE)
                    .until(() -> cluster.nodes().stream().allMatch(node -> node.connection() == Connection.READY));
            environment.putAll(Map.of(
                    "HOME",
                    home.toString(),
                    "CONFAB_URL",
                    "https://localhost:" + forwarded.port(),
                    "CONFAB_URL_AUTHORITY",
                    TestAuthority.authority().toString(),
                    "CONFAB_TOKEN",
                    issuer.token("alice")));

            read();
            planAndApplyWhileCurlWaits();
            conflictAndRollBack(first);
            beDenied();

            voter.sync().join();
            assertThat(voter.map("prod/acme/orders").toMap()).isEqualTo(Map.of("timeout", "300ms"));
            assertThat(voter.map("prod/acme/orders")
                            .history(HistoryRange.last(3))
                            .commits())
                    .extracting(PastCommit::author)
                    .containsOnly("user:alice");
            assertThat(voter.namespaces()).doesNotContain("staging");
            assertThat(voter.peers()).hasSize(2);
        }
    }

    private void read() throws Exception {
        assertThat(shell("api 'keys/prod/acme/orders/timeout?format=text'")).isEqualTo("300ms");
        assertThat(shell("api 'layers/prod/acme/orders?format=properties'")).isEqualTo("timeout=300ms\n");
        assertThat(shell("confab get prod/acme/orders timeout")).isEqualTo("300ms\n");
    }

    private void planAndApplyWhileCurlWaits() throws Exception {
        String position = JsonObject.parse(shell("api head")).text("position");

        String printed = shell("api 'changes/prod/acme/orders?wait=60s&after=" + position + "' > heard &\n" + """
                mkdir -p config/prod/acme; echo 'timeout: 500ms' > config/prod/acme/orders.yml
                confab plan config --out plan.json && confab apply plan.json --because 4f2a --wait; wait; cat heard""");

        assertThat(printed)
                .containsSubsequence(
                        "-timeout=300ms\n+timeout=500ms\n",
                        "applied by 3 of 3 nodes\n",
                        "\"reason\":\"4f2a\"",
                        "\"after\":\"500ms\"");
    }

    private void conflictAndRollBack(long first) throws Exception {
        shell("api keys/prod/acme/orders/timeout -X PUT -d 1s");
        assertThat(inThisJvm("apply ~/plan.json"))
                .startsWith("conflict: prod/acme/orders was changed")
                .endsWith("exit 1\n");
        assertThat(inThisJvm("rollback prod/acme/orders --to " + first))
                .contains("-timeout=1s\n+timeout=300ms\ncommitted");
    }

    private void beDenied() throws Exception {
        assertThat(inThisJvm("put staging k v"))
                .contains("denied: user:alice needs WRITE on staging")
                .endsWith("exit 1\n");
        assertThat(inThisJvm("get prod/other k"))
                .startsWith("denied: user:alice needs READ on prod/other")
                .endsWith("exit 1\n");
        assertThat(shell("api keys/staging/k -X PUT -d v; api namespaces/prod/other -i"))
                .containsSubsequence("\"status\":403", "403 Forbidden", "application/problem+json")
                .doesNotContain("theirs");
    }

    /** Saves the start of a JVM, once the jar has shown that it reads and writes. Returns both outputs and the exit code. */
    private String inThisJvm(String line) {
        Ended ended = new GitRepository(home, environment).run(line);
        return ended.out() + ended.err() + "exit " + ended.exitCode() + "\n";
    }

    /** Returns standard output and standard error. */
    private String shell(String lines) throws Exception {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", FUNCTIONS + lines)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("out").toFile());
        builder.environment().keySet().removeIf(name -> name.endsWith("_OPTIONS") || name.startsWith("CONFAB_"));
        builder.environment().putAll(environment);
        builder.environment()
                .putAll(Map.of(
                        "JAR",
                        System.getProperty("confab.cli.jar", ""),
                        "JAVA",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        assertThat(builder.start().waitFor(90, TimeUnit.SECONDS)).isTrue();
        return Files.readString(home.resolve("out"));
    }
}
