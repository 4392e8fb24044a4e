package dev.confab.benchmarks;

import dev.confab.Confab;
import dev.confab.ConfigList;
import dev.confab.ConfigMap;
import dev.confab.model.ImportMode;
import dev.confab.model.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.DoubleSupplier;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * What plain puts cost, and writes that read first, on a voter that does not lead, among three in this JVM without fsync. It uses only the
 * API, so it also runs with the jars of an earlier release. Used once.
 */
final class WriteCosts implements Harness {

    private static final int BURST = 500;
    private static final int THREADS = 8;
    private static final int EDITS = 1_000;

    private int value;

    @Override
    public List<Row> run(Scale scale) {
        try (LocalCluster cluster = LocalCluster.start()) {
            Confab node = cluster.follower();
            ConfigMap map = node.map(LocalCluster.NAMESPACE).within(LocalCluster.PATIENCE);
            Duration span = scale.span().dividedBy(3);
            Map<String, DoubleSupplier> figures = new LinkedHashMap<>();
            figures.put("a put, p50 in ms", () -> medianMillis(span, () -> map.put("key", next())));
            figures.put(
                    "puts in bursts of 500, thousands a second", () -> BURST / medianMillis(span, () -> burst(map)));
            figures.put("a merging import, p50 in ms", () -> medianMillis(span, () -> merge(map)));
            figures.put("a rollback, p50 in ms", () -> rollbackMillis(span, node));
            figures.put(
                    "1,000 list edits from 8 threads in one namespace, s", () -> editSeconds(node, i -> "bench/lists"));
            figures.put("the same in 8 namespaces, s", () -> editSeconds(node, i -> "bench/lists" + i));
            List<Row> rows = new ArrayList<>();
            figures.forEach((what, figure) -> {
                double[] runs = IntStream.rangeClosed(0, scale.runs())
                        .mapToDouble(run -> figure.getAsDouble())
                        .toArray();
                rows.add(new Row(what, Spread.of(Arrays.stream(runs).skip(1)).text("%.3f"), ""));
            });
            return rows;
        }
    }

    private String next() {
        return Integer.toString(++value);
    }

    private CompletableFuture<?> burst(ConfigMap map) {
        return CompletableFuture.allOf(IntStream.range(0, BURST)
                .mapToObj(i -> map.put("key" + i, next()))
                .toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<?> merge(ConfigMap map) {
        return map.importValues(Map.of("merged", next()), ImportMode.MERGE);
    }

    private double rollbackMillis(Duration span, Confab node) {
        ConfigMap map = node.map("bench/rolled" + next()).within(LocalCluster.PATIENCE);
        long[] targets = {
            map.put("key", "a").join().revision(), map.put("key", "b").join().revision()
        };
        return medianMillis(span, () -> map.rollback().to(targets[++value % 2]).commit());
    }

    private static double medianMillis(Duration span, Supplier<CompletableFuture<?>> write) {
        Latencies latencies = new Latencies();
        long endNanos = System.nanoTime() + span.toNanos();
        for (long begin = System.nanoTime(); begin - endNanos < 0; begin = System.nanoTime()) {
            write.get().join();
            latencies.record(System.nanoTime() - begin);
        }
        latencies.endRun(true);
        return latencies.millis(50).median();
    }

    /** Each thread removes the last item of a list of its own, until that is empty. */
    private static double editSeconds(Confab node, IntFunction<String> namespace) {
        List<String> items =
                IntStream.range(0, EDITS / THREADS).mapToObj(i -> "item" + i).toList();
        List<ConfigList> lists = IntStream.range(0, THREADS)
                .mapToObj(i -> node.map(namespace.apply(i))
                        .within(LocalCluster.PATIENCE)
                        .list("list" + i))
                .toList();
        lists.forEach(list -> list.put(items).join());
        long begin = System.nanoTime();
        CompletableFuture.allOf(lists.stream()
                        .map(list -> CompletableFuture.runAsync(
                                () -> empty(list, items.size()), task -> new Thread(task).start()))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
        return (System.nanoTime() - begin) / 1e9;
    }

    /** Before 0.10.0, an edit could lose against the other threads a hundred times, and end in a conflict. */
    private static void empty(ConfigList list, int size) {
        for (int left = size; left > 0; ) {
            left -= list.removeItem(left - 1).join() instanceof Outcome.Committed ? 1 : 0;
        }
    }
}
