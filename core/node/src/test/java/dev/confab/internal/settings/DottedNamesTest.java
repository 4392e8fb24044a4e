package dev.confab.internal.settings;

import static dev.confab.internal.settings.BinderResults.bound;
import static dev.confab.internal.settings.BinderResults.faults;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.ConfigMap;
import dev.confab.settings.Default;
import dev.confab.settings.Setting;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Maps whose names have dots and whose entries have keys of their own. */
final class DottedNamesTest {

    private record Tls(@Default("") String url, @Default("") String trustStore) {}

    private record Peer(
            @Default("") String url, @Default("1") int maxSize, Optional<Tls> tls, List<String> tags) {

        static Peer at(String url) {
            return new Peer(url, 1, Optional.empty(), List.of());
        }
    }

    private record Network(
            Map<String, Peer> peers,
            Map<Integer, Peer> ports,
            Map<String, List<String>> routes,
            Map<String, Map<String, Peer>> regions) {}

    private final Binder<Network> binder = Binder.of(Network.class);

    @Test
    void shouldBindTheOnlyReadingThatFits() {
        Network network = bind(
                "peers.peer0.example.com.url",
                "a",
                "peers.peer0.example.com.max-size",
                "2",
                "peers.peer0.example.com.tls.trust_store",
                "s",
                "peers.peer0.example.com.tags[0]",
                "t",
                "peers.10.0.0.1.url",
                "b",
                "peers.api.url.example.url",
                "c",
                "peers..example.org.url",
                "d",
                "peers.empty.example",
                "");

        assertThat(network.peers())
                .isEqualTo(Map.of(
                        "peer0.example.com",
                        new Peer("a", 2, Optional.of(new Tls("", "s")), List.of("t")),
                        "10.0.0.1",
                        Peer.at("b"),
                        "api.url.example",
                        Peer.at("c"),
                        ".example.org",
                        Peer.at("d"),
                        "empty.example",
                        Peer.at("")));
    }

    @Test
    void shouldBindNamesThatBeginWithEachOther() {
        assertThat(bind("peers.eu.url", "a", "peers.eu.west.url", "b", "peers.eu.west.1.url", "c")
                        .peers())
                .isEqualTo(Map.of("eu", Peer.at("a"), "eu.west", Peer.at("b"), "eu.west.1", Peer.at("c")));
    }

    @Test
    void shouldPreferANameWithoutDots() {
        assertThat(bind("peers.a.tls.url", "x").peers())
                .isEqualTo(Map.of("a", new Peer("", 1, Optional.of(new Tls("x", "")), List.of())));
    }

    @Test
    void shouldTakeTheWordsOfAnEnvironmentVariableForOneComponent() {
        EffectiveTexts texts = MapTexts.ofVariables(Map.of("peers.a.max.size", "3", "peers.b.c.max.size", "4"));

        assertThat(bound(binder.bind(texts, "")).peers()).containsOnlyKeys("a", "b.c");
    }

    @Test
    void shouldIgnoreUnknownKeysOfAnEntry() {
        Network network = bind(
                "peers.a.b.url", "x",
                "peers.a.b.notes.owner", "ann",
                "peers.c.comment", "new",
                "peers.d.tls.url", "y",
                "peers.d.tls.maxSize", "5",
                "ports.80.url", "z",
                "ports.80.old.url", "gone");

        assertThat(network.peers()).containsOnlyKeys("a.b", "c", "d");
        assertThat(network.ports()).isEqualTo(Map.of(80, Peer.at("z")));
    }

    @Test
    void shouldBindListsUnderNamesWithDots() {
        assertThat(bind("routes.a.example", "x, y", "routes.b.example[0]", "z").routes())
                .isEqualTo(Map.of("a.example", List.of("x", "y"), "b.example", List.of("z")));
    }

    @Test
    void shouldNameTheBracketsIfSeveralReadingsFitOrNone() {
        assertThat(fault("peers.a.b.tls.url", "x")).contains("peers[a.b].tls.url or peers[a.b.tls].url");
        assertThat(fault("regions.a.b.c.url", "x")).contains("regions[a].b.c.url or regions[a.b].c.url");
        assertThat(fault("peers.a.b.ur1", "x")).contains("peers[a.b].ur1", "no reading");
        assertThat(fault("routes.a.b", "x", "routes.a[0]", "y")).contains("routes[a.b]", "within the entry a");
        assertThat(fault("peers." + "a.".repeat(KeyPath.NAME_PARTS_MAX + 1) + "url", "x"))
                .contains("in brackets");
    }

    @Test
    void shouldFollowChangesAndKeepTheLastGoodValue() {
        try (Confab confab = Confab.startInMemory()) {
            ConfigMap map = confab.map("prod/app");
            Setting<Network> network = map.bind("net", Network.class);

            map.put("net.peers.a.b.url", "x").join();
            map.put("net.peers.a.b.tls.url", "y").join();

            assertThat(confab.status().rejectedValues())
                    .singleElement()
                    .satisfies(rejection -> assertThat(rejection.key()).isEqualTo("net.peers.a.b.tls.url"));
            // Read last, because a rejection ends when its setting is collected.
            assertThat(network.get().peers()).isEqualTo(Map.of("a.b", Peer.at("x")));
        }
    }

    private Network bind(String... keysAndTexts) {
        return bound(binder.bind(MapTexts.of(keysAndTexts), ""));
    }

    private String fault(String... keysAndTexts) {
        BindingError first = faults(binder.bind(MapTexts.of(keysAndTexts), "")).get(0);
        assertThat(first.key()).isEqualTo(keysAndTexts[0]);
        return first.reason();
    }
}
