package dev.confab.benchmarks;

import dev.confab.Confab;
import dev.confab.LayeredMap;
import dev.confab.model.ImportMode;
import dev.confab.settings.Setting;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** The same reads in Confab and in other libraries, whose jars from {@code peers/libraries} must be on the class path. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@State(Scope.Thread)
@SuppressWarnings("NullAway.Init") // JMH sets the parameters, and calls start
public class LibraryBenchmark {

    static final String PEERS = "dev.confab.benchmarks.libraries.Libraries";

    /** What each read returns: the pool's size, and the length of each text. */
    private static final int ANSWER = 16;

    private static final int KEYS = 1_024;

    /** The rows. */
    public enum Read {
        TYPED("a typed value"),
        TEXT("a text by its key"),
        RECORD("a bound record"),
        TYPED_ANEW("a typed value, looked up anew"),
        TEXT_ANEW("a text, with the configuration looked up anew"),
        RECORD_ANEW("a bound record, looked up anew");

        final String description;

        Read(String description) {
            this.description = description;
        }
    }

    public record Pool(int size) {}

    @Param
    public Read read;

    @Param({"confab", "archaius", "typesafe", "smallRye"})
    public String library;

    private final String[] keys = new String[KEYS];
    private ToIntFunction<String> reader;
    private Runnable closer = () -> {};
    private int next;

    @Setup
    @SuppressWarnings("unchecked") // what the methods of the peers return
    public void start() throws ReflectiveOperationException {
        Map<String, String> values = new HashMap<>(Map.of("pool.size", "" + ANSWER));
        for (int i = 0; i < KEYS; i++) {
            keys[i] = "shop.key" + i;
            values.put("shop.key" + i, "x".repeat(ANSWER)); // an equal key, not the same instance
        }
        reader = library.equals("confab")
                ? confab(values)
                : Objects.requireNonNull(((Map<String, ToIntFunction<String>>) Class.forName(PEERS)
                                .getMethod(library, Map.class)
                                .invoke(null, values))
                        .get(read.name()));
        if (measure() != ANSWER) {
            throw new IllegalStateException(library + " reads a wrong value for " + read);
        }
    }

    private ToIntFunction<String> confab(Map<String, String> values) {
        Confab confab = Confab.startInMemory();
        closer = confab::close;
        confab.map("prod/shop").importValues(values, ImportMode.MERGE).join();
        LayeredMap map = confab.layered("prod", "shop");
        Pool defaults = new Pool(0);
        Setting<Integer> size = map.setting("pool.size", Integer.class, 0);
        Setting<Pool> pool = map.bind("pool", defaults);
        return switch (read) {
            case TYPED -> key -> size.get();
            case TEXT -> key -> map.get(key, "").length();
            case RECORD -> key -> pool.get().size();
            case TYPED_ANEW -> key -> map.setting("pool.size", Integer.class, 0).get();
            case TEXT_ANEW -> key -> confab.layered("prod", "shop").get(key, "").length();
            case RECORD_ANEW -> key -> map.bind("pool", defaults).get().size();
        };
    }

    @TearDown
    public void stop() {
        closer.run();
    }

    @Benchmark
    public int measure() {
        return reader.applyAsInt(keys[next++ & (KEYS - 1)]);
    }
}
