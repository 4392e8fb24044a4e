package dev.confab.nativetest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.fixtures.FreePorts;
import dev.confab.nativetest.voter.Voter;
import java.util.ArrayList;
import java.util.List;

/** A process of the Spring application. */
record RunningShop(Program program, String url) {

    /** What it is in the cluster. */
    enum Role {
        CLIENT,
        FOLLOWER,
        /** With the name and the data directory of the last voter, which must be closed. */
        VOTER
    }

    /** Waits until it answers. */
    static RunningShop start(List<String> executable, Role role, Cluster cluster) {
        RunningShop shop = launch(executable, optionsOf(role, cluster), cluster);
        shop.awaitAnswer();
        return shop;
    }

    static RunningShop launch(List<String> executable, List<String> options, Cluster cluster) {
        int port = FreePorts.port();
        List<String> command = new ArrayList<>(executable);
        command.add("--server.port=" + port);
        options.forEach(option -> command.add("--confab." + option));
        return new RunningShop(
                cluster.adopt(Program.logging(command, cluster.file("shop.log"))), "http://127.0.0.1:" + port);
    }

    void awaitAnswer() {
        await().atMost(Cluster.PATIENCE)
                .failFast(() -> assertThat(program.isAlive()).as(program::log).isTrue())
                .until(() -> get("/actuator/health/readiness").startsWith("200"));
    }

    String get(String path) {
        return Http.get(url + path);
    }

    String values() {
        return get("/values");
    }

    private static List<String> optionsOf(Role role, Cluster cluster) {
        String name = role == Role.VOTER ? Cluster.name(2) : "shop";
        List<String> options = new ArrayList<>(List.of(
                "node=" + name,
                "data-directory=" + cluster.file(name),
                "unseal[0].prefix=" + Voter.SECRETS,
                "unseal[0].keys=" + cluster.file("seal.key")));
        options.addAll(role == Role.CLIENT ? clientOptions(cluster) : nodeOptions(role, cluster));
        return options;
    }

    private static List<String> clientOptions(Cluster cluster) {
        return List.of(
                "client.url=" + cluster.api(0),
                "client.token-file=" + cluster.file("shop.token"),
                "client.authority=" + cluster.file("authority.pem"),
                "client.rollouts=true");
    }

    private static List<String> nodeOptions(Role role, Cluster cluster) {
        return List.of(
                "listen=" + (role == Role.VOTER ? cluster.addresses().get(2) : FreePorts.address()),
                "seeds=" + String.join(",", cluster.addresses()),
                "backups=" + cluster.file("backups"),
                "tls.certificate=" + cluster.file("node.pem"),
                "tls.key=" + cluster.file("node.key"),
                "tls.authority=" + cluster.file("authority.pem"),
                "tls.voters=" + Voter.CERTIFICATE_NAME);
    }
}
