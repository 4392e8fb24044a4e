package dev.confab.cli;

import static dev.confab.cli.ShopCluster.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.confab.fixtures.Programs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
final class ReloadNginxTest extends ReloadRecipeContract {

    @BeforeEach
    void requirePrograms() {
        Programs.assumeRuns("nginx", "-v");
    }

    @Override
    String program() {
        return "nginx -e stderr -p " + home + " -c " + file();
    }

    @Override
    String check() {
        return "nginx -e stderr -p " + home + " -t -c \"$CONFAB_FILE\"";
    }

    @Override
    String recipe() {
        return "reload-nginx " + pidFile();
    }

    @Override
    String configuration(String text) {
        return AgentNginxTest.configuration("return 200 " + text + ";")
                .replace("include listen.conf", "listen 127.0.0.1:" + port);
    }

    @Override
    String unusableConfiguration(int usedPort) {
        return configuration("unusable; listen 127.0.0.1:" + usedPort);
    }

    @Override
    String answer() {
        return Requests.get(port, "/");
    }

    @Test
    void shouldPassWhileAnOldWorkerFinishesARequest() throws IOException {
        startProgram(program());

        try (Socket slow = new Socket(InetAddress.getLoopbackAddress(), port)) {
            slow.getOutputStream().write("GET / HTTP/1.0\r\n".getBytes(UTF_8));
            assertAccepted("second");

            assertThat(answer()).isEqualTo("second");
            slow.getOutputStream().write("\r\n".getBytes(UTF_8));
            assertThat(slow.getInputStream()).asString(UTF_8).endsWith("first");
        }
    }

    @Test
    void shouldPassAndSendNoSignalIfAnotherProcessHasThePid() throws IOException {
        Process other = start("exec cat");
        Files.writeString(pidFile(), other.pid() + "\n");

        assertAccepted("first");

        assertThat(other.isAlive()).isTrue();
    }

    @Test
    void shouldPassIfTheMasterIsAZombie() throws IOException {
        startProgram("sh -c '" + program() + " & exec cat'"); // cat never reaps its child
        long master = Long.parseLong(Files.readString(pidFile()).strip());
        ProcessHandle.of(master).orElseThrow().destroy();
        await().atMost(PATIENCE)
                .until(() ->
                        Files.readString(Path.of("/proc/" + master + "/status")).contains("zombie"));
        Files.writeString(pidFile(), master + "\n");

        assertAccepted("second");
    }

    @Test
    void shouldFailIfItMayNotReadThePidFile() throws IOException {
        startProgram(program());
        Files.setPosixFilePermissions(pidFile(), Set.of());

        assertFailsUnprivileged("Permission denied");
    }

    @Test
    void shouldFailIfItMayNotSignalTheMaster() throws IOException {
        assumeTrue(IS_ROOT, "only root can start nginx as another user");
        Programs.assumeRuns("setpriv", "--version");
        // The capability lets that user reach nginx and its files in root's private directories.
        startProgram("setpriv --reuid=65534 --inh-caps=+dac_override --ambient-caps=+dac_override " + program());

        assertFailsUnprivileged("cannot signal nginx");
    }

    private Path pidFile() {
        return home.resolve("nginx.pid");
    }
}
