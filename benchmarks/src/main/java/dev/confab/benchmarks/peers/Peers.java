package dev.confab.benchmarks.peers;

import dev.confab.benchmarks.Machine;
import dev.confab.benchmarks.comparison.Installed;
import dev.confab.benchmarks.comparison.Table;
import dev.confab.benchmarks.comparison.Workspace;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The command {@code peers}: finds the contenders, measures the groups of rows, and prints the table. Needs Linux. */
public final class Peers {

    static final String BUILD_COMMAND = "mvn -Ppeers package -DskipTests";

    private Peers() {}

    /** Returns the exit status: 0, or 1 if a contender failed, or 2 if nothing could be measured. */
    public static int run(List<String> arguments, PrintStream out) throws InterruptedException {
        Options options;
        Map<Contender, List<Path>> classPaths;
        try {
            options = Options.parse(arguments);
            classPaths = find(options, out);
        } catch (IllegalArgumentException e) {
            out.println(e.getMessage() + "\n\n" + Options.USAGE);
            return 2;
        }
        out.println("\n" + Machine.describe() + "\n\n" + legend(options.size()) + "\n");
        long startNanos = System.nanoTime();
        Table<Contender> table =
                new Table<>(List.copyOf(classPaths.keySet()), options.size().runs());
        try (Workspace workspace = new Workspace()) {
            measure(new Bench(options.groups(), options.size(), classPaths, workspace, table));
        }
        long seconds = Duration.ofNanos(System.nanoTime() - startNanos).toSeconds();
        out.println(table.markdown(Row.of(options.groups())) + "\n\nTook " + seconds + " s; load afterwards "
                + Machine.load());
        return table.hasFailures() ? 1 : 0;
    }

    /**
     * Starting clusters takes much of the time, so four groups share one of each contender. In the end those are the silent ones, and wait
     * during the groups that a little load disturbs least.
     */
    private static void measure(Bench bench) throws InterruptedException {
        FirstPuts.measure(bench);
        Starts.measureWithTls(bench);
        Starts.measureSpring(bench);
        Map<Contender, Cluster> shared = new EnumMap<>(Contender.class);
        Starts.measure(bench, shared);
        WarmPuts.measure(bench, shared);
        Reads.measure(bench, shared);
        Silence silence = Silence.begin(bench, shared);
        Failovers failovers = Failovers.begin(bench);
        Heap heap = Heap.begin(bench);
        failovers.finish();
        silence.finish();
        heap.finish();
    }

    private static String legend(Size size) {
        return "Three voters and at most one follower, each a JVM without options, on loopback. The heap is the mean of the voters with "
                + size.entries() + " entries, in one run. Silence counts from at least "
                + size.silence().toSeconds()
                + " s after the last write. Figures are medians with the range of the runs; runs: " + size.runs() + ".";
    }

    /** Returns the class path of each contender that can run, and prints one line about each. */
    private static Map<Contender, List<Path>> find(Options options, PrintStream out) {
        Map<Contender, List<Path>> classPaths = new EnumMap<>(Contender.class);
        for (Contender contender : options.contenders()) {
            Optional<Path> folder = Optional.ofNullable(options.confabJars().get(contender));
            List<Path> classPath = classPath(contender, folder);
            Optional<String> server = contender == Contender.ETCD ? etcdVersion() : Optional.empty();
            if (contender == Contender.BASELINE && folder.isEmpty()) {
                out.println("- the baseline is left out: name the folder of its jars with `--baseline`");
            } else if (contender == Contender.ETCD && server.isEmpty()) {
                out.println("- etcd is left out: there is no `etcd` on the PATH");
            } else {
                classPaths.put(contender, classPath);
                Stream<String> jars = classPath.stream().map(Peers::name).filter(contender::isMainJar);
                String versions = Stream.concat(server.stream(), jars).collect(Collectors.joining(", "));
                out.println("- " + contender + " (" + versions + "): " + contender.durability());
            }
        }
        if (classPaths.isEmpty()) {
            throw new IllegalArgumentException("no contender is left");
        }
        return classPaths;
    }

    private static List<Path> classPath(Contender contender, Optional<Path> confabJars) {
        Path lib = lib(contender);
        if (!Files.isDirectory(lib)) {
            throw new IllegalArgumentException("the peers are not built; run: " + BUILD_COMMAND);
        }
        List<Path> jars = new ArrayList<>(Installed.jars(lib));
        if (confabJars.isPresent()) {
            jars.removeIf(Peers::isConfab);
            jars.addAll(0, Installed.jars(confabJars.get()));
        }
        return jars;
    }

    static boolean isConfab(Path jar) {
        return name(jar).startsWith("confab-");
    }

    static Path lib(Contender contender) {
        return Installed.inProject("benchmarks/peers/" + contender.module() + "/target/lib");
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }

    private static Optional<String> etcdVersion() {
        return Installed.version("etcd", "--version").map(line -> line.replace(" Version:", ""));
    }
}
