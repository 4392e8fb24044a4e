package dev.confab.cli;

import static dev.confab.cli.ShopCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.cli.ShopCluster.Ended;
import dev.confab.fixtures.FreePorts;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command agent. */
final class AgentCommandTest {
    @RegisterExtension
    static final ShopCluster shop = ShopCluster.ofOne();

    @TempDir
    private Path home;

    @Test
    @SuppressWarnings("try") // the agent only has to run
    void shouldBeReadyOnceItsFileIsWrittenAndNeverVote() throws Exception {
        String page = FreePorts.address();
        Path file = home.resolve("conf");
        try (RunningAgent agent = RunningAgent.start(
                shop,
                "agent/ready",
                "--key=conf",
                "--to=" + file,
                "--node=edge-1",
                "--status-page=" + page,
                "--data-directory=" + home.resolve("data"))) {
            // given an agent that waits for its key, and holds up no other writer
            await().atMost(PATIENCE)
                    .until(() ->
                            shop.run("put", "other", "a", "1", "--wait").out().contains("2 of 2 nodes"));
            assertThat(ready(page)).isEqualTo(503);

            // when
            Ended put = shop.run("put", "agent/ready", "conf", "a", "--wait");

            // then
            assertThat(put.exitCode()).as(put.err()).isZero();
            assertThat(file).hasContent("a");
            assertThat(ready(page)).isEqualTo(200);
            assertThatThrownBy(() -> shop.node().promote("edge-1").join()).hasMessageContaining("edge-1");
            assertThat(shop.node().status().voters()).containsExactly("orders-1");
        }
    }

    @Test
    void shouldWriteTheFilesOfItsOptionsOnceAndAgainFromItsCopyOnDisk() throws IOException {
        // given
        TestSealKey key = TestSealKey.generate();
        shop.node().sealing("agent/once").to(key.publicKey()).join();
        shop.map("agent/once").put("password", "hunter2").join();
        Path options = Files.writeString(home.resolve("agent.yaml"), """
                confab:
                  namespace: agent/once
                  data-directory: HOME/data
                  agent:
                    files:
                      - to: HOME/app.json
                      - {to: HOME/password, key: password}
                """.replace("HOME", home.toString()));
        String line = "agent --once --config " + options + " --unseal agent/once --key-file "
                + key.writePrivate(home.resolve("key.pem"));

        // when
        Ended first = shop.run(line.split(" ", -1));
        Files.delete(home.resolve("password"));
        Files.delete(home.resolve("app.json"));
        Ended second = shop.run((line + " --seeds " + FreePorts.address()).split(" ", -1));

        // then
        assertThat(first).isEqualTo(new Ended(0, "", ""));
        assertThat(second.exitCode()).as(second.err()).isZero();
        assertThat(home.resolve("password")).hasContent("hunter2");
        assertThat(home.resolve("app.json")).content().contains("\"password\": \"hunter2\"");
    }

    @Test
    void shouldEndWithAnErrorIfItCannotWriteOnce() {
        String to = "--to=" + home.resolve("a.json");

        Ended empty = shop.run("agent", "agent/none", to, "--once");
        Ended alone = shop.run("agent", "agent/none", to, "--once", "--timeout=1s", "--seeds=" + FreePorts.address());

        assertThat(empty.exitCode()).isEqualTo(1);
        assertThat(alone.exitCode()).as(alone.err()).isEqualTo(3);
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void shouldNotEndWithZeroIfASignalEndsItBeforeItHasWrittenOnce() {
        RunningAgent agent = RunningAgent.start(
                shop,
                "a",
                "--once",
                "--to=" + home.resolve("a.json"),
                "--timeout=60s",
                "--seeds=" + FreePorts.address());
        await().atMost(PATIENCE)
                .until(() -> Stream.of(agent.thread().getStackTrace())
                        .anyMatch(frame -> frame.getMethodName().equals("awaitReady")));

        agent.thread().interrupt();

        assertThat(agent.end().join().exitCode()).isEqualTo(1);
    }

    @ParameterizedTest
    @Timeout(60)
    @CsvSource(delimiter = '|', textBlock = """
            a --to=a.json                                           | give it --seeds or --discovery
            --to=a.json --seeds=127.0.0.1:1                         | needs a NAMESPACE
            a --seeds=127.0.0.1:1                                   | needs --to FILE
            a --to=a.conf --seeds=127.0.0.1:1                       | add --key KEY
            a --to=a.json --seeds=127.0.0.1:1 --mode=rw             | --mode must
            a --to=a.json --seeds=127.0.0.1:1 --command-timeout=x   | --command-timeout is not usable
            a --to=a.json --seeds=127.0.0.1:1 --splay=6m            | --splay must be at most 5m
            a --to=a.json --seeds=127.0.0.1:1 --key=a --prefix=b    | either --key or --prefix
            a --to=a.json --seeds=127.0.0.1:1 --listen=127.0.0.1:1  | an agent never votes
            a --ofrep=127.0.0.1:0                                   | needs both --ofrep HOST:PORT and --ofrep-flags
            a --to=a.json --ofrep-origins=*                         | needs both --ofrep HOST:PORT and --ofrep-flags
            a --ofrep=8016 --ofrep-flags=a                          | --ofrep is not usable: an address must be host:port
            a --ofrep=127.0.0.1:0 --ofrep-flags=flags.a             | --ofrep-flags is not usable
            a --ofrep=127.0.0.1:0 --ofrep-flags=a,*.b               | found "*.b"
            a --ofrep=127.0.0.1:0 --ofrep-flags=a --ofrep-origins=b | --ofrep-origins is not usable
            a --ofrep=127.0.0.1:0 --ofrep-flags=a --once            | leave out --once
            a --ofrep=127.0.0.1:0 --ofrep-flags=a --unseal=a        | takes no seal key
            """)
    void shouldNameAnOptionThatIsWrong(String options, String complaint) {
        Ended ended = ShopCluster.run("", false, Map.of("HOME", home.toString()), ("agent " + options).split(" ", -1));

        assertThat(ended.exitCode()).as(ended.err()).isEqualTo(2);
        assertThat(ended.err()).contains(complaint).hasLineCount(1);
    }

    @ParameterizedTest
    @Timeout(60)
    @ValueSource(strings = {"CONFAB_KEY_FILE", "CONFAB_UNSEAL_KEYS", "CONFAB_UNSEAL_0_KEYS"})
    void shouldRefuseASealKeyBesideOfrep(String variable) throws IOException {
        Path key = TestSealKey.generate().writePrivate(home.resolve("key"));
        Map<String, String> environment = Map.of("HOME", home.toString(), variable, key.toString());

        Ended ended = ShopCluster.run(
                "", false, environment, "agent", "a", "--seeds=127.0.0.1:1", "--ofrep=127.0.0.1:0", "--ofrep-flags=a");

        assertThat(ended.exitCode()).as(ended.err()).isEqualTo(2);
        assertThat(ended.err()).contains("takes no seal key");
    }

    private static int ready(String page) throws IOException {
        return ((HttpURLConnection)
                        URI.create("http://" + page + "/ready").toURL().openConnection())
                .getResponseCode();
    }
}
