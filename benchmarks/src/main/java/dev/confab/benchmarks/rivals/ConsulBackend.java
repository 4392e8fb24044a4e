package dev.confab.benchmarks.rivals;

import dev.confab.benchmarks.Ports;
import dev.confab.benchmarks.comparison.Installed;
import dev.confab.benchmarks.comparison.MemberProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Three servers of Consul, without a local agent. Writes go to the first, and the application asks the second. */
final class ConsulBackend implements Backend {

    /** An address for each, so that the ports which only some versions open do not collide. */
    private static final List<String> HOSTS = List.of("127.0.0.1", "127.0.0.2", "127.0.0.3");

    private final int httpPort = Ports.of(Ports.freeAddress());
    private final Http writer = new Http(HOSTS.get(0) + ":" + httpPort, Map.of());
    private final Directory directory;

    ConsulBackend(Directory directory) {
        this.directory = directory;
    }

    /** Empty if there is no {@code consul} on the PATH. */
    static Optional<String> version() {
        return Installed.version("consul", "version");
    }

    @Override
    public String describe() {
        return "three servers of " + version().orElseThrow();
    }

    @Override
    public void start() throws IOException, InterruptedException {
        int gossipPort = Ports.of(Ports.freeAddress());
        List<MemberProcess> servers = new ArrayList<>();
        for (int i = 0; i < HOSTS.size(); i++) {
            servers.add(directory.start(
                    "consul", "agent", "-config-file", directory.write(i + ".json", configuration(i, gossipPort))));
        }
        Retry.untilServed(servers.get(0), prepare(Values.FIRST, Values.SIZE_KEY));
    }

    private String configuration(int index, int gossipPort) {
        return String.format(Locale.ROOT, """
                {"server": true, "bootstrap_expect": 3, "node_name": "server-%1$d", "data_dir": "data%1$d", "log_level": "err",
                 "bind_addr": "%2$s", "client_addr": "%2$s", "retry_join": ["127.0.0.1:%4$d"], "retry_interval": "1s",
                 "disable_update_check": true, "connect": {"enabled": false}, "performance": {"raft_multiplier": 1},
                 "ports": {"http": %3$d, "serf_lan": %4$d, "server": %5$d, "dns": -1, "serf_wan": -1, "grpc": -1}}""", index, HOSTS.get(index), httpPort, gossipPort, gossipPort + 1);
    }

    /** One document: with an entry for each key, the client would decode them all twice for each change. */
    @Override
    public Request prepare(Values values, String key) {
        return writer.request("PUT", "/v1/kv/config/orders/data", values.properties());
    }

    /** Imports one folder only: the watch blocks on each in turn. By default, it also rests for a second after each change. */
    @Override
    public String properties(Product product) {
        return String.join(
                "\n",
                "spring.config.import=optional:consul:" + HOSTS.get(1) + ":" + httpPort + "/config/orders",
                "spring.cloud.consul.config.format=properties",
                "spring.cloud.consul.config.watch.delay=10",
                "spring.cloud.consul.config.fail-fast=false",
                "management.health.consul.enabled=false",
                SPRING_CLOUD_EXTRAS_OFF);
    }
}
