package dev.confab.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.spring.LiveApplication.Configured;
import dev.confab.testing.LogCapture;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** What {@link LiveEqualsFreshTest} cannot see in the values: which setters are called, and which objects stay the same. */
@ExtendWith(LiveApplication.Extension.class)
final class SetterCallsTest {

    @Configuration(proxyBeanMethods = false)
    @EnableConfigurationProperties({Worker.class, Forwarder.class})
    static class Beans {}

    @ConfigurationProperties("worker")
    static class Worker {
        private final Zoo.Pool pool = new Zoo.Pool();
        private Map<String, Zoo.Pool> pools = new HashMap<>();
        private List<Zoo.Pool> servers = new ArrayList<>();
        private String id = UUID.randomUUID().toString();
        private List<String> calls; // only the bean has them
        private String name = "none";
        private String owner;
        private int max = 100;
        private int min;

        public Zoo.Pool getPool() {
            return pool;
        }

        public Map<String, Zoo.Pool> getPools() {
            return pools;
        }

        public void setPools(Map<String, Zoo.Pool> pools) {
            this.pools = pools;
        }

        public List<Zoo.Pool> getServers() {
            return servers;
        }

        public void setServers(List<Zoo.Pool> servers) {
            this.servers = servers;
        }

        public void setName(String name) {
            if (calls != null && name.equals("refused")) {
                throw new IllegalStateException();
            }
            this.name = note(name);
        }

        public void setOwner(String owner) {
            this.owner = note(Objects.requireNonNull(owner));
        }

        public void setMax(int max) {
            if (max < min) {
                throw new IllegalArgumentException();
            }
            this.max = max;
        }

        public void setMin(int min) {
            this.min = min;
        }

        private String note(String argument) {
            if (calls != null) {
                calls.add(argument);
            }
            return argument;
        }
    }

    @ImportAutoConfiguration(LiveAutoConfiguration.class)
    @EnableConfigurationProperties(Forwarder.class)
    static class Forwarding {}

    static final class Elsewhere {
        static volatile int limit;
    }

    @ConfigurationProperties("forwarder")
    static class Forwarder {
        public int getLimit() {
            return Elsewhere.limit;
        }

        public void setLimit(int limit) {
            Elsewhere.limit = limit;
        }

        public void setWeight(int weight) {}
    }

    @Autowired
    private Configured configured;

    @Autowired
    private Worker worker;

    @BeforeEach
    void begin() {
        configured.become(Map.of());
        await().until(() -> worker.name.equals("none") && worker.owner == null && worker.min == 0);
        worker.calls = new CopyOnWriteArrayList<>();
    }

    @Test
    void shouldCallOnlyTheSettersOfWhatChangedAndWithTheDefaultOfWhatIsRemoved() {
        configured.become(Map.of("worker.name", "a", "worker.owner", "b"));
        await().until(() -> worker.calls.size() == 2);
        configured.become(Map.of("worker.name", "c", "worker.owner", "b"));
        await().until(() -> worker.calls.size() == 3);

        configured.become(Map.of());

        await().until(() -> worker.owner == null);
        assertThat(worker.calls).containsExactly("a", "b", "c", "none");
    }

    @Test
    void shouldLeaveWhatTheApplicationSetAndARandomDefault() {
        configured.become(Map.of("worker.name", "a", "worker.pools.a.max-size", "1"));
        await().until(() -> worker.pools.containsKey("a"));
        String id = worker.id;
        worker.setName("own");
        worker.pools.get("a").setName("own");

        configured.become(Map.of("worker.name", "a", "worker.pools.a.max-size", "2"));

        await().until(() -> worker.pools.get("a").getMaxSize() == 2);
        assertThat(List.of(worker.id, worker.name, worker.pools.get("a").getName()))
                .containsExactly(id, "own", "own");
    }

    @Test
    void shouldSetPropertiesOfNestedObjectsThatOthersHold() {
        configured.become(Map.of("worker.pools.a.max-size", "1", "worker.servers[0].max-size", "1"));
        await().until(() -> worker.pools.size() == 1 && worker.servers.size() == 1);
        List<Zoo.Pool> held = List.of(worker.pool, worker.pools.get("a"), worker.servers.get(0));

        configured.become(
                Map.of("worker.pool.max-size", "2", "worker.pools.a.max-size", "2", "worker.servers[0].max-size", "2"));

        await().untilAsserted(() -> assertThat(held).allMatch(pool -> pool.getMaxSize() == 2));
    }

    @Test
    void shouldNotChangeAMapWithASetterWhileItIsRead() {
        configured.become(Map.of("worker.pools.a.max-size", "1"));
        await().until(() -> worker.pools.containsKey("a"));
        Map<String, Zoo.Pool> read = worker.pools;

        configured.become(Map.of("worker.pools.b.max-size", "1"));

        await().untilAsserted(() -> assertThat(worker.pools).containsOnlyKeys("b"));
        assertThat(read).containsOnlyKeys("a");
    }

    @Test
    void shouldCallASetterAgainThatRefusedBecauseOfAnOldValue() {
        configured.become(Map.of("worker.min", "10", "worker.max", "20"));
        await().until(() -> worker.min == 10);

        configured.become(Map.of("worker.min", "1", "worker.max", "2"));

        await().until(() -> worker.max == 2);
    }

    @Test
    void shouldSetTheOthersAndSaySoIfASetterOfTheBeanThrows() {
        try (LogCapture log = new LogCapture()) {
            configured.become(Map.of("worker.name", "refused", "worker.owner", "b"));

            await().untilAsserted(() -> assertThat(log.lines())
                    .anyMatch(line -> line.contains("Worker (worker) keeps") && line.contains("worker.name")));
        }
        assertThat(List.of(worker.name, worker.owner)).containsExactly("none", "b");
    }

    @Test
    void shouldTakeBackWhatASetterPassedOnIfAnotherValueIsBad() {
        int before = Elsewhere.limit;
        try (LogCapture log = new LogCapture()) {
            configured.become(Map.of("forwarder.limit", "77", "forwarder.weight", "many"));

            await().untilAsserted(() -> assertThat(log.lines()).anyMatch(line -> line.contains("forwarder.weight")));
        }
        assertThat(Elsewhere.limit).isEqualTo(before);
    }

    @Test
    void shouldSaySoIfTheDefaultOfARemovedPropertyIsNotKnown() {
        try (LogCapture log = new LogCapture();
                ConfigurableApplicationContext context = Application.inMemory(Forwarding.class)) {
            Confab confab = context.getBean(Confab.class);
            confab.map("test").put("forwarder.limit", "5").join();
            await().until(() -> Elsewhere.limit == 5);

            confab.map("test").remove("forwarder.limit").join();

            await().untilAsserted(() -> assertThat(confab.status().rejectedValues())
                    .anyMatch(rejection -> rejection.key().equals("forwarder.limit")));
            assertThat(log.lines())
                    .anyMatch(line -> line.contains("Forwarder (forwarder) keeps its old value of forwarder.limit"));
            confab.map("test").put("forwarder.limit", "6").join();
            await().untilAsserted(
                            () -> assertThat(confab.status().rejectedValues()).isEmpty());
        }
    }
}
