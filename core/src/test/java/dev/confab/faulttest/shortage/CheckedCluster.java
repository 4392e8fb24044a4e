package dev.confab.faulttest.shortage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.fixtures.FreePorts;
import dev.confab.testing.TestAuthority;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Three voters and a follower, each in an {@link Application}, and what must hold for them after a shortage. Confined to the test's thread. */
final class CheckedCluster {

    static final List<String> VOTERS = List.of("voter1", "voter2", "voter3");
    static final List<String> NODES = List.of("voter1", "voter2", "voter3", Application.FOLLOWER);

    private static final Duration START_MAX = Duration.ofMinutes(5);
    private static final long POLL_NANOS = 100_000_000L;

    private final Path home;
    private final List<String> addresses = FreePorts.addresses(NODES.size());
    private final Map<String, UnaryOperator<String>> applications = new TreeMap<>();
    private long deadlineNanos;

    CheckedCluster(Path home) throws IOException {
        this.home = home;
        Files.createDirectory(home.resolve("backups"));
        Files.copy(TestAuthority.certificate(TestAuthority.VOTER), home.resolve("tls.pem"));
        Files.copy(TestAuthority.key(TestAuthority.VOTER), home.resolve("tls.key"));
        Files.copy(TestAuthority.authority(), home.resolve("ca.pem"));
        TestSealKey key = TestSealKey.generate();
        key.writePrivate(home.resolve("seal.key"));
        key.writePublic(home.resolve("seal.pub"));
    }

    /** The arguments of that node's application. */
    List<String> arguments(String node) {
        Stream<String> own = Stream.of(node, addresses.get(NODES.indexOf(node)), home.toString());
        return Stream.concat(own, addresses.stream().limit(VOTERS.size())).toList();
    }

    void add(String node, UnaryOperator<String> application) {
        applications.put(node, application);
    }

    /** Waits until those nodes, which have just started, pass all checks with open rollouts. */
    void prepare(List<String> started) {
        allow(START_MAX);
        repeatUntilOk("sync", started);
        repeatUntilOk("prepare", VOTERS.subList(0, 1));
        repeatUntilOk("sync", started);
        repeatUntilOk("subscribe", started);
        // A restart may abort a rollout a moment later.
        awaitChecks("at the start", () -> repeatUntilOk("roll-out", VOTERS.subList(0, 1)));
    }

    /** Replaces rollouts that were aborted, and starts the writers. */
    void beginRound() {
        allow(START_MAX);
        repeatUntilOk("roll-out", VOTERS.subList(0, 1));
        tellAll("resume");
    }

    void makeLeader(String voter) {
        allow(START_MAX);
        repeatUntilOk("lead", List.of(voter));
    }

    /**
     * Asserts that all nodes work again within that time. The writers must be paused.
     *
     * @param voters these prove that they vote by leading, one after the other
     */
    void assertHealed(Duration within, List<String> voters) {
        allow(within);
        awaitChecks("without a further write");
        repeatUntilOk("write", NODES);
        awaitChecks("after new writes"); // before a change of the leader, which could repair something
        repeatUntilOk("lead", voters);
    }

    void tellAll(String command) {
        applications.forEach((node, application) -> assertThat(application.apply(command))
                .as("%s on %s", command, node)
                .startsWith(Application.OK));
    }

    /** Whether that node has a problem in its status, and has failed or is not ready. */
    boolean admitsFailure(String node) {
        return ask(node, "admits").equals(Application.OK + true);
    }

    private String ask(String node, String command) {
        return applications.get(node).apply(command);
    }

    private void allow(Duration time) {
        deadlineNanos = System.nanoTime() + time.toNanos();
    }

    private void awaitChecks(String when) {
        awaitChecks(when, () -> {});
    }

    /** A node that passes answers with its head, which includes the hash. */
    private void awaitChecks(String when, Runnable beforeEachTry) {
        while (true) {
            beforeEachTry.run();
            Map<String, String> answers = new TreeMap<>();
            NODES.forEach(node -> answers.put(node, ask(node, "check")));
            if (Set.copyOf(answers.values()).size() == 1
                    && answers.get(Application.FOLLOWER).startsWith(Application.OK)) {
                return;
            }
            pauseOrFail("expected all checks to pass at one head " + when, answers);
        }
    }

    private void repeatUntilOk(String command, List<String> nodes) {
        for (String node : nodes) {
            for (String answer = ask(node, command); !answer.startsWith(Application.OK); answer = ask(node, command)) {
                pauseOrFail("expected " + node + " to " + command, Map.of(node, answer));
            }
        }
    }

    private void pauseOrFail(String expected, Map<String, String> answers) {
        if (System.nanoTime() - deadlineNanos > 0) {
            StringBuilder message = new StringBuilder(expected);
            answers.forEach((node, answer) -> message.append("\n  " + node + ": " + answer));
            NODES.forEach(node -> message.append("\n  status of " + node + ": " + ask(node, "status")));
            throw new AssertionError(message.toString());
        }
        LockSupport.parkNanos(POLL_NANOS);
    }
}
