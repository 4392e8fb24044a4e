package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.settings.Decoders;
import dev.confab.settings.Setting;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** What requests look up again and again is remembered, and never confused. "Aa" and "BB" have the same hash. */
final class RepeatedLookupsTest {

    private static final Confab CONFAB = Confab.startInMemory();
    private static final AtomicInteger MADE = new AtomicInteger();

    record Counted(int size) {
        Counted {
            MADE.incrementAndGet();
        }
    }

    record Named(String name) {}

    @AfterAll
    static void close() {
        CONFAB.close();
    }

    @Test
    void shouldBindOnlyOnce() {
        Counted defaults = new Counted(1);
        Setting<Counted> first = CONFAB.map("once").bind("pool", defaults);
        int made = MADE.get();

        assertThat(CONFAB.map("once").bind("pool", defaults)).isSameAs(first);
        assertThat(MADE).hasValue(made);
    }

    @Test
    void shouldTellLayersApart() {
        String[] names = {"Aa"};
        LayeredMap first = CONFAB.layered(names);
        assertThat(CONFAB.layered("Aa")).isSameAs(first);

        names[0] = "BB";

        assertThat(CONFAB.layered(names).namespaces()).containsExactly("BB", "global");
    }

    @Test
    void shouldTellSettingsApartByEachArgument() {
        CONFAB.map("Aa").put("Aa", "first").join();
        CONFAB.map("BB").put("Aa", "second").join();
        CONFAB.map("BB").put("pool.name", "Main").join();
        ConfigMap map = CONFAB.map("BB");
        Named defaults = new Named("");

        assertThat(CONFAB.map("Aa").setting("Aa", String.class, "").get()).isEqualTo("first");
        assertThat(map.setting("Aa", String.class, "").get()).isEqualTo("second");
        assertThat(map.setting("BB", String.class, "").get()).isEmpty();
        assertThat(map.setting("BB", String.class, "other").get()).isEqualTo("other");
        assertThat(map.bind("pool", defaults, Decoders.of(String.class, text -> text.toLowerCase(Locale.ROOT)))
                        .get())
                .isEqualTo(new Named("main"));
        assertThat(map.bind("pool", defaults, Decoders.of(String.class, text -> text.toUpperCase(Locale.ROOT)))
                        .get())
                .isEqualTo(new Named("MAIN"));
    }
}
