package dev.confab.benchmarks.peers;

import dev.confab.benchmarks.Ports;
import dev.confab.benchmarks.comparison.Installed;
import dev.confab.benchmarks.comparison.MemberProcess;
import dev.confab.benchmarks.comparison.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The application of {@code examples/spring}, extracted as in an image. Confined to the main thread. */
final class SpringExample {

    private final Workspace workspace;
    private final List<Path> classPath;

    SpringExample(Workspace workspace) throws IOException {
        Path jar = Installed.inProject("examples/spring/target/checkout.jar");
        if (!Files.exists(jar)) {
            throw new IllegalStateException("the Spring example is not built; run: " + Peers.BUILD_COMMAND);
        }
        this.workspace = workspace;
        this.classPath = SpringFiles.extract(jar, workspace.directory("spring")).withoutConfab();
    }

    /** Starts it without Confab's own jars but with their dependencies, and returns the seconds until it accepts traffic. */
    double startAlone() throws IOException, InterruptedException {
        return start(List.of(), List.of(), List.of());
    }

    /** Starts it as a new follower of that cluster, and returns the seconds until it accepts traffic. */
    double join(Cluster cluster, Path certificates) throws IOException, InterruptedException {
        return start(jarsOf(cluster), List.of(), joining(cluster, certificates));
    }

    /** As the others, with the archive for that row, which the first call makes: an AOT cache from JDK 25 on. */
    double startWithArchive(Row row, Cluster cluster, Path certificates) throws IOException, InterruptedException {
        boolean isCache = Runtime.version().feature() >= 25;
        boolean isAlone = row == Row.SPRING_ALONE;
        List<Path> jars = isAlone ? List.of() : jarsOf(cluster);
        Path archive = workspace.directory(cluster.contender() + "-" + row + ".jsa");
        if (!Files.exists(archive)) {
            List<String> properties = new ArrayList<>();
            if (row == Row.SPRING_JOINED) {
                properties.addAll(joining(cluster, certificates));
                properties.add("--confab.in-memory=false");
            }
            String output = (isCache ? "-XX:AOTCacheOutput=" : "-XX:ArchiveClassesAtExit=") + archive;
            launch(jars, List.of(output, "-Dspring.context.exit=onRefresh"), properties)
                    .awaitExit();
        }
        List<String> options = isCache
                ? List.of("-XX:AOTMode=on", "-XX:AOTCache=" + archive)
                : List.of("-Xshare:on", "-XX:SharedArchiveFile=" + archive);
        return start(jars, options, isAlone ? List.of() : joining(cluster, certificates));
    }

    private List<Path> jarsOf(Cluster cluster) {
        return cluster.classPath().stream().filter(Peers::isConfab).toList();
    }

    private List<String> joining(Cluster cluster, Path certificates) {
        String address = Ports.freeAddress();
        String node = address.replace(':', '-');
        return List.of(
                "--confab.cluster=bench",
                "--confab.namespace=bench/shop/orders",
                "--confab.node=" + node,
                "--confab.listen=" + address,
                "--confab.seeds=" + cluster.seeds(),
                "--confab.data-directory=" + workspace.directory(node),
                "--confab.tls.key-store=" + certificates.resolve("member.p12"),
                "--confab.tls.trust-store=" + certificates.resolve("trusted.p12"),
                "--confab.tls.key-store-password=benchmark",
                "--confab.tls.trust-store-password=benchmark");
    }

    private double start(List<Path> moreJars, List<String> options, List<String> properties)
            throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        MemberProcess process = launch(moreJars, options, properties);
        process.answer();
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        process.signal("TERM");
        process.awaitExit();
        return seconds;
    }

    private MemberProcess launch(List<Path> moreJars, List<String> options, List<String> properties)
            throws IOException {
        List<String> command = new ArrayList<>(options);
        command.add(SpringFiles.MAIN);
        command.addAll(SpringFiles.ARGUMENTS);
        command.addAll(properties);
        return workspace.start(
                Stream.concat(classPath.stream(), moreJars.stream())
                        .sorted(Comparator.comparing(Path::getFileName))
                        .toList(),
                command);
    }
}
