package dev.confab.benchmarks.comparison;

import dev.confab.benchmarks.Directories;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The processes and directories of one command. None survives {@link #close} or the shutdown of this JVM. Thread-safe. */
public final class Workspace implements AutoCloseable {

    private final Path home = Directories.temporary();
    private final List<MemberProcess> processes = new ArrayList<>();
    private boolean isClosed;

    public Workspace() {
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    public Path directory(String name) {
        return home.resolve(name);
    }

    /** The command of a JVM with that class path. The arguments are its other options, its main class and what follows. */
    public static List<String> java(List<Path> jars, List<String> arguments) {
        String classPath = jars.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(java, "-cp", classPath));
        command.addAll(arguments);
        return command;
    }

    /** Starts a JVM, as {@link #java} describes it. */
    public MemberProcess start(List<Path> jars, List<String> arguments) throws IOException {
        return startIn(home, java(jars, arguments));
    }

    public synchronized MemberProcess startIn(Path directory, List<String> command) throws IOException {
        if (isClosed) {
            throw new IllegalStateException("interrupted");
        }
        MemberProcess process = new MemberProcess(new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start());
        processes.add(process);
        return process;
    }

    /** The processor time of all processes that are alive. */
    public synchronized Duration processorTime() {
        return processes.stream().map(MemberProcess::processorTime).reduce(Duration.ZERO, Duration::plus);
    }

    public synchronized void killAll() {
        processes.forEach(MemberProcess::kill);
    }

    @Override
    public synchronized void close() {
        if (!isClosed) {
            isClosed = true;
            killAll();
            Directories.delete(home);
        }
    }
}
