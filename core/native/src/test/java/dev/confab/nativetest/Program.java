package dev.confab.nativetest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A process under test. Its output is appended to a log. Confined to the test's thread. */
final class Program implements AutoCloseable {

    /** Matches the log of an image that lacks a registration. */
    static final String LACK =
            "RegistrationError|Unsupported(Feature|Charset)|ClassNotFound|NoClassDef|NoSuch(Method|Field)";

    private static final long PATIENCE_SECONDS = 180;
    private static final String ENDED = "the process has ended";

    private final Process process;
    private final Path log;
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

    private Program(ProcessBuilder builder, Path log) {
        this.log = log;
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Program logging(List<String> command, Path log) {
        return new Program(new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(appendTo(log)), log);
    }

    /** Its standard output has the answers for {@link #ask}. */
    static Program answering(List<String> command, Path log) {
        Program program = new Program(new ProcessBuilder(command).redirectError(appendTo(log)), log);
        Thread reader = new Thread(program::readLines, "answers");
        reader.setDaemon(true);
        reader.start();
        return program;
    }

    /** Waits for the first line of a {@code Voter}. */
    Program awaitReady() {
        assertThat(nextLine()).as(this::log).isEqualTo("ready");
        return this;
    }

    String ask(String line) {
        try {
            process.outputWriter(UTF_8).append(line).append('\n').flush();
            return nextLine();
        } catch (IOException e) {
            throw new UncheckedIOException(log(), e);
        }
    }

    boolean isAlive() {
        return process.isAlive();
    }

    double processorSeconds() {
        return process.info().totalCpuDuration().orElseThrow().toMillis() / 1e3;
    }

    /** Only on Linux. */
    double residentMegabytes() {
        String status = read(Path.of("/proc", Long.toString(process.pid()), "status"));
        return Long.parseLong(status.replaceFirst("(?s).*VmRSS:\\s*(\\d+) kB.*", "$1")) * 1_024 / 1e6;
    }

    String log() {
        return read(log);
    }

    /** Sends SIGTERM, waits for the end, and returns the exit code. */
    int stop() {
        process.toHandle().destroy();
        return awaitExitCode();
    }

    int awaitExitCode() {
        assertThat(process.onExit()).as(this::log).succeedsWithin(PATIENCE_SECONDS, TimeUnit.SECONDS);
        return process.exitValue();
    }

    /** Kills it. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    private String nextLine() {
        try {
            return String.valueOf(lines.poll(PATIENCE_SECONDS, TimeUnit.SECONDS));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void readLines() {
        try (BufferedReader out = process.inputReader(UTF_8)) {
            out.lines().forEach(lines::add);
            lines.add(ENDED);
        } catch (IOException | UncheckedIOException e) { // killed
            lines.add(ENDED);
        }
    }

    private static ProcessBuilder.Redirect appendTo(Path log) {
        return ProcessBuilder.Redirect.appendTo(log.toFile());
    }

    private static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
