package dev.confab.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.internal.spring.rebind.BindingRecorder;
import dev.confab.model.ImportMode;
import java.time.Duration;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;

/** What setters write outside their own instance. */
final class TrialBindingTest {

    private static ConfigurableApplicationContext context;

    @ImportAutoConfiguration(LiveAutoConfiguration.class)
    @EnableConfigurationProperties({Outer.class, Table.class})
    @Import(Unused.class)
    static class Beans {}

    static final class Elsewhere {
        static volatile int limit = 1;
        static volatile int size = 1;
    }

    static class Inner {
        public int getLimit() {
            return Elsewhere.limit;
        }

        public void setLimit(int limit) {
            Elsewhere.limit = limit;
        }

        public void setWeight(int weight) {}
    }

    @ConfigurationProperties("outer")
    static class Outer {
        private final Inner inner = new Inner();
        private final List<Inner> all = new ArrayList<>();

        public Inner getInner() {
            return inner;
        }

        public List<Inner> getAll() {
            return all;
        }

        public void setWeight(int weight) {}
    }

    @Lazy
    @ConfigurationProperties("unused")
    static class Unused {
        static final AtomicInteger CALLS = new AtomicInteger();
        static volatile String name = "none";

        public void setName(String given) {
            name = given;
            CALLS.incrementAndGet();
        }

        public int getSize() {
            return Elsewhere.size;
        }

        public void setSize(int size) {
            Elsewhere.size = size;
        }

        public void setWeight(int weight) {}
    }

    @ConfigurationProperties("table")
    static class Table {
        static final Map<Integer, String> NAMES = new HashMap<>();

        static {
            IntStream.range(0, 1000).forEach(i -> NAMES.put(i, "default"));
        }

        public void setFirst(String name) {
            NAMES.put(0, name);
        }

        public void setSecond(String name) {
            NAMES.put(1, name);
        }
    }

    static class Row {
        static final AtomicInteger READS = new AtomicInteger();
        static final Map<Integer, String> LOOKUP = new AbstractMap<>() {
            @Override
            public int size() {
                return Table.NAMES.size();
            }

            @Override
            public Set<Entry<Integer, String>> entrySet() {
                READS.incrementAndGet();
                return Table.NAMES.entrySet();
            }
        };

        public void setSize(int size) {}
    }

    @BeforeAll
    static void start() {
        context = Application.inMemory(Beans.class);
    }

    @AfterAll
    static void stop() {
        context.close();
    }

    @Test
    void shouldTakeBackWhatTheSetterOfANestedObjectPassedOn() {
        become(Map.of("outer.inner.limit", "2"));
        await().until(() -> Elsewhere.limit == 2);

        reject("outer.weight", Map.of("outer.inner.limit", "3"));
        assertThat(Elsewhere.limit).isEqualTo(2);
        reject("outer.inner.weight", Map.of("outer.inner.limit", "4"));
        assertThat(Elsewhere.limit).isEqualTo(2);
        reject("outer.all[0].weight", Map.of("outer.inner.limit", "2", "outer.all[0].limit", "5"));
        assertThat(Elsewhere.limit).isEqualTo(2);
    }

    @Test
    void shouldLeaveNoValueBehindWhenALazyBeanIsChecked() {
        become(Map.of("unused.name", "a", "unused.size", "2"));
        await().until(() -> Unused.CALLS.get() > 0);
        await().until(() -> Unused.name.equals("none") && Elsewhere.size == 1);

        reject("unused.weight", Map.of("unused.name", "b", "unused.size", "3"));

        assertThat(Unused.name).isEqualTo("none");
        assertThat(Elsewhere.size).isEqualTo(1);
    }

    @Test
    void shouldRestoreTheDefaultInALargeStaticMap() {
        become(Map.of("table.first", "a", "table.second", "b"));
        await().until(() -> "b".equals(Table.NAMES.get(1)));

        become(Map.of("table.second", "c"));

        await().until(() -> "c".equals(Table.NAMES.get(1)) && "default".equals(Table.NAMES.get(0)));
    }

    @Test
    void shouldNotReadALargeStaticMapForEachProperty() {
        Map<String, String> rows = new HashMap<>();
        IntStream.range(0, 100).forEach(i -> rows.put("rows[" + i + "].size", "1"));
        BindHandler handler = new BindingRecorder().apply(BindHandler.DEFAULT);

        new Binder(new MapConfigurationPropertySource(rows)).bind("rows", Bindable.listOf(Row.class), handler);

        assertThat(Row.READS.get()).isLessThan(10);
    }

    private static void reject(String badKey, Map<String, String> good) {
        Map<String, String> values = new HashMap<>(good);
        values.put(badKey, "many");
        become(values);
        await().until(() -> context.getBean(Confab.class).status().rejectedValues().stream()
                .anyMatch(rejection -> rejection.key().equals(badKey)));
    }

    private static void become(Map<String, String> values) {
        context.getBean(Confab.class)
                .map("test")
                .importValues(values, ImportMode.REPLACE)
                .join();
        context.getBean(Confab.class).awaitListeners(Duration.ofSeconds(30));
    }
}
