package dev.confab.cli.agent;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A check or a reload: a line for the shell, from the local options. Its output may quote secrets, so it goes to the agent's own output and
 * nowhere else. Immutable.
 */
record ShellCommand(String name, String line, Duration timeout) {

    /** Returns the failure, unless the command ends with 0 in time. */
    Optional<RejectedException> run(Path file) throws InterruptedException {
        return run(file, Map.of());
    }

    Optional<RejectedException> run(Path file, Map<String, String> variables) throws InterruptedException {
        try {
            return failure(file, variables)
                    .map(text -> new RejectedException(null, "the " + name + " command " + text));
        } catch (IOException e) {
            return Optional.of(RejectedException.ofMachine("the " + name + " command cannot be started ("
                    + e.getMessage() + "); the agent needs a shell, and the right to start a process"));
        }
    }

    private Optional<String> failure(Path file, Map<String, String> variables)
            throws IOException, InterruptedException {
        ProcessBuilder shell = new ProcessBuilder(
                        File.separatorChar == '\\' ? List.of("cmd", "/c", line) : List.of("/bin/sh", "-c", line))
                .redirectOutput(Redirect.INHERIT)
                .redirectError(Redirect.INHERIT);
        shell.environment().put("CONFAB_FILE", file.toString());
        shell.environment().putAll(variables);
        Process process = shell.start();
        try {
            process.getOutputStream().close();
            if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                return Optional.of(
                        "was ended after " + timeout.toMillis() + " ms; if it needs longer, raise --command-timeout");
            }
            return process.exitValue() == 0
                    ? Optional.empty()
                    : Optional.of("exited with " + process.exitValue() + "; the agent's log has the output");
        } finally {
            if (process.isAlive()) {
                List<ProcessHandle> children = process.descendants().toList();
                process.destroyForcibly(); // first, or the shell would go on with its next command
                children.forEach(ProcessHandle::destroyForcibly);
            }
        }
    }
}
