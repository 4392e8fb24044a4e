package dev.confab.internal.quarkus;

import static dev.confab.internal.quarkus.Shop.OWN;
import static dev.confab.internal.quarkus.Shop.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.LayeredMap;
import dev.confab.fixtures.FreePorts;
import dev.confab.fixtures.SeededTest;
import dev.confab.settings.Flag;
import dev.confab.settings.Setting;
import io.quarkus.runtime.ExecutionModeManager;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Whoever is told of a revision reads at least that revision, in a Quarkus application on a follower. This is the part of the table in
 * {@code dev.confab.guarantees} that needs Quarkus. Each transaction stores its number for all ways to read.
 */
final class ReadGuaranteesTest {

    /** An event has no values, so each transaction adds a key with its number in the name. */
    private static final String MARK = "mark-";

    private static final int ROUNDS = 10;
    private static final int BURST_MAX = 8;
    private static final int HISTORY = 200;

    private final Confab voter = Confab.start(ConfabOptions.builder().build()).awaitReady(PATIENCE);
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private int lastNumber;

    record Slow(int number) {
        Slow {
            decodeSlowly(Integer.toString(number));
        }
    }

    @AfterEach
    void close() {
        NodeStarter.stop();
        voter.close();
    }

    @SeededTest(5)
    void shouldReadWhatAnEventOrAWaitHasToldOf(long seed) {
        Random random = new Random(seed);
        write(1);
        ConfabOptions options = ConfabOptions.builder()
                .node("shop")
                .seeds(voter.status().address())
                .build();
        try (Shop shop = new Shop(Confab.start(options).awaitReady(PATIENCE), true)) {
            Map<String, IntSupplier> ways = ways(shop);
            AtomicInteger lastEvent = new AtomicInteger();
            shop.observer = () -> {
                int told = newestMark(shop.events.get(shop.events.size() - 1));
                check("PropertiesChangedEvent", told, ways);
                if (lastEvent.getAndSet(told) >= told) {
                    failures.add("the event of " + told + " is out of order");
                }
            };
            await().until(() ->
                    voter.peers().stream().anyMatch(peer -> peer.node().equals("shop")));

            for (int round = 0; round < ROUNDS; round++) {
                write(1 + random.nextInt(BURST_MAX));
                shop.confab.awaitListeners(PATIENCE);
                check("awaitListeners", lastNumber, ways);

                long revision = write(1 + random.nextInt(BURST_MAX));
                assertThat(voter.awaitApplied(revision, 1, PATIENCE).join().applied())
                        .contains("shop");
                check("awaitApplied", lastNumber, ways);
            }

            await().untilAsserted(() ->
                    assertThat(lastEvent).as("seed %d, the last event", seed).hasValue(lastNumber));
        }
        assertThat(failures).as("seed %d", seed).isEmpty();
    }

    @Test
    void shouldNotStartWithTheValuesThatANewNodeReplays() {
        write(HISTORY);
        Map<String, String> file = Map.of(
                "confab.namespace",
                OWN,
                "confab.seeds",
                voter.status().address(),
                "confab.listen",
                "127.0.0.1:" + FreePorts.port());
        SmallRyeConfigBuilder builder = new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .withSources(new PropertiesConfigSource(file, "file", 250))
                .withMapping(Shop.Pool.class);

        ExecutionModeManager.runtimeInit();
        try {
            SmallRyeConfig config = new NodeStarter().configBuilder(builder).build();

            assertThat(config.getConfigMapping(Shop.Pool.class).size()).isEqualTo(HISTORY);
            assertThat(config.getValue("batch", Integer.class)).isEqualTo(HISTORY);
        } finally {
            ExecutionModeManager.running();
        }
        LayeredMap layers = ConfabBeans.node().orElseThrow().layered(OWN.split("/", -1));
        assertThat(layers.flag("level", Integer.class, 0).get()).isEqualTo(HISTORY);
    }

    /** The slow ways come first, since each read gives the others time to catch up. */
    private static Map<String, IntSupplier> ways(Shop shop) {
        LayeredMap layers = shop.confab.layered(OWN.split("/", -1));
        Setting<Integer> decoded = layers.setting("batch", ReadGuaranteesTest::decodeSlowly, 0);
        Setting<Slow> record = layers.bind("slow", new Slow(0));
        Setting<Integer> plain = layers.setting("batch", Integer.class, 0);
        Flag<Integer> flag = layers.flag("level", Integer.class, 0);
        Map<String, IntSupplier> ways = new LinkedHashMap<>();
        ways.put("decoder", decoded::get);
        ways.put("record", () -> record.get().number());
        ways.put("flag", flag::get);
        ways.put("plain setting", plain::get);
        ways.put("layers", () -> Integer.parseInt(layers.get("batch", "0")));
        ways.put("Config", () -> shop.config.getValue("batch", Integer.class));
        ways.put("Live mapping", () -> shop.checkout().timeout());
        return ways;
    }

    private void check(String promise, int told, Map<String, IntSupplier> ways) {
        ways.forEach((way, reader) -> {
            int value = reader.getAsInt();
            if (value < told) {
                failures.add(promise + " | " + way + ": told of " + told + ", but read " + value);
            }
        });
    }

    /** Commits that many transactions, and returns the last revision. */
    private long write(int count) {
        long revision = 0;
        for (int i = 0; i < count; i++) {
            String number = Integer.toString(++lastNumber);
            var transaction = voter.transaction().remove(OWN, MARK + (lastNumber - 1));
            for (String key :
                    List.of(MARK + number, "batch", "slow.number", "flags.level", "checkout.timeout", "pool.size")) {
                transaction = transaction.put(OWN, key, number);
            }
            revision = transaction.commit().join().revision();
        }
        return revision;
    }

    private static int newestMark(Set<String> keys) {
        return keys.stream()
                .filter(key -> key.startsWith(MARK))
                .mapToInt(key -> Integer.parseInt(key.substring(MARK.length())))
                .max()
                .orElse(0);
    }

    /** Takes long enough to be overtaken, and far less than the five seconds after which nobody waits for a setting. */
    private static int decodeSlowly(String text) {
        try {
            TimeUnit.MILLISECONDS.sleep(10);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Integer.parseInt(text);
    }
}
