package dev.confab.cli.node;

import dev.confab.Confab;
import dev.confab.Status;
import dev.confab.cli.ConfabCommand;
import dev.confab.cli.ExitCode;
import dev.confab.cli.Termination;
import dev.confab.internal.text.Log;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** What the commands share that run a node until they are stopped. */
public final class NodeRunner {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration READY_CHECK_INTERVAL = Duration.ofMillis(100);

    /** Longer than any {@code --close-within}, which is the limit that counts. */
    private static final Duration CLOSE_MAX = Duration.ofMinutes(11);

    /** Returns an exit code. A signal interrupts it. */
    public interface Task {
        int run() throws InterruptedException;
    }

    private NodeRunner() {}

    /** Turns the log on, and runs the task. After a signal the process ends with that code, since supervisors take 143 for a failure. */
    @SuppressWarnings("try") // the termination only has to be open
    public static int untilSignal(int exitCode, Task task) {
        System.getProperties().putIfAbsent("org.slf4j.simpleLogger.defaultLogLevel", "info"); // before the first logger
        try (Termination termination =
                new Termination(CLOSE_MAX, () -> Runtime.getRuntime().halt(exitCode))) {
            return task.run();
        } catch (InterruptedException e) {
            return exitCode; // asked to stop, and closed
        }
    }

    /** Returns if the node has failed for good. No application is there to show its problems, so they are logged; they have no listener, so it polls. */
    public static int serve(Confab confab, ConfabCommand program, Consumer<Status> onReady)
            throws InterruptedException {
        Log log = Log.of(NodeCommand.class);
        boolean wasReady = false;
        Optional<String> logged = Optional.empty();
        Status status = confab.status();
        for (; !status.hasFailed(); status = confab.status()) {
            if (status.isReady() && !wasReady) {
                wasReady = true;
                onReady.accept(status);
            }
            if (status.problem().isPresent() != logged.isPresent()) { // its text may change every second
                logged = status.problem();
                if (logged.isPresent()) {
                    log.warn("[{}] problem: {}", status.node(), logged.get());
                } else {
                    log.info("[{}] problem resolved", status.node());
                }
            }
            Thread.sleep((wasReady ? CHECK_INTERVAL : READY_CHECK_INTERVAL).toMillis());
        }
        program.complain(
                "node " + status.node() + " cannot go on: " + status.problem().orElse("see its log"));
        return ExitCode.REFUSED;
    }
}
