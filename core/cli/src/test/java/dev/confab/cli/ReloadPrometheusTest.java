package dev.confab.cli;

import dev.confab.fixtures.Programs;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
final class ReloadPrometheusTest extends ReloadRecipeContract {

    @BeforeEach
    void requirePrograms() {
        Programs.assumeRuns("prometheus", "--version");
        Programs.assumeRuns("promtool", "--version");
        Programs.assumeRuns("curl", "--version");
    }

    @Override
    String program() {
        return "prometheus --web.enable-lifecycle --web.listen-address=127.0.0.1:" + port + " --config.file=" + file()
                + " --storage.tsdb.path=" + home.resolve("data");
    }

    @Override
    String check() {
        return "promtool check config \"$CONFAB_FILE\"";
    }

    @Override
    String recipe() {
        return "reload-prometheus http://127.0.0.1:" + port;
    }

    @Override
    String configuration(String text) {
        return "scrape_configs: [{job_name: " + text + ", static_configs: [{targets: ['127.0.0.1:" + port + "']}]}]\n";
    }

    @Override
    String unusableConfiguration(int usedPort) {
        return configuration("unusable") + "global: {query_log_file: " + home.resolve("missing/queries") + "}\n";
    }

    @Override
    String answer() {
        return Requests.get(port, "/api/v1/status/config");
    }

    @Test
    void shouldFailIfPrometheusAllowsNoReload() throws IOException {
        startProgram(program().replace(" --web.enable-lifecycle", ""));

        assertFailsUnprivileged("HTTP 403");
    }
}
