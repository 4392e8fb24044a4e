package dev.confab.cli;

import static dev.confab.cli.ShopCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.cli.ShopCluster.Ended;
import dev.confab.fixtures.FreePorts;
import dev.confab.fixtures.Programs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What each script in {@code examples/agent} must do, with the real program and a real agent. */
@Tag("system")
abstract class ReloadRecipeContract {
    static final Path RECIPES = Path.of("../../examples/agent");
    static final boolean IS_ROOT = Programs.output("id", "-u").strip().equals("0");

    @RegisterExtension
    static final ShopCluster shop = ShopCluster.ofOne();

    final int port = FreePorts.port();
    private final List<Process> processes = new ArrayList<>();

    @TempDir
    Path home;

    /** The shell command that runs the program in the foreground. */
    abstract String program();

    abstract String check();

    /** The script's name and its arguments. */
    abstract String recipe();

    /** A file with which {@link #answer} contains that text. */
    abstract String configuration(String text);

    /** A file that passes the check, but that the running program does not take. */
    abstract String unusableConfiguration(int usedPort);

    abstract String answer();

    @AfterEach
    void killProcesses() {
        for (Process process : processes) {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly().onExit().join();
            children.forEach(ProcessHandle::destroyForcibly);
        }
        processes.clear();
    }

    @Test
    void shouldPassIfTheProgramTakesTheFile() throws IOException {
        startProgram(program());

        assertAccepted("second");

        awaitAnswer("second");
        assertThat(reloadMark()).doesNotExist();
    }

    @Test
    void shouldFailIfTheProgramDoesNotTakeTheFileAndPassForTheOldOne() throws IOException {
        startProgram(program());

        try (ServerSocket used = occupyPort()) {
            assertThat(runAgent(unusableConfiguration(used.getLocalPort())).exitCode())
                    .isOne();
        }

        assertThat(home.resolve("reloads")).as(log()).hasContent("failed\npassed");
        assertThat(file()).hasContent(configuration("first"));
        assertThat(answer()).contains("first");
    }

    @Test
    void shouldPassBeforeTheProgramHasEverStarted() throws IOException {
        assertAccepted("first");

        assertThat(log()).contains("is not running");
        assertThat(reloadMark()).exists();
    }

    @Test
    void shouldPassWithoutAnAgentWhileTheProgramIsDown() throws IOException {
        Process script = start(RECIPES + "/" + recipe());

        await().atMost(PATIENCE).until(() -> !script.isAlive());

        assertThat(script.exitValue()).isZero();
        assertThat(log()).hasLineCount(1).contains("is not running");
    }

    @Test
    void shouldPassWithThePidFileOrSocketOfAKilledProgram() throws IOException {
        startProgram(program());
        killProcesses();
        awaitAnswer("ConnectException");

        assertAccepted("second");

        assertThat(log()).contains("is not running");
        assertThat(reloadMark()).exists();
    }

    static ServerSocket occupyPort() throws IOException {
        return new ServerSocket(FreePorts.port(), 1, InetAddress.getLoopbackAddress());
    }

    Path file() {
        return home.resolve("program.conf");
    }

    private Path reloadMark() {
        return home.resolve(".program.conf.confab-reload-pending");
    }

    void startProgram(String command) throws IOException {
        Files.writeString(file(), configuration("first"));
        start("exec " + command);
        awaitAnswer("first");
    }

    Process start(String command) throws IOException {
        Process process = new ProcessBuilder("sh", "-c", command)
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(home.resolve("log").toFile()))
                .start();
        processes.add(process);
        return process;
    }

    void assertAccepted(String text) throws IOException {
        assertThat(runAgent(configuration(text)).exitCode()).as(log()).isZero();
        assertThat(home.resolve("reloads")).hasContent("passed");
        assertThat(file()).hasContent(configuration(text));
    }

    /** Root runs the script without its privileges. */
    void assertFailsUnprivileged(String message) throws IOException {
        if (IS_ROOT) {
            Programs.assumeRuns("setpriv", "--version");
        }
        Process script =
                start((IS_ROOT ? "setpriv --bounding-set=-all --inh-caps=-all " : "") + RECIPES + "/" + recipe());
        await().atMost(PATIENCE).until(() -> !script.isAlive());
        assertThat(script.exitValue()).as(log()).isOne();
        assertThat(log()).contains(message);
    }

    private Ended runAgent(String content) {
        shop.map("prod/acme/edge").put("file", content).join();
        String toLog = " >>" + home.resolve("log") + " 2>&1";
        String note = "echo >>" + home.resolve("reloads");
        return shop.run(
                "agent",
                "prod/acme/edge",
                "--once",
                "--timeout=60s",
                "--key=file",
                "--to=" + file(),
                "--check=" + check() + toLog,
                "--reload=" + RECIPES + "/" + recipe() + toLog + " && " + note + " passed || ! " + note + " failed");
    }

    private void awaitAnswer(String text) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(answer()).as(log()).contains(text));
    }

    /** The output of the program, the check and the script. */
    private String log() throws IOException {
        return Files.readString(home.resolve("log"));
    }
}
