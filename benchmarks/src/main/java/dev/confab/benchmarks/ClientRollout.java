package dev.confab.benchmarks;

import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.settings.Setting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.ToDoubleFunction;

/**
 * What a rollout among clients costs the leader and the node that serves them. Each of these two is a {@link RolloutNode}, and the
 * clients share this JVM. Used once.
 */
final class ClientRollout implements Harness {

    private static final Duration PAUSE = Duration.ofMillis(20);
    private static final int RESTING_SPANS = 4;

    private final int count;
    private final List<Confab> clients = new ArrayList<>();
    private final List<Setting<Integer>> settings = new ArrayList<>();

    /** Seconds on the clock, and of each node's processor time. */
    private record Times(double clock, double leader, double server) {

        static Times of(Child leader, Child server) {
            return new Times(System.nanoTime() / 1e9, seconds(leader), seconds(server));
        }

        private static double seconds(Child node) {
            return node.process().info().totalCpuDuration().orElseThrow().toMillis() / 1e3;
        }

        Times since(Times start) {
            return new Times(clock - start.clock, leader - start.leader, server - start.server);
        }
    }

    ClientRollout(int count) {
        this.count = count;
    }

    @Override
    public List<Row> run(Scale scale) throws Exception {
        Path home = Directories.temporary();
        Path token = Files.writeString(home.resolve("token"), UUID.randomUUID().toString());
        String seed = Ports.freeAddress();
        String api = Ports.freeAddress();
        try (Child leader = Child.start(RolloutNode.class, home.toString(), seed);
                Child server = Child.start(RolloutNode.class, home.toString(), seed, api)) {
            leader.line();
            server.line();
            try {
                startClients(ClientOptions.of("http://" + api, RolloutNode.NAMESPACE)
                        .tokenFile(token)
                        .rollouts());
                return measure(leader, server, scale);
            } finally {
                clients.forEach(Confab::close);
            }
        } finally {
            Directories.delete(home);
        }
    }

    private void startClients(ClientOptions options) {
        for (int i = 0; i < count; i++) {
            Confab client = Confab.start(ConfabOptions.builder()
                    .node("orders-" + i)
                    .label("application", RolloutNode.APPLICATION)
                    .client(options)
                    .build());
            clients.add(client);
            settings.add(client.map(RolloutNode.NAMESPACE).setting(RolloutNode.KEY, Integer.class, -1));
            client.awaitReady(LocalCluster.PATIENCE);
        }
    }

    private List<Row> measure(Child leader, Child server, Scale scale) throws InterruptedException {
        rollOut(leader, 0, scale.span());
        List<Times> runs = new ArrayList<>();
        for (int run = 1; run <= scale.runs(); run++) {
            Times start = Times.of(leader, server);
            rollOut(leader, run, scale.span());
            runs.add(Times.of(leader, server).since(start));
        }
        Thread.sleep(scale.span().toMillis()); // for the reports of the promotion
        Times start = Times.of(leader, server);
        Thread.sleep(scale.span().toMillis() * RESTING_SPANS);
        Times rest = Times.of(leader, server).since(start);
        return List.of(
                new Row(
                        "a rollout until all " + count + " clients have its value, s",
                        figure(runs, Times::clock),
                        "three steps, each observed for " + scale.span().toMillis() + " ms"),
                row("the leader", runs, rest, Times::leader),
                row("the serving node", runs, rest, Times::server));
    }

    private void rollOut(Child leader, int value, Duration observation) throws InterruptedException {
        String end = leader.ask(value + " " + observation);
        if (!end.startsWith("PROMOTED")) {
            throw new IllegalStateException("expected a promotion, found " + end);
        }
        long deadlineNanos = System.nanoTime() + LocalCluster.PATIENCE.toNanos();
        while (settings.stream().anyMatch(setting -> setting.get() != value)) {
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new IllegalStateException("a client did not get the promoted value");
            }
            Thread.sleep(PAUSE.toMillis());
        }
    }

    private static Row row(String node, List<Times> runs, Times rest, ToDoubleFunction<Times> seconds) {
        double share = seconds.applyAsDouble(rest) / rest.clock();
        return new Row(
                "processor time of " + node + ", s",
                figure(runs, seconds),
                "as long at rest: " + figure(runs, run -> run.clock() * share));
    }

    private static String figure(List<Times> runs, ToDoubleFunction<Times> figure) {
        return Spread.of(runs.stream().mapToDouble(figure)).text("%.2f");
    }
}
