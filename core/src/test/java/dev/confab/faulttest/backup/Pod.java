package dev.confab.faulttest.backup;

import dev.confab.faulttest.history.NodeRun;
import dev.confab.faulttest.process.NodeProcess;
import dev.confab.fixtures.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The only pod of a Deployment, in a JVM of its own and with an empty data directory. Confined to the test's thread. */
public final class Pod implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofMinutes(5);

    private final NodeProcess process;
    private final Path log;

    /** What the pods of one Deployment have in common. */
    public record Template(
            Path home, String backups, int historyMib, Duration closeWithin, Map<String, String> environment) {

        /** By the table in {@code docs/guide/deploy.md}: the node, 200 kB of values, and the history's index. */
        int heapMib() {
            return 56 + 1 + historyMib / 4;
        }

        /** Returns the pod when it is ready. The flags override the heap and the class path. */
        public Pod start(String name, String... jvmFlags) {
            List<String> command = new ArrayList<>(NodeProcess.java());
            command.add("-Xmx" + heapMib() + "m");
            command.add("-XX:+ExitOnOutOfMemoryError"); // or the node would survive it, and try again
            command.add("-XX:+DisplayVMOutputToStderr");
            command.addAll(List.of(jvmFlags));
            command.addAll(List.of(
                    PodProgram.class.getName(),
                    name,
                    FreePorts.address(),
                    home.resolve(name).toString(),
                    backups,
                    Integer.toString(historyMib),
                    closeWithin.toString()));
            Path log = home.resolve(name + ".log");
            Pod pod =
                    new Pod(NodeProcess.start(new NodeRun(name, 1), command, environment, log, (who, line) -> {}), log);
            pod.ask("ready", PATIENCE);
            return pod;
        }
    }

    private Pod(NodeProcess process, Path log) {
        this.process = process;
        this.log = log;
    }

    /** Writes until the history has reached its size, but stops before a compaction. */
    public void fillHistory() {
        ask("fill", "");
    }

    /** Returns the revision once the write is acknowledged. */
    public long put(String key) {
        return Long.parseLong(ask("put", key));
    }

    /** Returns all keys, with the hashes of their values. */
    public String values() {
        return ask("values", "");
    }

    /** As {@link #values}, from the history. */
    public String valuesAt(long revision) {
        return ask("at", revision);
    }

    /** Closes the node; its process ends right after that. */
    public void closeInOrder() {
        ask("close", "");
        process.awaitDeath();
    }

    Path log() {
        return log;
    }

    private String ask(String command, Object argument) {
        String answer = process.ask(command + " " + argument, PATIENCE);
        if (!answer.startsWith("ok\t")) {
            close();
            throw new AssertionError(
                    "expected an answer to " + command + ", but the pod is " + answer + "; see " + log);
        }
        return answer.substring(3);
    }

    /** Kills it. */
    @Override
    public void close() {
        process.kill();
        process.awaitDeath();
    }
}
