package dev.confab.benchmarks;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * The processor time of nodes that nobody writes to: three voters in one JVM; then each of three voters and a follower in a JVM
 * of its own, beside one that does nothing. Measured from half a minute after the last write, while the JVM still compiles
 * what a silent node runs, and again from five minutes after it.
 */
final class Silence implements Harness {

    private static final int VOTERS = 3;
    private static final int PUTS = 200;

    /** Four cold JVMs may start at once, on a machine that is busy otherwise. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** The name of a process without nodes: what a JVM costs that does nothing. */
    private static final String NOBODY = "nobody";

    /** The silence before each measurement, in multiples of {@link Scale#silence}. */
    private static final List<Integer> SILENCES = List.of(6, 60);

    /** How long one run measures, in spans of the scale. */
    private static final int SPANS = 2;

    @Override
    public List<Row> run(Scale scale) throws Exception {
        List<Row> rows = new ArrayList<>();
        rows.addAll(rows(List.of("voter-0 voter-1 voter-2"), scale));
        rows.addAll(rows(List.of("voter-0", "voter-1", "voter-2", "guest-0", NOBODY), scale));
        return rows;
    }

    private static List<Row> rows(List<String> processes, Scale scale) throws InterruptedException {
        Path home = Directories.temporary();
        String addresses = String.join(",", LocalCluster.freeAddresses(VOTERS));
        List<Child> children = new ArrayList<>();
        try {
            for (String names : processes) {
                children.add(Child.start(Main.class, "silent-nodes", addresses, home.toString(), names));
            }
            children.forEach(Child::line);
            children.get(0).ask("put");
            long writtenNanos = System.nanoTime();
            read(children); // the first answer loads classes
            List<Row> rows = new ArrayList<>();
            for (int silences : SILENCES) {
                Duration silence = scale.silence().multipliedBy(silences);
                TimeUnit.NANOSECONDS.sleep(writtenNanos + silence.toNanos() - System.nanoTime());
                rows.addAll(measure(children, silence, scale));
            }
            return rows;
        } finally {
            children.forEach(Child::close);
            Directories.delete(home);
        }
    }

    private static List<CpuTime> read(List<Child> children) {
        return children.stream().map(child -> CpuTime.parse(child.ask("time"))).toList();
    }

    private static List<Row> measure(List<Child> children, Duration silence, Scale scale) throws InterruptedException {
        List<CpuTime> before = read(children);
        List<double[]> runs = new ArrayList<>();
        for (int run = 0; run < scale.runs(); run++) {
            runs.add(percentsOfACore(children, scale.span().multipliedBy(SPANS)));
        }
        List<CpuTime> after = read(children);
        return IntStream.range(0, children.size())
                .mapToObj(i -> new Row(
                        "processor time of a JVM with " + children.get(i).ask("role") + " after " + silence.toSeconds()
                                + " s of silence, of one core",
                        Spread.of(runs.stream().mapToDouble(run -> run[i])).text("%.2f") + " %; means: "
                                + after.get(i).threadsSince(before.get(i)),
                        "-"))
                .toList();
    }

    /** Read from the operating system: asking the JVM would inflate the figure. */
    private static double[] percentsOfACore(List<Child> children, Duration span) throws InterruptedException {
        List<Duration> before = children.stream().map(Child::cpuTime).toList();
        TimeUnit.NANOSECONDS.sleep(span.toNanos());
        return IntStream.range(0, children.size())
                .mapToDouble(i ->
                        100.0 * children.get(i).cpuTime().minus(before.get(i)).toNanos() / span.toNanos())
                .toArray();
    }

    /** The JVM that is measured: addresses of the voters, home of their directories, names of its nodes. Answers questions. */
    static void nodes(String[] arguments) throws IOException {
        List<String> addresses = List.of(arguments[0].split(","));
        List<Confab> nodes = new ArrayList<>();
        for (String name : arguments[2].equals(NOBODY) ? new String[0] : arguments[2].split(" ")) {
            nodes.add(Confab.start(options(name, addresses, Path.of(arguments[1]))));
        }
        nodes.forEach(node -> node.awaitReady(PATIENCE));
        System.out.println("ready");
        BufferedReader questions = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String question = questions.readLine(); question != null; question = questions.readLine()) {
            System.out.println(
                    switch (question) {
                        case "put" -> put(nodes.get(0));
                        case "role" -> role(nodes);
                        default -> CpuTime.now().text();
                    });
        }
    }

    private static ConfabOptions options(String name, List<String> addresses, Path home) {
        if (name.startsWith("guest")) {
            return ConfabOptions.builder()
                    .cluster("bench")
                    .node(name)
                    .seeds(addresses)
                    .build();
        }
        int number = Integer.parseInt(name.substring(name.indexOf('-') + 1));
        return LocalCluster.voter(number, addresses, home.resolve(name))
                .node(name)
                .build();
    }

    private static String put(Confab node) {
        for (int i = 0; i < PUTS; i++) {
            node.map(LocalCluster.NAMESPACE).put("key-" + i, Data.value(i)).join();
        }
        return "done";
    }

    private static String role(List<Confab> nodes) {
        if (nodes.size() != 1) {
            return nodes.isEmpty() ? "no node" : "three voters";
        }
        Confab node = nodes.get(0);
        if (!node.status().isVoter()) {
            return "a follower";
        }
        return node.leader().equals(Optional.of(node.status().node())) ? "the leader" : "another voter";
    }
}
