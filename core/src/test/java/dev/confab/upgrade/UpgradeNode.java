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

    private final Release release;
    private final Path log;
    private final NodeProcess process;

    private UpgradeNode(Release release, Path log, NodeProcess process) {
        this.release = release;
        this.log = log;
        this.process = process;
    }

    /** Does not wait for it to be ready. For TLS it takes the files of certificate, key and authority. */
    static UpgradeNode launch(
            NodeRun life, Release release, String address, List<String> seeds, Path home, Path... tls) {
        Path log = home.resolve(life.node() + "-" + life.number() + "-" + release.name() + ".log");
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
                UpgradeProgram.class.getName(),
                life.node(),
                address,
                String.join(",", seeds),
                home.resolve(life.node()).toString()));
        Stream.of(tls).map(Path::toString).forEach(command::add);
        return new UpgradeNode(release, log, NodeProcess.start(life, command, Map.of(), log, (who, line) -> {}));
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
        return process.life().node() + "-" + process.life().number();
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

    void close() {
        ask("close");
        process.awaitDeath();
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
