package dev.confab.benchmarks.rivals;

import dev.confab.benchmarks.Ports;
import dev.confab.benchmarks.comparison.MemberProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Three servers of ZooKeeper. A process with its client writes to the first, and the application asks the second. */
final class ZooKeeperBackend implements Backend {

    private static final String LOG_OPTION = "-Dlogback.configurationFile=logback.xml";

    private final Libraries libraries = Libraries.of("servers");
    private final List<String> addresses = Ports.freeAddresses(3);
    private final Directory directory;
    private @Nullable MemberProcess writer;

    ZooKeeperBackend(Directory directory) {
        this.directory = directory;
    }

    @Override
    public String describe() {
        return "three servers of " + libraries.versions("zookeeper");
    }

    @Override
    public void start() throws IOException, InterruptedException {
        directory.write("logback.xml", "<configuration><root level=\"OFF\"/></configuration>");
        String members =
                IntStream.range(0, addresses.size()).mapToObj(this::member).collect(Collectors.joining("\n"));
        List<MemberProcess> servers = new ArrayList<>();
        for (int i = 0; i < addresses.size(); i++) {
            directory.write("data" + i + "/myid", Integer.toString(i + 1));
            String file = directory.write(
                    i + ".cfg",
                    members,
                    "dataDir=./data" + i,
                    "tickTime=2000",
                    "initLimit=10",
                    "syncLimit=5",
                    "admin.enableServer=false");
            servers.add(
                    directory.java(libraries, LOG_OPTION, "org.apache.zookeeper.server.quorum.QuorumPeerMain", file));
        }
        writer = directory.java(
                libraries.withPrograms(), LOG_OPTION, "dev.confab.benchmarks.spring.ZooKeeperWriter", addresses.get(0));
        Retry.untilServed(servers.get(0), write("/config", ""));
        write("/config/orders", "").send();
    }

    /** Its ports for replication, for elections and for clients. */
    private String member(int index) {
        String address = Ports.freeAddress();
        return "server." + (index + 1) + "=" + address + ":" + (Ports.of(address) + 1) + ";" + addresses.get(index);
    }

    @Override
    public Request prepare(Values values, String key) {
        return write("/config/orders/" + key, values.get(key));
    }

    private Request write(String path, String value) {
        return () -> Objects.requireNonNull(writer).ask(path + " " + value);
    }

    /** Imports one folder only, which spares it the reads and watches of three empty ones. */
    @Override
    public String properties(Product product) {
        return String.join(
                "\n",
                "spring.config.import=optional:zookeeper:" + addresses.get(1) + "/config/orders",
                "spring.cloud.zookeeper.config.fail-fast=false",
                "management.health.zookeeper.enabled=false",
                SPRING_CLOUD_EXTRAS_OFF);
    }
}
