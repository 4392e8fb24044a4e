package dev.confab.cli;

import static dev.confab.cli.ShopCluster.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.LayeredMap;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.cli.ShopCluster.Nodes;
import dev.confab.fixtures.FreePorts;
import dev.confab.fixtures.SeededTest;
import dev.confab.internal.api.message.BrowseMessages.EntryPage;
import dev.confab.internal.api.message.BrowseMessages.LayerListView;
import dev.confab.internal.api.message.BrowseMessages.LayerListsView;
import dev.confab.internal.api.message.ValueMessages.LayersView;
import dev.confab.internal.json.JsonObject;
import dev.confab.internal.layers.LayerList;
import dev.confab.model.ImportMode;
import dev.confab.testing.Members;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * {@code explain} and the console's routes show what a running application has, or say which layers they assume. The oracles are two
 * applications with random lists of layers. Each value names its layer and key, so a sealed one is known without being shown.
 */
@Tag("slow")
final class LayersRuleTest {

    private static final List<String> KEYS =
            List.of("a", "b", "max-size", "maxSize", "hosts", "hosts[0]", "hosts[1]", "to[0].port", "to[1].Port");
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private static Nodes cluster;
    private static Confab orders;
    private static Confab batch;

    private record Explained(
            List<String> layers, String layersFrom, Optional<LayerListsView> running, List<Value> values) {}

    private record Value(String key, String layer, String value, boolean sealed) {}

    @BeforeAll
    static void start() {
        TestSealKey key = TestSealKey.generate();
        cluster = Nodes.start(1);
        voter().sealing("vault").to(key.publicKey()).join();
        orders = application("orders", key);
        batch = application("batch", key);
    }

    @AfterAll
    static void stop() throws IOException {
        orders.close();
        batch.close();
        cluster.close();
    }

    @SeededTest(6)
    void shouldShowWhatApplicationsWithTheSameLayersHave(long seed) throws Exception {
        Random random = new Random(seed);
        String namespace = fillLayers("same" + seed, random);
        List<String> layers = randomList(namespace, random);

        check(layers, layers);
    }

    @SeededTest(6)
    void shouldSayWhatItAssumesIfApplicationsHaveDifferentLayers(long seed) throws Exception {
        Random random = new Random(seed);
        String namespace = fillLayers("different" + seed, random);
        List<List<String>> lists = Stream.generate(() -> randomList(namespace, random))
                .distinct()
                .limit(2)
                .toList();

        check(lists.get(0), lists.get(1));
    }

    @Test
    void shouldNameTheLayersAndTheirSourceBesideTheTable() {
        voter().map("named/shared").put("a", "1").join();
        List<String> layers = List.of("named/app", "named/shared", "named", "global");
        LayeredMap map = read(orders, layers);

        Ended member = ShopCluster.run("", false, cluster.environment(), "explain", "named/app", "a");
        LayeredMap other = read(batch, LayerList.usual("named/app"));
        Ended differing = run("explain", "named/app", "--without", "global");

        assertThat(member.out()).containsPattern("\nnamed/shared +1 +yes ").doesNotContain("layers:");
        assertThat(member.err()).contains("layers: named/app, named/shared, named, global (as reported by orders)\n");
        assertThat(differing.err())
                .contains(
                        "layers: named/app, named (assumed: the running applications have different layers; without global)",
                        "warning: for orders, add --layers named/app,named/shared,named,global\n",
                        "warning: for batch, add --layers named/app,named,global\n");
        assertThat(map.toMap()).isNotEqualTo(other.toMap());
    }

    private static void check(List<String> first, List<String> second) throws Exception {
        String namespace = first.get(0);
        String context = first + " and " + second;
        assertThat(explain(namespace).layersFrom()).as(context).isEqualTo("assumed");
        Explained stopped = explain(namespace, "--layers", String.join(",", first));

        Map<String, LayeredMap> running = Map.of("orders", read(orders, first), "batch", read(batch, second));

        assertThat(valuesOf(stopped))
                .as(context)
                .isEqualTo(running.get("orders").toMap());
        checkExplain(namespace, running, context);
        checkRoutes(namespace, running, context);
    }

    private static void checkExplain(String namespace, Map<String, LayeredMap> running, String context) {
        Explained shown = explain(namespace);
        if (running.values().stream().map(LayeredMap::namespaces).distinct().count() == 1) {
            assertThat(shown.layersFrom()).as(context).isEqualTo("applications");
            assertThat(valuesOf(shown))
                    .as(context)
                    .isEqualTo(running.get("batch").toMap());
            return;
        }
        assertThat(shown.layersFrom()).as(context).isEqualTo("assumed");
        assertThat(shown.layers()).as(context).isEqualTo(LayerList.usual(namespace));
        running.forEach((name, map) -> {
            String offered = String.join(",", listOf(name, shown.running().orElseThrow()));
            assertThat(valuesOf(explain(namespace, "--layers", offered)))
                    .as(context)
                    .isEqualTo(map.toMap());
        });
    }

    private static void checkRoutes(String namespace, Map<String, LayeredMap> running, String context)
            throws Exception {
        LayerListsView lists = get("layer-lists/" + namespace + "?masked=true", LayerListsView.class);
        for (Map.Entry<String, LayeredMap> application : running.entrySet()) {
            String target = listOf(application.getKey(), lists).stream()
                    .collect(Collectors.joining("&layer=", namespace + "?masked=true&layer=", ""));
            Map<String, String> expected = application.getValue().toMap();
            Map<String, String> entries = new TreeMap<>();
            get("entries/" + target, EntryPage.class)
                    .entries()
                    .forEach(entry -> entries.put(
                            entry.key(),
                            entry.value().equals("<sealed>") ? value(entry.layer(), entry.key()) : entry.value()));

            assertThat(entries).as(context).isEqualTo(expected);
            assertThat(get("layers/" + target.replace("masked=true&", ""), LayersView.class)
                            .values())
                    .as(context)
                    .containsOnlyKeys(expected.keySet())
                    .allSatisfy((key, value) -> assertThat(value.equals(expected.get(key)))
                            .isNotEqualTo(expected.get(key).startsWith("vault/")));
        }
    }

    private static List<String> listOf(String application, LayerListsView running) {
        List<LayerListView> own = running.lists().stream()
                .filter(list -> list.applications().contains(application))
                .toList();
        assertThat(own).hasSize(1);
        return own.get(0).layers();
    }

    /** Returns a namespace below that root, after giving random keys to all layers that it may have. */
    private static String fillLayers(String root, Random random) {
        String namespace = root + (random.nextInt(3) == 0 ? "/orders" : "/shop/orders");
        Stream.concat(LayerList.usual(namespace).stream(), shared(namespace)).forEach(layer -> fill(layer, random));
        return namespace;
    }

    private static Stream<String> shared(String namespace) {
        String root = namespace.substring(0, namespace.indexOf('/'));
        return Stream.of("R/kafka", "R/shared/db", "defaults/R", "vault/R", "vault/R/db")
                .map(name -> name.replace("R", root));
    }

    private static List<String> randomList(String namespace, Random random) {
        List<String> layers = new ArrayList<>(LayerList.usual(namespace));
        shared(namespace)
                .filter(layer -> random.nextInt(5) < 2)
                .forEach(layer -> layers.add(random.nextInt(1, layers.size() + 1), layer));
        return layers;
    }

    private static void fill(String layer, Random random) {
        Map<String, String> values = KEYS.stream()
                .filter(key -> random.nextInt(4) == 0)
                .collect(Collectors.toMap(key -> key, key -> value(layer, key)));
        // Forced, since the readers must agree on broken lists too.
        voter().map(layer).force().importValues(values, ImportMode.REPLACE).join();
    }

    private static String value(String layer, String key) {
        return layer + " " + key;
    }

    private static Map<String, String> valuesOf(Explained shown) {
        return shown.values().stream()
                .collect(Collectors.toMap(
                        Value::key, each -> each.sealed() ? value(each.layer(), each.key()) : each.value()));
    }

    private static LayeredMap read(Confab application, List<String> layers) {
        application.sync().join();
        return application.layered(layers.get(0).split("/", -1)).withLayers(layers);
    }

    private static Explained explain(String... arguments) {
        Ended ended = run(Stream.concat(Stream.of("explain", "--json"), Stream.of(arguments))
                .toArray(String[]::new));
        assertThat(ended.exitCode()).as(ended.toString()).isZero();
        return JsonObject.parse(ended.out()).as(Explained.class);
    }

    private static Ended run(String... arguments) {
        return ShopCluster.run("", false, cluster.urlEnvironment(), arguments);
    }

    private static <T extends Record> T get(String target, Class<T> answer) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://" + cluster.apis().get(0) + "/v1/" + target))
                .header(
                        "Authorization",
                        "Bearer " + Files.readString(cluster.home().resolve("token")))
                .timeout(PATIENCE)
                .build();
        return JsonObject.parse(HTTP.send(request, HttpResponse.BodyHandlers.ofString(UTF_8))
                        .body())
                .as(answer);
    }

    private static Confab voter() {
        return cluster.all().get(0);
    }

    private static Confab application(String name, TestSealKey key) {
        Confab node = Confab.start(ConfabOptions.builder()
                        .cluster(cluster.name())
                        .node(name + "-node")
                        .label("application", name)
                        .listen(FreePorts.addresses(1).get(0))
                        .seeds(cluster.addresses())
                        .ephemeral()
                        .unseal("vault", key.key())
                        .build())
                .awaitReady(PATIENCE);
        Members.awaitHeard(cluster.all(), node);
        return node;
    }
}
