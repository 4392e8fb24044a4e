package dev.confab.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.faulttest.history.NodeRun;
import dev.confab.faulttest.process.NodeProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** One life of a node, in a JVM with the classes of one release. Confined to the test's thread. */
final class UpgradeNode {

    static final Duration PATIENCE = Duration.ofSeconds(90);

    private final NodeRun life;
    private final Release release;
    private final Path home;
    private final Path log;
    private final NodeProcess process;

    private UpgradeNode(NodeRun life, Release release, Path home, NodeProcess process) {
        this.life = life;
        this.release = release;
        this.home = home;
        this.log = logOf(life, release, home);
        this.process = process;
    }

    private static Path logOf(NodeRun life, Release release, Path home) {
        return home.resolve(life.node() + "-" + life.number() + "-" + release.name() + ".log");
    }

    /** Does not wait for it to be ready. For TLS it takes the files of certificate, key and authority. */
    static UpgradeNode launch(
            NodeRun life, Release release, String address, List<String> seeds, Path home, Path... tls) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=info",
                "-Dorg.slf4j.simpleLogger.showDateTime=true",
                "-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS",
                "-cp",
                release.classPath(),
                UpgradeProgram.class.getName()));
        command.addAll(arguments(life, address, seeds, home));
        Stream.of(tls).map(Path::toString).forEach(command::add);
        NodeProcess process = NodeProcess.start(life, command, Map.of(), logOf(life, release, home), (who, line) -> {});
        return new UpgradeNode(life, release, home, process);
    }

    /** Starts another node in the JVM of this one, which must be closed. Does not wait for it to be ready. */
    UpgradeNode launchNext(NodeRun next, String address, List<String> seeds) {
        UpgradeNode node = new UpgradeNode(next, release, home, process);
        ask("log " + node.log);
        process.tell("start " + String.join("\t", arguments(next, address, seeds, home)));
        return node;
    }

    private static List<String> arguments(NodeRun life, String address, List<String> seeds, Path home) {
        String directory = home.resolve(life.node()).toString();
        return List.of(life.node(), address, String.join(",", seeds), directory);
    }

    boolean isFirstOfItsJvm() {
        return life.equals(process.life());
    }

    /** Waits until it is ready. */
    void awaitReady() {
        assertThat(process.next(PATIENCE)).as("start, see " + log).isEqualTo("ok");
    }

    Release release() {
        return release;
    }

    /** The key of its writer: no other life has it. */
    String writer() {
        return life.node() + "-" + life.number();
    }

    /** Returns the answer, which must be good. */
    String ask(String command) {
        String answer = process.ask(command, PATIENCE);
        assertThat(answer).as(command + ", see " + log).startsWith("ok\t");
        return answer.substring(3);
    }

    /** Returns why it does not do that. */
    String refusal(String command) {
        String answer = process.ask(command, PATIENCE);
        assertThat(answer).as(command + ", see " + log).startsWith("error\t");
        return answer;
    }

    /** Whether it did what it was asked for. */
    boolean tries(String command) {
        return process.ask(command, PATIENCE).startsWith("ok\t");
    }

    void kill() {
        process.kill();
        process.awaitDeath();
    }

    String log() {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
