package dev.confab.benchmarks;

import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.ConfigMap;
import dev.confab.http.HttpApi;
import dev.confab.settings.Default;
import dev.confab.settings.Flag;
import dev.confab.watch.Subscription;
import dev.confab.watch.Watch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/**
 * The time from a put to a listener, on a node in memory and on a client, each with a hundred flags that do not change. It uses only the
 * API, so it also runs with the jars of an earlier release.
 */
final class ListenerDelays implements Harness {

    private static final String NAMESPACE = "bench/listeners";
    private static final int FLAGS = 100;

    /** @param subscribe calls the action at each change of the key */
    private record Kind(String name, String key, BiFunction<ConfigMap, Runnable, Subscription> subscribe) {}

    record Pool(@Default("0") int size) {}

    private static final List<Kind> KINDS = List.of(
            new Kind(
                    "a listener of a key",
                    "text",
                    (map, action) -> map.listen(Watch.key("text"), event -> action.run())),
            new Kind(
                    "`onChange` of an `Integer`",
                    "limit",
                    (map, action) -> map.setting("limit", Integer.class, 0).onChange((before, now) -> action.run())),
            new Kind(
                    "`onChange` of a record",
                    "pool.size",
                    (map, action) -> map.bind("pool", Pool.class).onChange((before, now) -> action.run())));

    private int value;

    @Override
    public List<Row> run(Scale scale) throws IOException, InterruptedException {
        List<Row> rows = new ArrayList<>();
        try (Confab node = Confab.startInMemory()) {
            rows.addAll(measure("in memory", node, node, scale));
        }
        Path home = Directories.temporary();
        Path token = Files.writeString(home.resolve("token"), UUID.randomUUID().toString());
        String address = Ports.freeAddress();
        HttpApi api = HttpApi.on(address).layersToken("bench", token, NAMESPACE);
        ClientOptions reader = ClientOptions.of("http://" + address, NAMESPACE).tokenFile(token);
        try (Confab node = start(ConfabOptions.builder().httpApi(api));
                Confab client = start(ConfabOptions.builder().client(reader))) {
            rows.addAll(measure("on a client", node, client, scale));
        } finally {
            Directories.delete(home);
        }
        return rows;
    }

    private static Confab start(ConfabOptions.Builder options) {
        return Confab.start(options.build()).awaitReady(LocalCluster.PATIENCE);
    }

    private List<Row> measure(String place, Confab writer, Confab reader, Scale scale) throws InterruptedException {
        ConfigMap written = writer.map(NAMESPACE);
        ConfigMap read = reader.map(NAMESPACE);
        IntStream.range(0, FLAGS)
                .forEach(i -> written.put("flags.f" + i, "true").join());
        List<Flag<Boolean>> flags = IntStream.range(0, FLAGS)
                .mapToObj(i -> read.flag("f" + i, Boolean.class, false))
                .toList();
        List<Row> rows = new ArrayList<>();
        for (Kind kind : KINDS) {
            String millis = measure(kind, written, read, scale).millis(50).text("%.3f");
            rows.add(new Row("a put until " + kind.name() + " is called, " + place, "p50 " + millis + " ms", ""));
        }
        flags.forEach(Flag::close);
        return rows;
    }

    private Latencies measure(Kind kind, ConfigMap written, ConfigMap read, Scale scale) throws InterruptedException {
        Latencies latencies = new Latencies();
        BlockingQueue<Long> calls = new LinkedBlockingQueue<>();
        Subscription subscription = kind.subscribe().apply(read, () -> calls.add(System.nanoTime()));
        for (int run = 0; run <= scale.runs(); run++) {
            long endNanos = System.nanoTime() + scale.span().toNanos();
            for (long begin = System.nanoTime(); begin - endNanos < 0; begin = System.nanoTime()) {
                CompletableFuture<?> put = written.put(kind.key(), Integer.toString(++value));
                Long called = calls.poll(LocalCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS);
                if (called == null) {
                    throw new IllegalStateException(kind.name() + " was not called within " + LocalCluster.PATIENCE);
                }
                latencies.record(called - begin);
                put.join();
            }
            latencies.endRun(run > 0);
        }
        subscription.close();
        return latencies;
    }
}
