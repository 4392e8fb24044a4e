package dev.confab.benchmarks;

import dev.confab.benchmarks.ReaderNode.Kind;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * What followers, an agent and a command download and hold in a cluster with a full history. The figures are counts, so there is one run.
 * Needs Linux. System properties name the class paths of what else is measured: {@code cli}, {@code baseline} (the jars of another release, with
 * its command line) and {@code etcd}. Used once.
 */
final class ReaderCosts implements Harness {

    /** What docs/guide/deploy.md#heap plans for these values. A node that runs out of it ends, and fails the run. */
    private static final Map<Kind, Integer> PLANNED_MIB =
            Map.of(Kind.VOTER, 76, Kind.FOLLOWER, 136, Kind.ON_DEMAND, 40);

    private static final int AMPLE_MIB = 256;
    private static final int STEP_MIB = 8;
    private static final Duration WAIT_MAX = Duration.ofMinutes(2);
    private static final Duration QUIET = Duration.ofSeconds(5);
    private static final String CLI = "dev.confab.cli.Main";
    private static final String ETCD = "dev.confab.benchmarks.etcd.EtcdReader";

    private final List<Row> rows = new ArrayList<>();
    private String address = "";
    private Path home = Path.of("");
    private long voterPid;

    private interface Measurement {
        String with(String classPath) throws Exception;
    }

    @Override
    public List<Row> run(Scale scale) throws Exception {
        address = Ports.freeAddress();
        home = Directories.temporary();
        String own = Child.classPath();
        try (Child voter = planned(Kind.VOTER)) {
            voterPid = voter.process().pid();
            fill(voter);
            rows.add(new Row("a new follower on demand", follower(Kind.ON_DEMAND, own), given("etcd", this::etcd)));
            rows.add(new Row(
                    "a new follower",
                    follower(Kind.FOLLOWER, own),
                    given("baseline", jars -> follower(Kind.FOLLOWER, withOwn(jars)))));
            rows.add(new Row("an agent", given("cli", this::agent), given("baseline", jars -> agent(withOwn(jars)))));
            rows.add(new Row(
                    "`confab history prod/app1`",
                    given("cli", this::history),
                    given("baseline", jars -> history(withOwn(jars)))));
            return rows;
        } finally {
            Directories.delete(home);
        }
    }

    private void fill(Child voter) {
        try (Child whole = planned(Kind.FOLLOWER);
                Child onDemand = planned(Kind.ON_DEMAND)) {
            Map<Kind, Child> all =
                    new TreeMap<>(Map.of(Kind.VOTER, voter, Kind.FOLLOWER, whole, Kind.ON_DEMAND, onDemand));
            all.values().forEach(node -> node.ask("heap"));
            voter.ask("fill");
            all.forEach((kind, node) -> rows.add(new Row(
                    kind + " after the history has filled, with -Xmx" + PLANNED_MIB.get(kind) + "m",
                    live(Long.parseLong(node.ask("heap"))),
                    "")));
            onDemand.ask("backup");
        }
    }

    private String follower(Kind kind, String classPath) throws IOException {
        long before = sentBytes();
        long liveBytes;
        String download;
        try (Child node = node(kind, classPath, AMPLE_MIB)) {
            liveBytes = Long.parseLong(node.ask("heap"));
            download = downloadSince(before);
        }
        int mib = (int) ((liveBytes >> 20) / STEP_MIB + 1) * STEP_MIB;
        while (!livesIn(kind, classPath, mib)) {
            mib += STEP_MIB;
        }
        return download + ", " + live(liveBytes) + ", reads an early document with -Xmx" + mib + "m";
    }

    private boolean livesIn(Kind kind, String classPath, int mib) {
        try (Child node = node(kind, classPath, mib)) {
            Long.parseLong(node.ask("heap"));
            return Long.parseLong(node.ask("past")) == 1;
        } catch (NumberFormatException | IllegalStateException | UncheckedIOException e) {
            if (mib >= AMPLE_MIB) {
                throw e;
            }
            return false; // the JVM has ended, with or without a word on its heap
        }
    }

    private String agent(String classPath) throws IOException, InterruptedException {
        long before = sentBytes();
        Path file = Files.createTempDirectory(home, "agent").resolve("app.properties");
        try (Child agent = Child.start(
                jvm(AMPLE_MIB), classPath, CLI, "agent", "prod/app1", "--to", file.toString(), "--seeds", address)) {
            awaitDownload(file);
            long residentKib = field(agent.process().pid(), "status", "VmHWM");
            return downloadSince(before) + ", " + live(agent) + ", " + (residentKib >> 10) + " MiB resident";
        }
    }

    /** Until the file is written, and the voter sends no more than probes. */
    private void awaitDownload(Path file) throws IOException, InterruptedException {
        for (int i = 0; i < WAIT_MAX.dividedBy(QUIET); i++) {
            boolean isWritten = Files.exists(file);
            long before = sentBytes();
            Thread.sleep(QUIET.toMillis());
            if (isWritten && sentBytes() - before < 100_000) {
                return;
            }
        }
        throw new IllegalStateException("the agent did not come to rest within " + WAIT_MAX);
    }

    private String history(String classPath) throws IOException {
        long before = sentBytes();
        try (Child command = Child.start(
                jvm(AMPLE_MIB), classPath, CLI, "history", "prod/app1", "--seeds", address, "--timeout", "2m")) {
            command.line();
            return downloadSince(before);
        }
    }

    private String etcd(String classPath) throws IOException {
        String server = Ports.freeAddress();
        String directory = home.resolve("etcd").toString();
        try (Child voter = Child.start(jvm(AMPLE_MIB), classPath, ETCD, server, server, directory)) {
            voter.line();
            try (Child client = Child.start(jvm(AMPLE_MIB), classPath, ETCD, Ports.freeAddress(), server, directory)) {
                return "etcd's client with " + client.line() + " values: " + live(client);
            }
        }
    }

    private static String given(String property, Measurement measurement) throws Exception {
        String classPath = System.getProperty(property);
        return classPath == null ? "needs -D" + property : measurement.with(classPath);
    }

    private static String withOwn(String jars) {
        return jars + File.pathSeparator + Child.classPath();
    }

    private Child planned(Kind kind) {
        return node(kind, Child.classPath(), Objects.requireNonNull(PLANNED_MIB.get(kind)));
    }

    private Child node(Kind kind, String classPath, int mib) {
        return Child.start(jvm(mib), classPath, ReaderNode.class.getName(), kind.name(), address, home.toString());
    }

    private static List<String> jvm(int mib) {
        return List.of(
                "-Xmx" + mib + "m",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:+UseSerialGC",
                "-XX:MarkSweepDeadRatio=0",
                "-XX:TieredStopAtLevel=1");
    }

    private String downloadSince(long before) throws IOException {
        return String.format(Locale.ROOT, "%.1f MB downloaded", (sentBytes() - before) / 1e6);
    }

    /** All that the voter has written; it has no other peer, and no commit to store. */
    private long sentBytes() throws IOException {
        return field(voterPid, "io", "wchar");
    }

    static long field(long pid, String file, String name) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + pid, file)).stream()
                .filter(line -> line.startsWith(name))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }

    private static String live(Child child) throws IOException {
        return live(child.liveBytes());
    }

    private static String live(long bytes) {
        return String.format(Locale.ROOT, "%.1f MiB live", bytes / (double) (1 << 20));
    }
}
