package dev.confab.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.ConfigMap;
import dev.confab.LayeredMap;
import dev.confab.Overrides;
import dev.confab.model.ImportMode;
import dev.confab.model.VersionedValue;
import dev.confab.settings.Decoder;
import dev.confab.settings.Decoders;
import dev.confab.settings.Default;
import dev.confab.settings.Setting;
import java.time.Duration;
import java.util.Currency;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.json.JsonParserFactory;

final class ReadingExamplesTest {

    record HttpConfig(
            @Default("8") int workers, @Default("30s") Duration timeout) {}

    record Price(
            @Default("EUR") Currency currency,
            @Default("100") int limit) {}

    record Retry(int attempts) {}

    private Confab confab;
    private ConfigMap orders;

    @BeforeEach
    void start() {
        confab = Confab.startInMemory();
        orders = confab.map("prod/acme/orders");
        orders.importValues(Map.of("limit", "5", "http.workers", "4", "price.currency", "USD"), ImportMode.MERGE)
                .join();
    }

    @AfterEach
    void close() {
        confab.close();
    }

    @Test
    void shouldReadTexts() {
        Optional<String> limit = orders.get("limit");
        String timeout = orders.get("timeout", "500ms"); // with a fallback
        VersionedValue versioned = orders.versioned("limit").orElseThrow(); // value, version, revision
        Map<String, String> all = orders.toMap(); // sorted, all of one revision

        assertThat(limit).contains("5");
        assertThat(timeout).isEqualTo("500ms");
        assertThat(versioned.value()).isEqualTo("5");
        assertThat(all).hasSize(3);
    }

    @Test
    void shouldReadSettings() {
        Setting<Integer> limit = orders.setting("limit", Integer.class, 100); // once; keep it in a field
        Setting<HttpConfig> http = orders.bind("http", HttpConfig.class); // all keys below http.
        Setting<Duration> patience = http.map(config -> config.timeout().multipliedBy(2));

        int present = limit.get(); // each time

        assertThat(present).isEqualTo(5);
        assertThat(http.get()).isEqualTo(new HttpConfig(4, Duration.ofSeconds(30)));
        assertThat(patience.get()).isEqualTo(Duration.ofMinutes(1));
    }

    @Test
    void shouldReadTypesOfTheApplication() {
        Setting<Price> price = orders.bind("price", Price.class, Decoders.of(Currency.class, Currency::getInstance));

        assertThat(price.get().currency()).isEqualTo(Currency.getInstance("USD"));
    }

    @Test
    void shouldReadJsonAsAnObject() {
        Decoder<Retry> fromJson = text -> {
            Map<String, Object> json = JsonParserFactory.getJsonParser().parseMap(text);
            return new Retry(((Number) json.get("attempts")).intValue());
        };
        Setting<Retry> retry = orders.setting("retry", fromJson, new Retry(3));

        orders.put("retry", "{\"attempts\": 5}").join();

        assertThat(retry.get()).isEqualTo(new Retry(5));
    }

    @Test
    void shouldReadLayers() {
        LayeredMap layers = confab.layered("prod", "acme", "orders") // over prod/acme, prod and global
                .overriddenBy(Overrides.environment("SHOP_")); // above them, on this machine only
        Setting<Integer> limit = layers.setting("limit", Integer.class, 100);
        System.out.println(layers.explain("limit")); // its layer, its author, who was notified

        assertThat(limit.get()).isEqualTo(5);
    }

    @Test
    void shouldReadAnAddedLayer() {
        confab.map("prod/shared/kafka").put("acks", "all").join();

        LayeredMap layers =
                confab.layered("prod", "orders").withLayers("prod/orders", "prod/shared/kafka", "prod", "global");

        assertThat(layers.get("acks")).contains("all");
    }

    @Test
    void shouldReadWhatAnotherProcessWrote() {
        String header = orders.put("limit", "6").join().token().toString(); // the writer sends this

        confab.awaitAtLeast(header, Duration.ofSeconds(2)).join(); // the receiver waits, then reads

        assertThat(orders.get("limit")).contains("6");
    }
}
