package dev.confab.faulttest.shortage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.faulttest.environment.Shell;
import dev.confab.faulttest.history.NodeRun;
import dev.confab.faulttest.process.NodeProcess;
import dev.confab.fixtures.Programs;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/** A {@link CheckedCluster} with each node in a small JVM with G1 that can run out of a {@link Resource}. Confined to the test's thread. */
final class ShortageProcesses implements AutoCloseable {

    static final Duration HEALING_MAX = Duration.ofSeconds(20);

    private static final Duration ANSWER_MAX = Duration.ofMinutes(2);
    private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

    /** The limit of threads does not bind root, so root runs the nodes as nobody. */
    private static final String NOBODY = "65534";

    private final Path home;
    private final CheckedCluster cluster;
    private final String classPath;
    private final List<String> asUser;
    private final Map<String, NodeProcess> processes = new HashMap<>();
    private int starts;

    ShortageProcesses(Path home) throws IOException {
        Programs.assumeRuns("prlimit", "--version");
        this.home = home;
        this.cluster = new CheckedCluster(home);
        this.classPath = copyClassPath(Files.createDirectory(home.resolve("lib")));
        this.asUser = IS_ROOT ? asNobody(home) : List.of();
    }

    /** Starts those nodes, after killing them if they run, and waits until the cluster passes its checks. */
    void start(List<String> nodes) {
        nodes.forEach(this::kill);
        nodes.forEach(this::launch);
        cluster.prepare(nodes);
    }

    CheckedCluster cluster() {
        return cluster;
    }

    boolean canLimitThreads() {
        return !IS_ROOT || !asUser.isEmpty();
    }

    /** Lets those nodes run out of it at once, while all nodes write. Returns when the shortage has ended. */
    void exhaust(Resource resource, List<String> nodes, Duration hold) {
        List<String> limited = resource == Resource.THREADS ? nodes : List.of();
        limited.forEach(node -> limitThreads(node, "1"));
        cluster.beginRound();
        nodes.forEach(node -> processes.get(node).tell("exhaust " + resource + " " + hold.toMillis()));
        nodes.forEach(node -> assertThat(processes.get(node).next(ANSWER_MAX))
                .as("%s of %s; the logs are in %s", resource, node, home)
                .isEqualTo(Application.OK));
        cluster.tellAll("pause");
        limited.forEach(node -> limitThreads(node, ownThreadLimit()));
    }

    @Override
    public void close() {
        CheckedCluster.NODES.forEach(this::kill);
    }

    private void launch(String node) {
        List<String> command = new ArrayList<>(asUser);
        command.addAll(List.of(
                "prlimit",
                "--nofile=512",
                java(),
                "-Xmx64m",
                "-XX:+UseG1GC",
                "-XX:MaxDirectMemorySize=32m",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-Xlog:disable", // the JVM's warnings would go between the answers
                "-Dorg.slf4j.simpleLogger.showDateTime=true",
                "-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS",
                "-cp",
                classPath,
                ShortageProgram.class.getName()));
        command.addAll(cluster.arguments(node));
        NodeProcess process = NodeProcess.start(
                new NodeRun(node, ++starts), command, Map.of(), home.resolve(node + ".log"), (run, line) -> {});
        processes.put(node, process);
        cluster.add(node, question -> process.ask(question, ANSWER_MAX));
    }

    private void kill(String node) {
        NodeProcess process = processes.remove(node);
        if (process != null) {
            process.kill();
            process.awaitDeath();
        }
    }

    private void limitThreads(String node, String softLimit) {
        Shell.require(command(asUser, "prlimit", "--pid=" + processes.get(node).pid(), "--nproc=" + softLimit + ":"));
    }

    private static String ownThreadLimit() {
        return Programs.output("prlimit", "--nproc", "--output=SOFT", "--noheadings")
                .strip();
    }

    /** Returns the prefix that runs a command as nobody; empty if that user cannot run Java or reach the home. */
    private static List<String> asNobody(Path home) {
        List<String> prefix = List.of("setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups");
        try {
            Shell.require("chown", "-R", NOBODY, home.toString());
            Shell.require(command(prefix, "test", "-x", java(), "-a", "-w", home.toString()));
            return prefix;
        } catch (IllegalStateException | UncheckedIOException e) {
            return List.of();
        }
    }

    private static String[] command(List<String> prefix, String... words) {
        return Stream.concat(prefix.stream(), Stream.of(words)).toArray(String[]::new);
    }

    private static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /** Another user may not read the originals. Directories become jars, since loading a class from a directory takes a descriptor. */
    private static String copyClassPath(Path lib) throws IOException {
        ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
        List<String> jars = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            Path jar = lib.resolve(jars.size() + ".jar");
            if (Files.isRegularFile(Path.of(entry))) {
                Files.copy(Path.of(entry), jar);
            } else if (!entry.isEmpty() && Files.isDirectory(Path.of(entry))) {
                assertThat(tool.run(System.out, System.err, "c0Mf", jar.toString(), "-C", entry, "."))
                        .isZero();
            }
            jars.add(jar.toString());
        }
        return String.join(File.pathSeparator, jars);
    }
}
