package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import dev.confab.fixtures.FreePorts;
import dev.confab.testing.LogCapture;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class EnvironmentStartTest {

    @TempDir
    Path home;

    /** Prints its node and its layers, and ends without closing it. */
    static final class Service {

        public static void main(String[] arguments) {
            Confab confab = Confab.startFromEnvironment();
            System.out.println(
                    "started " + confab.status().node() + " " + confab.layers().namespaces());
        }
    }

    @Test
    void shouldKeepItsValuesWhenItsDirectoryIsMoved() throws IOException {
        // given
        Path file = host(FreePorts.address(), "confab.namespace=prod/orders");
        try (Confab confab = Confab.startFromEnvironment(Map.of("CONFAB_CONFIG", file.toString()))) {
            confab.map("prod").put("limit", "7").join();
        }

        // when
        Path moved = Files.move(file.getParent(), home.resolve("moved here")).resolve(file.getFileName());

        // then
        try (Confab confab = Confab.startFromEnvironment(Map.of("confab.config", moved.toString()))) {
            assertThat(confab.layers().namespaces()).containsExactly("prod/orders", "prod", "global");
            assertThat(confab.layers().get("limit")).contains("7");
        }
    }

    @Test
    void shouldServeItsApiAndStatusPageToAClientOfTheSameKind() throws IOException {
        // given
        String api = FreePorts.address();
        String page = FreePorts.address();
        Path file = host(
                FreePorts.address(),
                "confab.status-page=" + page,
                "confab.http-api.listen=" + api,
                "confab.http-api.tokens=orders=${config.directory}/token,READ,*");
        Path token = Files.writeString(file.resolveSibling("token"), "t".repeat(32));

        try (Confab node = Confab.startFromEnvironment(Map.of("CONFAB_CONFIG", file.toString()))) {
            node.map("prod/shared").put("limit", "7").join();

            // when
            try (Confab client = Confab.startFromEnvironment(environment("CONFAB_NAMESPACE=prod/orders"
                    + " CONFAB_LAYERS=prod/orders,prod/shared,prod,global CONFAB_CLUSTER=shop"
                    + " CONFAB_CLIENT_URL=http://" + api + " CONFAB_CLIENT_TOKEN_FILE=" + token))) {

                // then
                assertThat(client.isClient()).isTrue();
                assertThat(client.layers().get("limit")).contains("7");
            }
            try (var ready = URI.create("http://" + page + "/metrics").toURL().openStream()) {
                assertThat(new String(ready.readAllBytes(), StandardCharsets.UTF_8))
                        .contains("confab_");
            }
            assertThatIllegalStateException().isThrownBy(node::layers).withMessageContaining("set CONFAB_NAMESPACE");
        }
    }

    @Test
    void shouldReadItsProcessButNotTheHomeDirectoryAndLeaveWhenTheJvmEnds() throws Exception {
        // given
        String seed = FreePorts.address();
        Files.writeString(home.resolve(".confab.properties"), "confab.cluster=other\nconfab.no-such-option=1");
        Path output = home.resolve("output");
        try (Confab voter =
                Confab.startFromEnvironment(Map.of("CONFAB_CONFIG", host(seed).toString()))) {
            ProcessBuilder service = new ProcessBuilder(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Duser.home=" + home,
                    "-Dconfab.node=of-property",
                    "-cp",
                    System.getProperty("java.class.path"),
                    Service.class.getName());
            service.environment()
                    .putAll(environment("CONFAB_NODE=of-variable CONFAB_NAMESPACE=prod/orders CONFAB_CLUSTER=shop"
                            + " CONFAB_LABELS_ZONE=a CONFAB_SEEDS=" + seed + " CONFAB_LISTEN=127.0.0.1:0"));
            service.environment().put("HOME", home.toString());

            // when
            Process process = service.redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
            } finally {
                process.destroyForcibly();
            }

            // then
            assertThat(output).content().contains("started of-property [prod/orders, prod, global]");
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(voter.peers())
                            .singleElement()
                            .satisfies(peer -> {
                                assertThat(peer.state()).hasToString("LEFT");
                                assertThat(peer.labels())
                                        .containsEntry("zone", "a")
                                        .containsEntry("application", "orders");
                            }));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PATH=/bin                                       | To run alone, set CONFAB_IN_MEMORY=true
            CONFAB_NAMESPACE=a CONFAB_CONFIG= CONFAB_SEEDS= | in CONFAB_CONFIG a file
            CONFAB_SINGLE=true CONFAB_DATA_DIR=d            | no option CONFAB_DATA_DIR (did you mean CONFAB_DATA_DIRECTORY?)
            CONFAB_CONFG=a.properties                       | did you mean CONFAB_CONFIG?
            CONFAB_IN_MEMORY=true confab.data-dir=d         | did you mean confab.data-directory?
            CONFAB_SINGLE=true CONFAB_ENABLED=false         | confab.in-memory=true
            CONFAB_SINGLE=true CONFAB_READY_WITHIN=soon     | confab.ready-within is not usable
            CONFAB_SINGLE=true CONFAB_NAMESPACE=/           | fill in its empty part
            CONFAB_IN_MEMORY=true CONFAB_ROLLOUT_ERROR_RISE=5 | confab.rollout-error-rise must be off
            CONFAB_SINGLE=perhaps                           | confab.single is not usable
            CONFAB_SINGLE=true CONFAB_TLS_VOTERS=           | has an empty one
            CONFAB_CLIENT_TOKEN_FILE=t                      | confab.client.url is not
            """)
    void shouldRefuse(String environment, String advice) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Confab.startFromEnvironment(environment(environment)))
                .withMessageContaining(advice);
    }

    @Test
    void shouldStartBesideTheVariablesOfOthersAndWarnOnlyOfItsOwn() {
        Map<String, String> environment = environment(
                "CONFAB_SINGLE=true CONFAB_DATA_DIR= CONFAB_PORT=tcp://a:1"
                        + " CONFAB_SERVICE_HOST=a CONFAB_URL=u CONFAB_TOKEN_FILE=t confab.version=1 CONFAB_CONFIGURE_POOL=true");

        try (LogCapture log = new LogCapture();
                Confab confab = Confab.startFromEnvironment(environment)) {
            assertThat(confab.status().isReady()).isTrue();
            assertThat(log.lines().stream().filter(line -> line.contains("has no effect")))
                    .hasSize(2)
                    .allMatch(line -> line.contains("CONFAB_CONFIGURE_POOL") || line.contains("CONFAB_DATA_DIR"));
        }
    }

    @Test
    void shouldJoinNothingInMemoryWhateverTheVariablesSay() throws IOException {
        Files.createDirectories(home.resolve("prod"));
        Files.writeString(home.resolve("prod/orders.properties"), "limit=7");
        Map<String, String> environment = environment(
                "CONFAB_IN_MEMORY=true CONFAB_NAMESPACE=prod/orders CONFAB_SEEDS=127.0.0.1:1 CONFAB_DATA_DIR=d");
        environment.put("CONFAB_INITIAL_VALUES", home.toString());

        try (Confab confab = Confab.startFromEnvironment(environment)) {
            assertThat(confab.layers().get("limit")).contains("7");
        }
    }

    @Test
    void shouldFreeItsPortAndDirectoryIfItIsNotReadyInTime() throws IOException {
        // given
        String address = FreePorts.address();
        String file = host(address).toString();
        Map<String, String> waiting = environment("CONFAB_READY_WITHIN=200ms CONFAB_SEEDS=" + FreePorts.address());
        waiting.put("CONFAB_CONFIG", file);

        // when
        assertThatIllegalStateException().isThrownBy(() -> Confab.startFromEnvironment(waiting));

        // then
        try (Confab confab = Confab.startFromEnvironment(Map.of("CONFAB_CONFIG", file))) {
            assertThat(confab.status().address()).isEqualTo(address);
        }
    }

    /** Writes the options of a cluster of one. */
    private Path host(String address, String... more) throws IOException {
        return Files.writeString(
                Files.createDirectory(home.resolve("host")).resolve("confab.properties"),
                "confab.cluster=shop\nconfab.node=host\nconfab.data-directory=${config.directory}/data\n"
                        + "confab.listen=" + address + "\nconfab.seeds=" + address + "\n" + String.join("\n", more));
    }

    private static Map<String, String> environment(String assignments) {
        Map<String, String> environment = new HashMap<>();
        for (String assignment : assignments.split(" ", -1)) {
            String[] parts = assignment.split("=", 2);
            environment.put(parts[0], parts[1]);
        }
        return environment;
    }
}
