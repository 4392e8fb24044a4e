package dev.confab.cli;

import dev.confab.fixtures.Programs;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
final class ReloadHaproxyTest extends ReloadRecipeContract {

    @BeforeEach
    void requirePrograms() {
        Programs.assumeRuns("haproxy", "-v");
        Programs.assumeRuns("socat", "-V");
    }

    @Override
    String program() {
        return "haproxy -W -f " + file() + " -S " + socket();
    }

    @Override
    String check() {
        return "haproxy -c -f \"$CONFAB_FILE\"";
    }

    @Override
    String recipe() {
        return "reload-haproxy " + socket();
    }

    @Override
    String configuration(String text) {
        return """
                global
                  maxconn 100
                frontend edge
                  mode http
                  timeout client 60s
                  http-request return status 200 content-type text/plain string TEXT
                """.replace("TEXT", text) + bind(port);
    }

    @Override
    String unusableConfiguration(int usedPort) {
        return configuration("unusable") + bind(usedPort);
    }

    @Override
    String answer() {
        return Requests.get(port, "/");
    }

    @Test
    void shouldFailIfItMayNotOpenTheSocket() throws IOException {
        startProgram(program() + ",mode,400");

        assertFailsUnprivileged("Permission denied");
    }

    @Test
    void shouldFailIfTheSocketAllowsNoReload() throws IOException {
        startProgram(program() + ",level,user");

        assertFailsUnprivileged("Permission denied");
    }

    private static String bind(int port) {
        return "  bind 127.0.0.1:" + port + "\n";
    }

    private Path socket() {
        return home.resolve("master.sock");
    }
}
