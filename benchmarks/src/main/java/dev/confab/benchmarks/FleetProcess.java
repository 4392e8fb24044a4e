package dev.confab.benchmarks;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.gossip.transport.ClusterSecret;
import dev.confab.watch.Watch;
import dev.confab.watch.WatchEvent;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** A JVM with some nodes of a {@link LargeFleet}. It answers each line of its input with a line, and ends with that input. */
final class FleetProcess {

    static final Duration PATIENCE = Duration.ofMinutes(3);

    /** The value that a node's listener got last, and when. */
    private record Heard(String value, long epochMillis) {}

    private final Path home;
    private final List<String> seeds;
    private final boolean hasTls;
    private final CollectorPauses pauses = new CollectorPauses();
    private final List<Confab> nodes = new ArrayList<>();
    private final Map<String, Heard> heardByNode = new ConcurrentHashMap<>();

    FleetProcess(String... arguments) {
        this.home = Path.of(arguments[0]);
        this.seeds = List.of(arguments[1].split(",", -1));
        this.hasTls = Boolean.parseBoolean(arguments[2]);
    }

    public static void main(String[] arguments) throws InterruptedException {
        FleetProcess process = new FleetProcess(arguments);
        Scanner in = new Scanner(System.in, StandardCharsets.UTF_8);
        while (in.hasNext()) {
            System.out.println(process.answer(in.next(), in.next()));
        }
        Runtime.getRuntime().halt(0);
    }

    private long answer(String question, String argument) throws InterruptedException {
        UnixOperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(UnixOperatingSystemMXBean.class);
        return switch (question) {
            case "start" -> start(Integer.parseInt(argument)).peers().size();
            case "await" -> {
                nodes.forEach(node -> node.awaitReady(PATIENCE));
                yield nodes.size();
            }
            case "prestart" -> {
                nodes.forEach(FleetProcess::startListenerThread);
                yield nodes.size();
            }
            case "term" ->
                nodes.stream().limit(1).mapToLong(node -> node.status().term()).sum();
            case "pause" -> pauses.takeLongestMillis();
            case "heard" -> awaitHeard(argument);
            case "used" -> argument.equals("nanos") ? system.getProcessCpuTime() : system.getOpenFileDescriptorCount();
            default ->
                throw new IllegalArgumentException(
                        "expected start, await, prestart, term, pause, heard or used, found " + question);
        };
    }

    /** The first numbers are the seeds, which vote. */
    Confab start(int number) {
        String name = "node-" + number;
        boolean isVoter = number < seeds.size();
        ConfabOptions.Builder options = isVoter
                ? LocalCluster.voter(number, seeds, home.resolve(name))
                : ConfabOptions.builder()
                        .cluster("bench")
                        .node(name)
                        .seeds(seeds)
                        .listen(Ports.freeAddress());
        options.writeDeadline(PATIENCE);
        options.secret(ClusterSecret.of(("the secret of the fleet in " + home).getBytes(StandardCharsets.UTF_8)));
        Confab node = Confab.start((hasTls ? options.tls(SelfSigned.tls(home, "node")) : options).build());
        heardByNode.put(name, new Heard("", 0));
        node.map(LocalCluster.NAMESPACE)
                .setting("key", String.class, "")
                .onChange((before, now) -> heardByNode.put(name, new Heard(now, System.currentTimeMillis())));
        nodes.add(node);
        return node;
    }

    /** Has the node call a listener, without any message. Its thread then stays for 30 s. */
    private static void startListenerThread(Confab node) {
        var called = new CompletableFuture<WatchEvent>();
        var subscription = node.map("unused").listen(Watch.namespace().withPresent(), called::complete);
        called.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
        subscription.close();
    }

    /** Returns when the last listener got that value. */
    private long awaitHeard(String value) throws InterruptedException {
        long endNanos = System.nanoTime() + PATIENCE.toNanos();
        while (!heardByNode.values().stream().allMatch(heard -> heard.value().equals(value))) {
            if (System.nanoTime() - endNanos > 0) {
                throw new IllegalStateException("not all listeners have " + value + " after " + PATIENCE);
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
        return heardByNode.values().stream().mapToLong(Heard::epochMillis).max().orElse(0);
    }
}
