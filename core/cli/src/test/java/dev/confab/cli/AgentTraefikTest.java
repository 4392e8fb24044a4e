package dev.confab.cli;

import static dev.confab.cli.ShopCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.fixtures.FreePorts;
import dev.confab.fixtures.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** An agent keeps a file in a directory that a real Traefik watches. Traefik reads every YAML file in and below it, hidden ones too. */
@Tag("system")
@EnabledOnOs(OS.LINUX)
final class AgentTraefikTest {
    private static final String EDGE = "prod/acme/edge";

    @RegisterExtension
    static final ShopCluster shop = ShopCluster.ofOne();

    private final int port = FreePorts.port();
    private final List<Process> servers = new ArrayList<>();
    private final List<RunningAgent> agents = new ArrayList<>();

    @TempDir
    private Path home;

    @AfterEach
    void stop() {
        servers.forEach(server -> server.destroyForcibly().onExit().join());
        agents.forEach(RunningAgent::close);
    }

    @Test
    void shouldFailNoRequestWhileASlowCheckRefusesAValue() throws IOException {
        // given
        Programs.assumeRuns("traefik", "version");
        Path watched = Files.createDirectory(home.resolve("dynamic"));
        shop.map(EDGE).put("routes", route("edge", "Path(`/`)")).join();
        startAgent(watched.resolve("routes.yml"));
        startTraefik(watched);
        awaitRoute("/");

        try (Requests requests = new Requests(List.of(port))) {
            // when
            shop.map(EDGE).put("routes", route("edge", "Path(`/bad`)")).join();
            await().atMost(PATIENCE).until(() -> Files.exists(home.resolve("checking")));
            // Once this route works, Traefik has read the directory during the check.
            Files.move(
                    Files.writeString(home.resolve("other"), route("other", "Path(`/other`)")),
                    watched.resolve("other.yml"));
            awaitRoute("/other");
            String duringCheck = Requests.get(port, "/bad");
            Files.createFile(home.resolve("refuse"));
            shop.map(EDGE)
                    .put("routes", route("edge", "Path(`/`) || Path(`/good`)"))
                    .join();
            awaitRoute("/good");

            // then
            assertThat(requests.answers()).containsExactly("OK");
            assertThat(duringCheck).startsWith("404");
        }
    }

    /** The check of a bad value lasts until the test creates the file {@code refuse}. */
    private void startAgent(Path file) {
        String check = "grep -q /bad \"$CONFAB_FILE\" || exit 0; cd " + home
                + "; touch checking; timeout 120 sh -c 'until [ -e refuse ]; do sleep 0.1; done'; exit 1";
        agents.add(RunningAgent.start(
                shop, EDGE, "--key=routes", "--to=" + file, "--check=" + check, "--command-timeout=120s"));
        await().atMost(PATIENCE).until(() -> Files.exists(file));
    }

    private void startTraefik(Path watched) throws IOException {
        // A file, since Traefik would prefer one in /etc/traefik to flags.
        Path options = Files.writeString(home.resolve("traefik.yml"), """
                global: {checkNewVersion: false, sendAnonymousUsage: false}
                entryPoints: {web: {address: "127.0.0.1:PORT"}}
                ping: {entryPoint: web, manualRouting: true}
                providers: {providersThrottleDuration: 10ms, file: {directory: "WATCHED", watch: true}}
                """.replace("PORT", String.valueOf(port))
                .replace("WATCHED", watched.toString()));
        servers.add(new ProcessBuilder("traefik", "--configFile=" + options)
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("log").toFile())
                .start());
    }

    private static String route(String name, String rule) {
        return "http: {routers: {" + name + ": {rule: '" + rule + "', service: ping@internal}}}\n";
    }

    private void awaitRoute(String path) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(Requests.get(port, path))
                        .as(Files.readString(home.resolve("log")))
                        .isEqualTo("OK"));
    }
}
