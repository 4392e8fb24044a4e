package dev.confab.benchmarks;

import dev.confab.benchmarks.LibraryBenchmark.Read;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Prints {@link LibraryBenchmark} as a table. The libraries of a row run one after the other, each in a new JVM. */
final class LibraryReads {

    private static final int VIRTUAL_THREADS_SINCE = 21;
    private static final TimeValue ITERATION = TimeValue.milliseconds(200);

    private LibraryReads() {}

    static void print(PrintStream out) throws RunnerException {
        if (ClassLoader.getSystemResource(LibraryBenchmark.PEERS.replace('.', '/') + ".class") == null
                || Runtime.version().feature() < VIRTUAL_THREADS_SINCE) {
            throw new IllegalStateException(
                    "expected JDK 21 or later, and benchmarks/peers/libraries/target/lib/* on the class path; build with -Ppeers");
        }
        out.println(Machine.describe() + "\n");
        out.println("| Read, ns | Thread | Confab | Archaius | Typesafe | SmallRye | Confab / the best other |");
        out.println("|---|---|---|---|---|---|---|");
        for (Read read : Read.values()) {
            for (String thread : List.of("platform", "virtual")) {
                double own = nanos(read, thread, "confab");
                double archaius = nanos(read, thread, "archaius");
                double typesafe = nanos(read, thread, "typesafe");
                double smallRye = nanos(read, thread, "smallRye");
                out.printf(
                        Locale.ROOT,
                        "| %s | %s | %,.1f | %,.1f | %,.1f | %,.1f | %.2f |%n",
                        read.description,
                        thread,
                        own,
                        archaius,
                        typesafe,
                        smallRye,
                        own / Math.min(archaius, Math.min(typesafe, smallRye)));
            }
        }
        out.println("\nload afterwards " + Machine.load());
    }

    /** The median of the iterations. */
    private static double nanos(Read read, String thread, String library) throws RunnerException {
        return new Runner(new OptionsBuilder()
                        .include(LibraryBenchmark.class.getName())
                        .param("read", read.name())
                        .param("library", library)
                        .jvmArgsAppend("-Djmh.executor=" + thread.toUpperCase(Locale.ROOT))
                        .forks(1)
                        .warmupIterations(10)
                        .warmupTime(ITERATION)
                        .measurementIterations(5)
                        .measurementTime(ITERATION)
                        .shouldFailOnError(true)
                        .verbosity(VerboseMode.SILENT)
                        .build())
                .runSingle()
                .getPrimaryResult()
                .getStatistics()
                .getPercentile(50);
    }
}
