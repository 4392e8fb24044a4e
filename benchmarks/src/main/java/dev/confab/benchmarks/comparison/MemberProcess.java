package dev.confab.benchmarks.comparison;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One process, with those that it has started. Speaks the lines of {@code member.Commands}. Confined to the main
 * thread, except for {@link #kill}.
 */
public final class MemberProcess {

    /** Longer than the slowest failover. */
    private static final Duration ANSWER_MAX = Duration.ofSeconds(90);

    private static final Pattern NUMBER = Pattern.compile("-?\\d+");

    private final Process process;
    private final PrintStream commands;
    private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();
    private final Map<Path, Long> processorNanosByThread = new HashMap<>();
    private long processorReadNanos;
    private String lastCommand = "";

    MemberProcess(Process process) {
        this.process = process;
        this.commands = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
        Thread reader = new Thread(this::read, "peers-reader");
        reader.setDaemon(true);
        reader.start();
    }

    /** Lines that are no answers are the product's log; they only explain an unexpected end. */
    private void read() {
        String lastLine = "";
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith("= ") || line.startsWith("! ")) {
                    answers.add(line);
                } else if (!line.startsWith("\t")) {
                    lastLine = line;
                }
            }
        } catch (IOException e) {
            lastLine = e.toString();
        }
        answers.add("! the process ended: " + lastLine);
    }

    public long[] ask(String command) throws InterruptedException {
        send(command);
        return answer();
    }

    public void send(String command) {
        lastCommand = command;
        commands.println(command);
    }

    public boolean hasAnswer() {
        return !answers.isEmpty();
    }

    public long[] answer() throws InterruptedException {
        String line = answers.poll(ANSWER_MAX.toSeconds(), TimeUnit.SECONDS);
        if (line == null) {
            throw new IllegalStateException("no answer to `" + lastCommand + "` in " + ANSWER_MAX.toSeconds() + " s");
        }
        if (line.startsWith("! ")) {
            throw new IllegalStateException(line.substring(2));
        }
        return NUMBER.matcher(line)
                .results()
                .mapToLong(number -> Long.parseLong(number.group()))
                .toArray();
    }

    /**
     * How many cores the threads that are alive now, and whose names count, have used on average, as the scheduler counts it. The total of a process comes in
     * steps of 10 ms, too coarse for a silent one.
     */
    public double coresSinceLastCall(Predicate<String> counts) throws IOException {
        long sum = 0;
        for (ProcessHandle each : family()) {
            try (Stream<Path> threads = Files.list(Path.of("/proc/" + each.pid() + "/task"))) {
                for (Path thread : threads.toList()) {
                    sum += processorNanosSinceLastCall(thread, counts);
                }
            }
        }
        long before = processorReadNanos;
        processorReadNanos = System.nanoTime();
        return (double) sum / (processorReadNanos - before);
    }

    private long processorNanosSinceLastCall(Path thread, Predicate<String> counts) throws IOException {
        try {
            long nanos =
                    Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ", 2)[0]);
            long before = processorNanosByThread.getOrDefault(thread, 0L);
            processorNanosByThread.put(thread, nanos);
            return counts.test(Files.readString(thread.resolve("comm")).strip()) ? nanos - before : 0;
        } catch (IOException e) {
            if (Files.exists(thread)) {
                throw e;
            }
            return 0; // It has just ended.
        }
    }

    /** The processor time since the launch, in steps of 10 ms; zero after the end. */
    public Duration processorTime() {
        return process.isAlive() ? process.info().totalCpuDuration().orElse(Duration.ZERO) : Duration.ZERO;
    }

    /** Sends {@code TERM}, {@code KILL} or {@code STOP}, and returns the time right after. */
    public long signal(String name) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("kill", "-" + name));
        family().forEach(each -> command.add(Long.toString(each.pid())));
        if (new ProcessBuilder(command).start().waitFor() != 0) {
            throw new IllegalStateException("could not send SIG" + name);
        }
        // Until one thread has taken a STOP, the others go on and may still acknowledge a put.
        Path status = Path.of("/proc/" + process.pid() + "/status");
        while (name.equals("STOP") && !Files.readString(status).contains("(stopped)")) {
            Thread.sleep(1);
        }
        return System.nanoTime();
    }

    /** Leaves the cluster gracefully, and ends. */
    public void leave() throws InterruptedException {
        ask("close");
        kill();
    }

    /** Leaves the cluster gracefully, and waits until the JVM has ended by itself. */
    public void exit() throws InterruptedException {
        ask("close");
        commands.close();
        awaitExit();
    }

    public void awaitExit() throws InterruptedException {
        if (!process.waitFor(ANSWER_MAX.toSeconds(), TimeUnit.SECONDS)) {
            throw new IllegalStateException("no exit in " + ANSWER_MAX.toSeconds() + " s");
        }
    }

    public void kill() {
        if (process.isAlive()) {
            family().forEach(ProcessHandle::destroyForcibly);
            process.onExit().join();
        }
    }

    private List<ProcessHandle> family() {
        return Stream.concat(process.descendants(), Stream.of(process.toHandle()))
                .toList();
    }
}
