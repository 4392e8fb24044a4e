package dev.confab.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.settings.Default;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Optional sections. */
class BinderSectionTest {

    record Proxy(
            @Default("localhost") String host,
            @Default("3128") int port) {}

    record Http(Optional<Proxy> proxy) {
        Http() {
            this(Optional.of(new Proxy("proxy.example", 80)));
        }
    }

    interface Client {
        default Optional<Proxy> proxy() {
            return new Http().proxy();
        }
    }

    record Peer(Optional<Proxy> proxy) {}

    record Peers(Map<String, Peer> peers) {}

    @Test
    void shouldBeEmptyIfItsTextIs() {
        assertThat(bind(Http.class, "proxy", "").proxy()).isEmpty();
        assertThat(bind(Client.class, "proxy", " ").proxy()).isEmpty();
        assertThat(bind(Peer.class, "proxy", "", "proxy.port", "1").proxy()).contains(new Proxy("localhost", 1));
    }

    @Test
    void shouldKeepTheDefaultsOfWhatIsNotSet() {
        assertThat(bind(Http.class, "proxy.port", "1").proxy()).contains(new Proxy("proxy.example", 1));
        assertThat(bind(Client.class, "proxy.port", "1").proxy()).contains(new Proxy("proxy.example", 1));
    }

    @Test
    void shouldMakeNoEntryOfAnEmptySectionInAnEntry() {
        assertThat(bind(Peers.class, "peers.a.proxy", "").peers()).isEqualTo(Map.of("a", new Peer(Optional.empty())));
    }

    @Test
    void shouldRejectAnotherText() {
        assertThat(Binder.of(Http.class).bind(MapTexts.of("proxy", "on"), ""))
                .asString()
                .contains("expected keys below it, such as proxy.name");
    }

    private static <T> T bind(Class<T> type, String... keysAndTexts) {
        return ((Resolution.Made<T>) Binder.of(type).bind(MapTexts.of(keysAndTexts), "")).value();
    }
}
