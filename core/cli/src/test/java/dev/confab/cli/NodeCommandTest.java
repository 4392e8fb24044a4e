package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.fixtures.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command node. */
@Tag("slow")
final class NodeCommandTest {

    @TempDir
    Path home;

    @Test
    void shouldServeCommandsThatShareItsFileUntilItIsStopped() throws Exception {
        // given
        String address = FreePorts.address();
        Files.writeString(home.resolve(".confab.properties"), """
                confab.node=config-1
                confab.listen=%s
                confab.seeds[0]=%s
                confab.labels.zone=eu-1a
                confab.limits.key-bytes=64
                confab.namespace=of/an/application
                """.formatted(address, address));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        FutureTask<Ended> node = new FutureTask<>(() -> ShopCluster.run(
                InputStream.nullInputStream(), out, false, Map.of("HOME", home.toString()), "node", "--label=rack=7"));
        Thread thread = new Thread(node);

        // when
        thread.start();
        Ended status;
        Ended tooLong;
        try {
            status = run("status", "--json", "--timeout=60s");
            tooLong = run("put", "a", "k".repeat(65), "1");
            await().atMost(ShopCluster.PATIENCE).until(() -> out.size() > 0); // the commands may be quicker
        } finally {
            thread.interrupt();
        }
        Ended stopped = node.get(1, TimeUnit.MINUTES);

        // then
        assertThat(status.out())
                .contains(
                        "\"leader\":\"config-1\"",
                        "\"zone\":\"eu-1a\"",
                        "\"rack\":\"7\"",
                        "\"program\":\"confab-node\"");
        assertThat(tooLong.err()).contains("KEY_BYTES");
        assertThat(stopped.exitCode()).isZero();
        assertThat(stopped.out()).contains("Its data directory is " + home.resolve(".confab/config-1@confab"));
        assertThat(stopped.err()).contains("does not use confab.namespace").hasLineCount(1);
    }

    @Test
    void shouldWarnOfProposalsWithoutTheConsole() throws Exception {
        // given
        String address = FreePorts.address();
        Path token = Files.writeString(home.resolve("ops.token"), "t".repeat(32));
        FutureTask<Ended> node = new FutureTask<>(() -> run(
                "node",
                "--listen=" + address,
                "--http-api=127.0.0.1:0",
                "--http-api-token=ops=" + token + ",READ,*",
                "--proposals=asked"));
        Thread thread = new Thread(node);

        // when
        thread.start();
        Ended status;
        try {
            status = run("status", "--seeds=" + address, "--timeout=60s");
        } finally {
            thread.interrupt();
        }
        Ended stopped = node.get(1, TimeUnit.MINUTES);

        // then
        assertThat(status.exitCode()).as(stopped.err()).isZero();
        assertThat(stopped.err()).contains("proposals are off", "add --console");
    }

    @Test
    void shouldEndWithAnErrorIfTheNodeFailsForGood() throws Exception {
        // given a directory with the ledger of another one
        for (String directory : List.of("own", "other")) {
            ConfabOptions options = ConfabOptions.builder()
                    .dataDirectory(home.resolve(directory))
                    .build();
            Confab.start(options).awaitReady(ShopCluster.PATIENCE).close();
        }
        Files.move(home.resolve("own/ledger"), home.resolve("unused"));
        Files.move(home.resolve("other/ledger"), home.resolve("own/ledger"));
        FutureTask<Ended> node =
                new FutureTask<>(() -> run("node", "--listen=127.0.0.1:0", "--data-directory=" + home.resolve("own")));
        Thread thread = new Thread(node);

        // when
        thread.start();
        try {
            await().atMost(ShopCluster.PATIENCE).until(node::isDone);
        } finally {
            thread.interrupt();
        }

        // then
        assertThat(node.get().exitCode()).isEqualTo(1);
        assertThat(node.get().err()).contains("cannot go on", "ledger");
    }

    @ParameterizedTest
    @Timeout(60)
    @CsvSource(delimiter = '|', textBlock = """
            --founders=many                         | --founders is not usable
            --founders=3                            | --discovery
            --founders=3 --discovery=127.0.0.1:1 --data-directory=d | set --backups none
            --close-within=1s                       | --close-within is not usable
            --seeds=127.0.0.1:1                     | needs --node NAME and --listen
            --tokens-issuer=https://a.invalid --tokens-audience=b --tokens-keys=https://a.invalid/k | --tokens-issuer needs --tls-certificate
            --label=program=x                       | sets the label program itself
            --tokens-issuer=https://login.invalid   | issuer and audience must be set
            """)
    void shouldNameAnOptionThatIsWrong(String option, String complaint) {
        Ended ended = run(("node --listen=127.0.0.1:0 " + option).split(" ", -1));

        assertThat(ended.exitCode()).isEqualTo(2);
        assertThat(ended.err()).contains(complaint).hasLineCount(1);
    }

    private Ended run(String... arguments) {
        return ShopCluster.run("", false, Map.of("HOME", home.toString()), arguments);
    }
}
