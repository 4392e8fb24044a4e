package dev.confab.cli;

import static dev.confab.cli.ShopCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.fixtures.FreePorts;
import dev.confab.internal.client.Authority;
import dev.confab.internal.text.PemBlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Services that run on copies of the directories of {@code confab init} and {@code confab issue}. */
@Tag("system")
@EnabledOnOs(OS.LINUX) // other systems have only one loopback address
final class InitClusterTest {

    private final int unique = FreePorts.port();
    private final Map<String, Confab> services = new ConcurrentHashMap<>();
    private final Path home;

    InitClusterTest(@TempDir Path home) {
        this.home = home;
    }

    @AfterEach
    void stop() {
        services.values().forEach(Confab::close);
    }

    @Test
    void shouldReplaceALostHostAndRenewWithoutARestart() throws Exception {
        // given
        init(host(1), host(2), host(3));
        start(host(1), host(2), host(3));
        succeed("put", "prod/orders", "size", "16");
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(run("status", "--production").out())
                        .containsPattern("(?s)ok +voters.*ok +places.*ok +tls.*ok +authority.*ok +named-voters"));

        // when a follower is there first, and a new voter comes with the old seeds
        services.get(host(1)).close();
        succeed("issue", host(5), "--directory", shop());
        start(host(5));
        succeed("issue", host(4), "--voter", "--directory", shop());
        start(host(4));

        // then
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(run("status", "--production").out())
                        .contains(String.join(", ", host(2), host(3), host(4))));

        // when the certificates are renewed
        succeed("issue", "--renew", "--directory", shop());
        for (String host : List.of(host(2), host(3), host(4), host(5))) {
            Files.copy(
                    Path.of(shop(), host, "node.pem"),
                    on(host).resolve("node.pem"),
                    StandardCopyOption.REPLACE_EXISTING);
        }

        // then
        Certificate renewed = PemBlock.certificates(
                        "", Files.readAllBytes(on(host(4)).resolve("node.pem")))
                .get(0);
        await().atMost(PATIENCE).until(() -> renewed.equals(served(host(4))));
        assertThat(succeed(
                        "get",
                        "prod/orders",
                        "size",
                        "--url",
                        "https://" + host(4) + ":7602",
                        "--url-authority",
                        shop() + "/operator/authority.pem",
                        "--token-file",
                        shop() + "/operator/console.token"))
                .isEqualTo("16\n");

        // when all restart, with the new host among the seeds
        for (String host : List.of(host(2), host(3), host(4), host(5))) {
            services.get(host).close();
            Path options = on(host).resolve("confab.properties");
            Files.writeString(options, Files.readString(options).replace(host(1) + ":", host(4) + ":"));
            start(host);
        }

        // then the operator needs no new list
        succeed("put", "prod/orders", "size", "32");
        await().atMost(PATIENCE)
                .until(() ->
                        services.get(host(5)).layers().get("size").orElse("").equals("32"));
    }

    private void init(String... hosts) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "init",
                "shop"));
        command.addAll(List.of(hosts));
        Path log = home.resolve("init.log");
        Process init = new ProcessBuilder(command)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        assertThat(init.waitFor(2, TimeUnit.MINUTES)).isTrue();
        assertThat(init.exitValue()).as(Files.readString(log)).isZero();
    }

    /** Each start waits for the others. */
    private void start(String... hosts) throws Exception {
        List<CompletableFuture<?>> starts = new ArrayList<>();
        for (String host : hosts) {
            if (!Files.exists(on(host))) {
                copy(host);
            }
            Map<String, String> variables = Map.of(
                    "CONFAB_CONFIG", on(host).resolve("confab.properties").toString(),
                    "CONFAB_NAMESPACE", "prod/orders",
                    "CONFAB_ELECTION_TIMEOUT", "2s",
                    "CONFAB_VOTER_PATIENCE", "10s");
            starts.add(CompletableFuture.runAsync(
                    () -> services.put(host, Confab.startFromEnvironment(variables)),
                    task -> new Thread(task).start()));
        }
        CompletableFuture.allOf(starts.toArray(CompletableFuture<?>[]::new)).get(2, TimeUnit.MINUTES);
    }

    private void copy(String host) throws IOException {
        Files.createDirectories(on(host));
        try (Stream<Path> files = Files.list(Path.of(shop(), host))) {
            for (Path file : files.toList()) {
                Files.copy(file, on(host).resolve(file.getFileName()));
            }
        }
    }

    private Certificate served(String host) throws IOException {
        try (SSLSocket socket = (SSLSocket) Authority.trusting("authority", on(host).resolve("authority.pem"))
                .getSocketFactory()
                .createSocket(host, 7602)) {
            socket.setSoTimeout((int) PATIENCE.toMillis());
            return socket.getSession().getPeerCertificates()[0];
        }
    }

    private String succeed(String... arguments) {
        Ended ended = run(arguments);
        assertThat(ended.exitCode()).as("%s", ended).isZero();
        return ended.out();
    }

    private Ended run(String... arguments) {
        Map<String, String> variables =
                Map.of("CONFAB_CONFIG", shop() + "/operator/confab.properties", "CONFAB_TIMEOUT", "1m");
        return ShopCluster.run("", false, variables, arguments);
    }

    /** A loopback address that no other test uses, so that the default ports are free. */
    private String host(int number) {
        return "127." + unique / 256 + "." + unique % 256 + "." + number;
    }

    private String shop() {
        return home.resolve("shop").toString();
    }

    private Path on(String host) {
        return home.resolve("disk of " + host);
    }
}
