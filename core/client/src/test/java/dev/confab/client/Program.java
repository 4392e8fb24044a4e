package dev.confab.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A class of the tests that runs in a JVM of its own. */
final class Program implements AutoCloseable {

    static final Duration PATIENCE = Duration.ofSeconds(90);

    private final Process process;
    private final Path output;

    /** Passes {@code home} as the first argument. */
    Program(List<Path> jars, Class<?> main, Path home, String... arguments) throws IOException {
        String classPath = jars.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath + File.pathSeparator + "target/test-classes",
                main.getName(),
                home.toString()));
        command.addAll(List.of(arguments));
        output = Files.createTempFile(home, "output", ".txt");
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    /** Waits until the last line that starts with {@code size=} equals {@code values}. */
    void awaitValues(String values) {
        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(Files.readAllLines(output).stream().filter(line -> line.startsWith("size=")))
                                .as(Files.readString(output))
                                .endsWith(values));
    }

    /** Closes its input, and returns all that it has printed. */
    String end() throws IOException {
        process.getOutputStream().close();
        await().atMost(PATIENCE).until(() -> !process.isAlive());
        return Files.readString(output);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
