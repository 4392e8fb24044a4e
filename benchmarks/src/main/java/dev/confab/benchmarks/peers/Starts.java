package dev.confab.benchmarks.peers;

import dev.confab.benchmarks.Ports;
import dev.confab.benchmarks.SelfSigned;
import dev.confab.benchmarks.comparison.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** A follower joins three voters that have 1,000 keys, each from a commit of its own. Then it leaves, and starts again with its disk. */
final class Starts {

    /** A voter's first handshakes run in cold code, and would take one of the follower's two cores. */
    private static final int WARM_UP_JOINS = 3;

    private Starts() {}

    static void measure(Bench bench, Map<Contender, Cluster> clusters) throws InterruptedException {
        bench.startMissing(Group.START, clusters);
        bench.eachRun(Group.START, clusters, cluster -> measure(bench, cluster, Row.JOIN, Row.RESTART));
        bench.eachRun(Group.START, clusters, cluster -> measureWithSharedClasses(bench, cluster));
    }

    static void measureWithTls(Bench bench) throws InterruptedException {
        Map<Contender, Cluster> clusters = startWithTls(bench, Group.START);
        bench.eachRun(Group.START, clusters, cluster -> measure(bench, cluster, Row.JOIN_TLS, Row.RESTART_TLS));
        clusters.values().forEach(Cluster::close);
    }

    static void measureSpring(Bench bench) throws InterruptedException {
        Map<Contender, Cluster> clusters = startWithTls(bench, Group.SPRING);
        bench.eachRun(Group.SPRING, clusters, cluster -> {
            SpringExample example = new SpringExample(bench.workspace());
            double seconds = example.join(cluster, certificates(bench.workspace()));
            bench.table().add(Row.SPRING, cluster.contender(), seconds);
            bench.table().add(Row.SPRING_ADDED, cluster.contender(), seconds - example.startAlone());
            for (Row row : List.of(Row.SPRING_ALONE, Row.SPRING_TRAINED, Row.SPRING_JOINED)) {
                bench.table()
                        .add(
                                row,
                                cluster.contender(),
                                example.startWithArchive(row, cluster, certificates(bench.workspace())));
            }
        });
        clusters.values().forEach(Cluster::close);
    }

    private static Map<Contender, Cluster> startWithTls(Bench bench, Group group) throws InterruptedException {
        Map<Contender, Cluster> clusters = new EnumMap<>(Contender.class);
        for (Contender each : bench.contenders().stream()
                .filter(one -> one.isConfab() || (one == Contender.ETCD && group == Group.START))
                .toList()) {
            bench.attempt(group, each, contender -> {
                List<String> certificates =
                        List.of(certificates(bench.workspace()).toString());
                clusters.put(contender, new Cluster(bench, contender, Cluster.VOTERS, certificates));
            });
        }
        bench.once(group, clusters, cluster -> {
            cluster.startFilled();
            for (int i = 0; i < (bench.size().runs() > 1 ? WARM_UP_JOINS : 0); i++) {
                cluster.join(Ports.freeAddress());
                cluster.follower().leave();
            }
        });
        return clusters;
    }

    private static void measure(Bench bench, Cluster cluster, Row join, Row restart)
            throws IOException, InterruptedException {
        String address = Ports.freeAddress();
        for (Row row : List.of(join, restart)) {
            bench.table().add(row, cluster.contender(), cluster.join(address));
            cluster.follower().leave();
        }
    }

    /** An earlier join writes the archive as its JVM exits. {@code -Xshare:on} fails if that cannot be used. */
    private static void measureWithSharedClasses(Bench bench, Cluster cluster)
            throws IOException, InterruptedException {
        Path archive = bench.workspace().directory(cluster.contender() + ".jsa");
        if (!Files.exists(archive)) {
            cluster.join(Ports.freeAddress(), "-XX:ArchiveClassesAtExit=" + archive);
            cluster.follower().exit();
        }
        double seconds = cluster.join(Ports.freeAddress(), "-Xshare:on", "-XX:SharedArchiveFile=" + archive);
        bench.table().add(Row.JOIN_SHARED, cluster.contender(), seconds);
        cluster.follower().leave();
    }

    /** One certificate for all members, in PKCS #12 files. */
    private static Path certificates(Workspace workspace)
            throws GeneralSecurityException, IOException, InterruptedException {
        Path directory = workspace.directory("certificates");
        if (!Files.exists(directory)) {
            new SelfSigned(Files.createDirectory(directory))
                    .add("member", "-keyalg EC -groupname secp256r1 -ext san=ip:127.0.0.1");
        }
        return directory;
    }
}
