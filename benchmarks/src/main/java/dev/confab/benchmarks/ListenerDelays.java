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
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.ToDoubleFunction;

/** The time from a put to a listener, on a node in memory and on a client, each with a hundred flags that do not change. */
final class ListenerDelays implements Figures {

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

    private final Path home = Directories.temporary();
    private final List<Confab> started = new ArrayList<>();
    private final List<Flag<Boolean>> flags = new ArrayList<>(); // a node refers to them only weakly
    private final BlockingQueue<Long> calls = new LinkedBlockingQueue<>();
    private final Map<String, ToDoubleFunction<Duration>> figures = new LinkedHashMap<>();
    private int value;

    ListenerDelays() throws IOException {
        Confab inMemory = Confab.startInMemory();
        started.add(inMemory);
        addFigures("in memory", inMemory, inMemory);
        Path token = Files.writeString(home.resolve("token"), UUID.randomUUID().toString());
        String address = Ports.freeAddress();
        Confab node =
                start(ConfabOptions.builder().httpApi(HttpApi.on(address).layersToken("bench", token, NAMESPACE)));
        ClientOptions reader = ClientOptions.of("http://" + address, NAMESPACE).tokenFile(token);
        addFigures("on a client", node, start(ConfabOptions.builder().client(reader)));
    }

    private Confab start(ConfabOptions.Builder options) {
        Confab confab = Confab.start(options.build());
        started.add(0, confab);
        return confab.awaitReady(LocalCluster.PATIENCE);
    }

    private void addFigures(String place, Confab writer, Confab reader) {
        ConfigMap written = writer.map(NAMESPACE);
        ConfigMap read = reader.map(NAMESPACE);
        for (int i = 0; i < FLAGS; i++) {
            written.put("flags.f" + i, "true").join();
            flags.add(read.flag("f" + i, Boolean.class, false));
        }
        for (Kind kind : KINDS) {
            var unused = kind.subscribe().apply(read, () -> calls.add(System.nanoTime()));
            figures.put(
                    "a put until " + kind.name() + " is called, " + place + ", ms",
                    span -> medianMillis(kind, written, span));
        }
    }

    @Override
    public Map<String, ToDoubleFunction<Duration>> get() {
        return figures;
    }

    private double medianMillis(Kind kind, ConfigMap written, Duration span) {
        Latencies latencies = new Latencies();
        long endNanos = System.nanoTime() + span.toNanos();
        for (long begin = System.nanoTime(); begin - endNanos < 0; begin = System.nanoTime()) {
            CompletableFuture<?> put = written.put(kind.key(), Integer.toString(++value));
            latencies.record(awaitCall(kind) - begin);
            put.join();
        }
        latencies.endRun(true);
        return latencies.millis(50).median();
    }

    /** Returns the time of the call. */
    private long awaitCall(Kind kind) {
        try {
            Long called = calls.poll(LocalCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS);
            if (called == null) {
                throw new IllegalStateException(kind.name() + " was not called within " + LocalCluster.PATIENCE);
            }
            return called;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        flags.forEach(Flag::close);
        started.forEach(Confab::close);
        Directories.delete(home);
    }
}
