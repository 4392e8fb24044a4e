package dev.confab.benchmarks;

import dev.confab.Confab;
import dev.confab.gossip.PeerChange;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Hundreds of real nodes with a secret, through puts, a shortage of processor time and kills. Each voter has a JVM, the followers share
 * four, and one more follower in this JVM writes. Linux only.
 */
final class LargeFleet implements Harness {

    private static final int VOTERS = 3;
    private static final int QUARTERS = 4;
    private static final int WARM_UP_PUTS = 40;
    private static final int HOGS = 300;

    private final int followers;
    private final boolean hasTls;
    private final List<Child> processes = new ArrayList<>();
    private final List<Row> rows = new ArrayList<>();
    private final AtomicInteger deaths = new AtomicInteger();
    private int puts;

    /** The unit of all waits; shorter in a quick run. */
    private Duration second = Duration.ZERO;

    LargeFleet(int followers, boolean hasTls) {
        this.followers = followers;
        this.hasTls = hasTls;
    }

    @Override
    public List<Row> run(Scale scale) throws Exception {
        second = scale.span().dividedBy(Scale.FULL.span().toSeconds());
        Path home = Directories.temporary();
        String[] arguments = {home.toString(), String.join(",", Ports.freeAddresses(VOTERS)), String.valueOf(hasTls)};
        try (SelfSigned certificates = new SelfSigned(home)) {
            certificates.add("node", "-keyalg EC -groupname secp256r1");
            try {
                IntStream.range(0, VOTERS + QUARTERS)
                        .forEach(i -> processes.add(Child.start(FleetProcess.class, arguments)));
                IntStream.range(0, VOTERS).forEach(i -> processes.get(i).ask("start " + i));
                try (Confab writer = new FleetProcess(arguments).start(VOTERS)) {
                    writer.listenToPeers(event -> deaths.addAndGet(event.change() == PeerChange.FAILED ? 1 : 0));
                    measure(writer);
                }
            } finally {
                processes.forEach(Child::close);
            }
        }
        return rows;
    }

    private void measure(Confab writer) throws InterruptedException {
        long begin = System.currentTimeMillis();
        IntStream.range(0, followers)
                .forEach(i -> processes.get(VOTERS + i % QUARTERS).ask("start " + (VOTERS + 1 + i)));
        add(
                followers + " followers" + (hasTls ? " with TLS" : "") + " join one by one",
                (System.currentTimeMillis() - begin) / 1000 + " s");
        rest(40);
        add("the first put, to the last listener", put(writer) + " ms");
        puts(writer, WARM_UP_PUTS);
        add("a warm put", puts(writer, 15));
        begin = System.currentTimeMillis();
        if (!writer.awaitApplied(writer.head().revision(), 1, FleetProcess.PATIENCE)
                .join()
                .isReached()) {
            throw new IllegalStateException("not all nodes confirmed the last put");
        }
        add("`awaitApplied` for all", System.currentTimeMillis() - begin + " ms");
        rest(50);
        add("at rest", cost(QUARTERS));

        starve(30);
        rest(105);
        add("two minutes after " + HOGS + " threads took the processors for 30 s", cost(QUARTERS));
        add("a put then", puts(writer, 9));

        processes
                .remove(Integer.parseInt(writer.leader().orElseThrow().substring("node-".length())))
                .close();
        add("a put right after `kill -9` of the leader", put(writer) + " ms");
        rest(20);
        processes.remove(processes.size() - 1).close();
        add("a put right after `kill -9` of a quarter", put(writer) + " ms");
        rest(105);
        add("two minutes later", cost(QUARTERS - 1));
        add("a put then", puts(writer, 9));
    }

    private void add(String what, String figure) {
        rows.add(new Row(what, figure, deaths + " deaths reported to the writer so far"));
        System.err.println(rows.get(rows.size() - 1));
    }

    private long put(Confab writer) {
        String value = "value-" + puts++;
        long begin = System.currentTimeMillis();
        writer.map(LocalCluster.NAMESPACE).put("key", value).join();
        return processes.stream()
                        .mapToLong(each -> Long.parseLong(each.ask("heard " + value)))
                        .max()
                        .orElseThrow()
                - begin;
    }

    private String puts(Confab writer, int count) throws InterruptedException {
        List<Long> millis = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            millis.add(put(writer));
            rest(1);
        }
        return Spread.of(millis.stream().mapToDouble(Long::doubleValue)).text("%.0f") + " ms";
    }

    /** Of the followers in the last JVMs, over 15 s. */
    private String cost(int quarters) throws InterruptedException {
        long before = used("nanos", quarters);
        rest(15);
        double nodes = (double) followers * quarters / QUARTERS;
        double percent = 100.0 * (used("nanos", quarters) - before) / (15 * second.toNanos()) / nodes;
        return String.format(
                Locale.ROOT,
                "%.2f %% of a core and %.0f descriptors for each follower",
                percent,
                used("descriptors", quarters) / nodes);
    }

    private long used(String what, int quarters) {
        return processes.stream()
                .skip(processes.size() - (long) quarters)
                .mapToLong(each -> Long.parseLong(each.ask("used " + what)))
                .sum();
    }

    private void starve(int seconds) throws InterruptedException {
        CompletableFuture<Long> endNanos =
                new CompletableFuture<>(); // else the first would keep the others from starting
        Runnable hog = () -> {
            for (long end = endNanos.join(); System.nanoTime() - end < 0; ) {
                Thread.onSpinWait();
            }
        };
        IntStream.range(0, HOGS).forEach(i -> new Thread(hog).start());
        endNanos.complete(System.nanoTime() + seconds * second.toNanos());
        rest(seconds);
    }

    private void rest(int seconds) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(seconds * second.toMillis());
    }
}
