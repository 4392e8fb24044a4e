package dev.confab.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.settings.Setting;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class GettingStartedExamplesTest {

    /** An application. */
    private static final class Shop {

        private volatile int limit;

        Shop(Confab confab) {
            this(confab.map("prod/acme/orders").setting("limit", Integer.class, 100));
        }

        Shop(Setting<Integer> limit) {
            this.limit = limit.get();
            limit.onChange((before, now) -> this.limit = now);
        }

        int limit() {
            return limit;
        }
    }

    private static ConfabOptions withBundle(Path file) {
        ConfabOptions options = ConfabOptions.builder()
                .cluster("shop")
                .seeds("10.0.0.1:7600", "10.0.0.2:7600", "10.0.0.3:7600")
                .bundle(file) // or bundleResource("shop.bundle", Shop.class.getClassLoader())
                .build();
        return options;
    }

    @Test
    void shouldTakeABundle(@TempDir Path home) {
        Path file = home.resolve("shop.bundle");
        try (Confab confab = Confab.startInMemory()) {
            confab.map("prod/acme/orders").put("limit", "7").join();
            confab.bundle(file); // on any node of the cluster
        }

        assertThat(withBundle(file)).isNotNull(); // BundleStartTest starts such a node
    }

    @Test
    void shouldTestAnApplication() {
        try (Confab confab = Confab.startInMemory()) { // no port, no disk
            Shop shop = new Shop(confab); // registers its listeners
            confab.map("prod/acme/orders").put("limit", "7");
            confab.awaitListeners(Duration.ofSeconds(5)); // until they have handled the write
            assertEquals(7, shop.limit());
        }

        Shop shop = new Shop(Setting.of(100)); // a value that never changes, without a node
        assertEquals(100, shop.limit());
    }
}
