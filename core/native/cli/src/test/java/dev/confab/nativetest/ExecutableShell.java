package dev.confab.nativetest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs shell scripts in one directory, where {@code confab} is the executable of the unpacked archive. They run in the POSIX locale, without
 * the user's environment. Closing it ends all that it has started. Confined to the test's thread.
 */
final class ExecutableShell implements AutoCloseable {

    static final Duration PATIENCE = Duration.ofMinutes(2);
    static final String VERSION = System.getProperty("confab.cli.version", "");
    static final String ROOT = "confab-" + VERSION + "-native";

    private final Path home;
    private final List<Program> programs = new ArrayList<>();

    ExecutableShell(Path home) {
        this.home = home;
        succeed("tar -xzf '" + Path.of("target", ROOT + ".tar.gz").toAbsolutePath() + "'");
    }

    Path write(String name, String text) {
        try {
            return Files.writeString(home.resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns {@code exit}, the exit code, a colon and all that it has printed. It ends at the first command that fails. */
    String run(String script) {
        Program program = launch(script);
        return "exit " + program.awaitExitCode() + ": " + program.log();
    }

    /** Returns all that it has printed. */
    String succeed(String script) {
        String result = run(script);
        assertThat(result).as(script).startsWith("exit 0: ");
        return result.substring("exit 0: ".length());
    }

    /** Starts a node or an agent, and waits until it has printed that text. */
    Program start(String command, String ready) {
        Program program = launch("exec " + command);
        await().atMost(PATIENCE).until(() -> program.log().contains(ready) || !program.isAlive());
        assertThat(program.log()).contains(ready);
        return program;
    }

    /** Fails if a program has logged that it lacks something. */
    @Override
    public void close() {
        programs.forEach(Program::close);
        programs.forEach(program -> assertThat(program.log()).doesNotContainPattern(Program.LACK));
    }

    /** From a file, since this JVM's locale may be unable to encode an argument. */
    private Program launch(String script) {
        String name = "script-" + programs.size();
        Path file = write(name, "cd \"$HOME\"\nexec < /dev/null\n" + script + "\n");
        String path = home.resolve(ROOT).resolve("bin") + ":/usr/bin:/bin";
        List<String> command =
                List.of("env", "-i", "HOME=" + home, "LC_ALL=POSIX", "PATH=" + path, "sh", "-e", file.toString());
        Program program = Program.logging(command, home.resolve(name + ".log"));
        programs.add(program);
        return program;
    }
}
