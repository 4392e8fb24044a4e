package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.confab.model.ImportMode;
import dev.confab.settings.Default;
import dev.confab.settings.Rejection;
import dev.confab.settings.Setting;
import dev.confab.testing.LogCapture;
import dev.confab.watch.Watch;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the comparison with Spring Boot's binder cannot show of spellings and variables. */
class SpelledKeysTest {

    record Pool(@Default("none") String url, @Default("1") int maxSize) {}

    record Shop(
            Map<String, Pool> readPools,
            Optional<Pool> proxy,
            @Default("false") boolean proxyEnabled) {}

    private final Confab confab = Confab.startInMemory();
    private final ConfigMap shop = confab.map("prod/shop");
    private final LayeredMap layers = confab.layered("prod", "shop");

    @AfterEach
    void close() {
        confab.close();
    }

    @Test
    void shouldGiveAVariableTheNameOfAnEntryWhileThatIsStored() {
        LayeredMap overridden = with(Map.of("SHOP_READ_POOLS_EU_WEST_MAX_SIZE", "9"));
        Setting<Shop> bound = overridden.bind("", Shop.class);

        shop.put("read-pools.EU-west.url", "stored").join();
        confab.awaitListeners(Duration.ofMinutes(1));
        assertThat(bound.get().readPools()).containsOnly(entry("EU-west", new Pool("stored", 9)));

        shop.remove("read-pools.EU-west.url").join();
        confab.awaitListeners(Duration.ofMinutes(1));
        assertThat(bound.get().readPools()).containsOnly(entry("eu.west", new Pool("none", 9)));
    }

    @Test
    void shouldSwitchNoSectionOnByAnEmptyVariableOrThatOfALongerName() {
        assertThat(with(Map.of("SHOP_PROXY", "", "SHOP_PROXY_ENABLED", "true"))
                        .bind("", Shop.class)
                        .get())
                .isEqualTo(new Shop(Map.of(), Optional.empty(), true));
    }

    @Test
    void shouldReadTheStoredListIfAVariableOfAnItemIsBad() {
        shop.importValues(Map.of("open-ports[0]", "80", "open-ports[1]", "443"), ImportMode.MERGE)
                .join();

        assertThat(with(Map.of("SHOP_OPEN_PORTS_0", "1", "SHOP_OPEN_PORTS_1", "x"))
                        .bind("", new Ports(List.of()))
                        .get()
                        .openPorts())
                .containsExactly(80, 443);
    }

    @Test
    void shouldUpdateTheSettingOfAnItemWhenAHigherListComesAndGoes() {
        confab.map("prod").put("hosts[0]", "stored").join();
        Setting<String> first = layers.setting("hosts[0]", String.class, "none");

        shop.force().put("hosts", "").join();
        assertThat(first.get()).isEqualTo("none");

        shop.remove("hosts").join();
        assertThat(first.get()).isEqualTo("stored");
    }

    @Test
    void shouldGiveAKeyToTheVariableThatHasItsWords() {
        shop.put("hostname", "stored").join();
        LayeredMap overridden = with(Map.of("SHOP_HOST_NAME", "dotted", "SHOP_HOSTNAME", "plain"));

        assertThat(overridden.toMap()).isEqualTo(Map.of("hostname", "plain", "host.name", "dotted"));
        assertThat(overridden.get("hostName")).contains("plain");
    }

    @Test
    void shouldTakeNoStoredTextForTheSectionOfAVariable() {
        Map<String, String> stored = Map.of("db-pool", "on", "db.url", "u", "shard", "eu", "shard.1.url", "one");
        shop.importValues(stored, ImportMode.MERGE).join();

        assertThat(with(Map.of("SHOP_DB_POOL_SIZE", "5", "SHOP_SHARD_0_URL", "zero"))
                        .toMap())
                .containsAllEntriesOf(stored)
                .containsKeys("db.pool.size", "shard.0.url");
    }

    @Test
    void shouldExplainAnotherSpelling() {
        shop.put("max-wait", "1").join();

        assertThat(layers.explain("maxWait").layers()).hasSize(1);
    }

    record Ports(List<Integer> openPorts) {}

    @Test
    void shouldTellNamesApartWhoseDigitsArePartedOtherwise() {
        shop.put("ip-10-1-11.url", "first").join();
        LayeredMap overridden = with(Map.of("SHOP_IP_10_11_1_MAX_SIZE", "9"));

        assertThat(overridden.get("ip_10_1_11.url")).contains("first");
        assertThat(overridden.get("ip-10-11-1.url")).isEmpty();
        assertThat(overridden.bind("ip-10-1-11", Pool.class).get()).isEqualTo(new Pool("first", 1));
        assertThat(overridden.bind("ip-10-11-1", Pool.class).get()).isEqualTo(new Pool("none", 9));
    }

    @Test
    void shouldReadTheLowerOfTwoKeysThatOnlyTheirCaseTellsApart() {
        confab.map("prod").force().put("units.MW", "1").join();
        confab.map("prod").force().put("units.mW", "2").join();
        shop.put("units.MW", "3").join();

        assertThat(layers.setting("units.mW", Integer.class, 0).get()).isEqualTo(2);
    }

    @Test
    void shouldReportTheListenerOfAnotherSpellingAsAReaderThatRejects() {
        layers.listen(Watch.key("maxSize"), event -> {
            throw new IllegalArgumentException();
        });

        long revision = shop.put("max-size", "2").join().revision();

        assertThat(confab.awaitApplied(revision, 1, Duration.ofMinutes(1))
                        .join()
                        .rejecting())
                .hasSize(1);
        assertThat(layers.explain("maxSize").rejections())
                .extracting(Rejection::revision)
                .containsExactly(revision);
        assertThat(confab.usage("prod/shop").join().readers()).containsOnlyKeys("max-size");
    }

    @Test
    void shouldSayOnceThatAPlaceholderIgnoresAVariable() {
        shop.put("a", "${PATH:none}").join();
        shop.put("b", "${PATH:none} ${NO_SUCH_VARIABLE:none}").join();

        try (LogCapture log = new LogCapture()) {
            assertThat(layers.setting("a", String.class, "").get()).isEqualTo("none");
            assertThat(layers.setting("b", String.class, "").get()).isEqualTo("none none");

            assertThat(log.lines())
                    .filteredOn(line -> line.contains("placeholder"))
                    .singleElement()
                    .asString()
                    .contains("variable PATH", "Overrides.environment")
                    .doesNotContain(System.getenv("PATH"));
        }
    }

    private LayeredMap with(Map<String, String> variables) {
        return layers.overriddenBy(Overrides.environment("SHOP_", variables));
    }
}
