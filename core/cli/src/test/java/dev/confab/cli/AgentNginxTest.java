package dev.confab.cli;

import static dev.confab.cli.ShopCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.fixtures.FreePorts;
import dev.confab.fixtures.Programs;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.Step;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Three agents keep the configuration of three real nginx. */
@Tag("system")
@EnabledOnOs(OS.LINUX)
final class AgentNginxTest {
    private static final String EDGE = "prod/acme/edge";

    @RegisterExtension
    static final ShopCluster shop = ShopCluster.ofOne();

    private final List<Integer> ports = FreePorts.ports(3);
    private final List<Process> servers = new ArrayList<>();
    private final List<RunningAgent> agents = new ArrayList<>();

    @TempDir
    private Path home;

    @AfterEach
    void stop() {
        servers.forEach(Process::destroy);
        agents.forEach(RunningAgent::close);
        servers.forEach(server -> server.onExit().join());
    }

    @Test
    void shouldAbortBadConfigurationsAtTheFirstServerAndPromoteAGoodOneWhileNoRequestFails() throws IOException {
        // given
        Programs.assumeRuns("nginx", "-v");
        shop.map(EDGE)
                .put("nginx.conf", configuration("return 200 'one ${host}';"))
                .join();
        for (int port : ports) {
            start(port);
        }
        await().atMost(PATIENCE)
                .until(() -> ports.stream().allMatch(port -> ask(port).equals("one edge")));
        await().atMost(PATIENCE)
                .until(() -> shop.run("put", EDGE, "a", "1", "--wait").out().contains("4 of 4 nodes"));

        try (Requests requests = new Requests(ports);
                ServerSocket used = ReloadRecipeContract.occupyPort()) {
            // when
            RolloutPhase typo = rollOut("retrun 200 'typo';");
            RolloutPhase portInUse = rollOut("listen 127.0.0.1:" + used.getLocalPort() + "; return 200 'in use';");
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(ports)
                            .allSatisfy(port -> assertThat(home.resolve(port + "/nginx.conf"))
                                    .content()
                                    .contains("'one ")));
            RolloutPhase good = rollOut("return 200 'two ${host}';");

            // then
            assertThat(List.of(typo, portInUse, good))
                    .containsExactly(RolloutPhase.ABORTED, RolloutPhase.ABORTED, RolloutPhase.PROMOTED);
            await().atMost(PATIENCE)
                    .until(() -> ports.stream().allMatch(port -> ask(port).equals("two edge")));
            assertThat(requests.answers()).containsExactlyInAnyOrder("one edge", "two edge");
        }
        assertThat(ports)
                .filteredOn(port -> Files.exists(home.resolve(port + "/refused")))
                .hasSize(1);
        assertThat(ports)
                .satisfiesOnlyOnce(port ->
                        assertThat(home.resolve(port + "/log")).content().contains("still could not bind"));
    }

    /** As in a pod: an agent writes the file once, and then the server and its sidecar start. */
    private void start(int port) throws IOException {
        Path directory = Files.createDirectory(home.resolve(String.valueOf(port)));
        Files.writeString(directory.resolve("listen.conf"), "listen 127.0.0.1:" + port + ";");
        String file = directory.resolve("nginx.conf").toString();
        String nginx = "nginx -q -e stderr -p " + directory + " -c ";
        assertThat(shop.run("agent", EDGE, "--key=nginx.conf", "--to=" + file, "--once")
                        .exitCode())
                .isZero();
        servers.add(new ProcessBuilder((nginx + file).split(" ", -1))
                .redirectError(directory.resolve("log").toFile())
                .start());
        agents.add(RunningAgent.start(
                shop,
                EDGE,
                "--node=edge-" + port,
                "--key=nginx.conf",
                "--to=" + file,
                "--check=" + nginx + "\"$CONFAB_FILE\" -t || ! touch " + directory + "/refused",
                "--reload=" + ReloadRecipeContract.RECIPES.resolve("reload-nginx") + " "
                        + directory.resolve("nginx.pid")));
    }

    static String configuration(String answer) {
        return """
                daemon off;
                user root; # counts only for root, and the default group may not exist
                pid nginx.pid;
                error_log stderr;
                worker_processes 2;
                events {}
                http {
                  access_log off;
                  client_body_temp_path body; proxy_temp_path proxy; fastcgi_temp_path fastcgi;
                  uwsgi_temp_path uwsgi; scgi_temp_path scgi;
                  server { include listen.conf; ANSWER }
                }
                """.replace("ANSWER", answer);
    }

    private static RolloutPhase rollOut(String answer) {
        String id = shop.node()
                .rollout()
                .put(EDGE, "nginx.conf", configuration(answer))
                .steps(Step.nodes(1), Step.nodes(3))
                .observe(Duration.ofSeconds(2))
                .start()
                .join();
        return await().atMost(PATIENCE)
                .until(
                        () -> shop.node().rollout(id).status().phase(),
                        phase -> phase == RolloutPhase.ABORTED || phase == RolloutPhase.PROMOTED);
    }

    private static String ask(int port) {
        return Requests.get(port, "/");
    }
}
