package dev.confab.internal.client;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.confab.Confab;
import dev.confab.Freshness;
import dev.confab.Overrides;
import dev.confab.Recovery;
import dev.confab.Requests;
import dev.confab.access.Credential;
import dev.confab.format.FormatLimits;
import dev.confab.history.HistoryRange;
import dev.confab.model.ImportMode;
import dev.confab.runtime.UntrustedCopies;
import dev.confab.schema.Rule;
import dev.confab.settings.Decoders;
import dev.confab.settings.Default;
import dev.confab.settings.FlagResult;
import dev.confab.settings.Origin;
import dev.confab.settings.Subject;
import dev.confab.settings.ValueType;
import dev.confab.source.FileSourceOptions;
import dev.confab.watch.Subscription;
import dev.confab.watch.Watch;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls every public method that an application can reach on a client. Each is listed here as working or as refused. */
@Tag("cluster")
@Tag("slow")
final class ClientMethodsTest {

    private static final Set<String> WORKING = methods("""
            Confab: as(String) awaitAtLeast awaitListeners awaitLive awaitReady check connection freshness head isClient
            Confab: isServingBundle layered listenToConnection listenToRejections map metrics requests schema status toString token
            Author: as force map name schema toString
            ConfigMap: as because bind bounded explain export exportFile get isSealed list listen name optional setting
            ConfigMap: flag force size toMap toString versioned within
            LayeredMap: bind explain get listen name namespaces optional overriddenBy setting size toMap toString versioned
            LayeredMap: flag withLayers
            ConfigList: items records toString
            ConfigSchema: as because describe force ifRevision rule rules toString within
            Setting: close follow get map onChange origin reading toString version
            Flag: close explain get onChange origin toString
            ConfabMetrics: prometheusText
            """);

    private static final Set<String> REFUSED = methods("""
            Confab: access as(Credential) at audit awaitApplied awaitHistory backup bundle cancel changeLimit demote
            Confab: diff findNewestCopy inspect leader listenToPeers namespaces peers pending pendingRestarts promote
            Confab: publishFrom recover reset restore rollback rollout rollouts sealedPrefixes sealing sync transaction
            Confab: transferLeadership upgradeRules usage vanishedNodes
            Author: access cancel changeLimit demote promote rollback rollout sealing transaction transferLeadership
            Author: upgradeRules
            ConfigMap: at compareAndSet diff dryRunImport history importFile importIfRevision importValues label labels
            ConfigMap: moveLabel previewImport put putIfAbsent putIfChanged remove removeIf removeLabel rollback
            ConfigList: put remove removeItem renumber
            ConfigSchema: breaches dryRun dryRunReplace remove replace set
            """);

    /** They make or end an instance, or depend on how it was made; {@link ClientStartTest} and {@code EnvironmentStartTest} cover them. */
    private static final Set<String> NOT_CALLED = methods("""
            Confab: close layers start startFromEnvironment startInMemory
            Setting: of
            Flag: of
            """);

    /** What working methods return besides records and enums, and has no way back to the client. */
    private static final Set<Class<?>> PLAIN =
            Set.of(Subscription.class, Rule.class, Freshness.class, Origin.class, FlagResult.class, Requests.class);

    @TempDir
    static Path home;

    private static SingleVoter cluster;
    private static Confab client;

    public record Pool(@Default("1") int size) {}

    @BeforeAll
    static void start() throws IOException {
        cluster = new SingleVoter(home);
        Confab voter = cluster.start(cluster.voter("voter"));
        voter.map("prod").put("prod.size", "1").join();
        voter.map("prod/neighbour").put("size", "2").join();
        client = cluster.start(cluster.client());
        Files.writeString(home.resolve("values.properties"), "a=1\n");
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    @Test
    void shouldWorkOrRefuseAtOnce() {
        List<Object> reachable = List.of(
                client,
                client.as("ann"),
                client.map("prod"),
                client.layered("prod"),
                client.map("prod").list("hosts"),
                client.schema("prod"),
                client.map("prod").setting("size", Integer.class, 0),
                client.map("prod").flag("on", Boolean.class, false),
                client.metrics());
        List<Class<?>> types =
                reachable.stream().<Class<?>>map(Object::getClass).toList();
        Set<String> found = new TreeSet<>();
        SoftAssertions softly = new SoftAssertions();
        for (Object target : reachable) {
            for (Method method : target.getClass().getMethods()) {
                if (method.getDeclaringClass() == Object.class) {
                    continue;
                }
                String name = nameOf(target, method);
                found.add(name);
                if (WORKING.contains(name)) {
                    softly.assertThat(call(target, method)).as("%s", method).isNull();
                    softly.assertThat(apiTypesIn(method.getGenericReturnType()))
                            .as("what %s returns, whose methods must be called too", method)
                            .allMatch(type ->
                                    types.contains(type) || PLAIN.contains(type) || type.isRecord() || type.isEnum());
                } else if (REFUSED.contains(name)) {
                    softly.assertThat(String.valueOf(call(target, method)))
                            .as("%s", method)
                            .matches(".*UnsupportedOperationException: .*(is a client of|a client has only).*");
                } else {
                    softly.assertThat(NOT_CALLED).as("%s is in no list", method).contains(name);
                }
            }
        }
        softly.assertThat(found).containsAll(WORKING).containsAll(REFUSED).containsAll(NOT_CALLED);
        softly.assertAll();
    }

    @Test
    void shouldNotLetANamespaceOutsideItsLayersLookEmpty() {
        List<Runnable> reads = List.of(
                () -> client.map("prod/neighbour"),
                () -> client.as("ann").map("prod/neighbour"),
                () -> client.schema("prod/neighbour"),
                () -> client.layered("prod", "neighbour"),
                () -> client.layered("prod", "orders", "neighbour"),
                () -> client.layered("prod").withLayers("prod", "prod/neighbour", "global"));

        assertThat(reads)
                .allSatisfy(read -> assertThatThrownBy(read::run)
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageMatching(
                                "a client holds only its layers prod/orders, prod, global, and not .*neighbour.*"));
    }

    /** Returns what the method has thrown, or null. A future must succeed, since a refusal has to be thrown. */
    private static Throwable call(Object target, Method method) {
        Object[] arguments = Stream.of(method.getParameterTypes())
                .map(type -> argument(method, type))
                .toArray();
        try {
            method.setAccessible(true);
            if (method.invoke(target, arguments) instanceof CompletableFuture<?> future) {
                return catchThrowable(() -> future.get(PATIENCE.toSeconds(), TimeUnit.SECONDS));
            }
            return null;
        } catch (InvocationTargetException e) {
            return e.getCause();
        } catch (IllegalAccessException e) {
            return e;
        }
    }

    private static Object argument(Method method, Class<?> type) {
        if (method.getName().equals("force")) {
            return type.isArray() ? new String[0] : "plaintext";
        }
        return switch (type.getSimpleName()) {
            case "String" ->
                method.getName().equals("awaitAtLeast") ? client.token().toString() : "prod";
            case "String[]" ->
                method.getName().equals("withLayers") ? new String[] {"prod", "global"} : new String[] {"prod"};
            case "List" -> List.of("prod", "global");
            case "Map" -> Map.of("a", "1");
            case "int" -> 1;
            case "long" -> 1L;
            case "double" -> 1.0;
            case "Object" -> "fallback";
            case "Class" -> method.getName().equals("bind") ? Pool.class : String.class;
            case "Record" -> new Pool(1);
            case "Duration" -> PATIENCE;
            case "Instant" -> Instant.EPOCH;
            case "Path" -> home.resolve("values.properties");
            case "Charset" -> StandardCharsets.UTF_8;
            case "ConfabOptions" ->
                cluster.client().dataDirectory(home.resolve("client")).build();
            case "Credential" -> Credential.jwt(SingleVoter.TOKEN);
            case "Decoders" -> Decoders.of(URI.class, URI::create);
            case "FileSourceOptions" ->
                FileSourceOptions.file(home.resolve("values.properties"), "prod", ImportMode.MERGE)
                        .build();
            case "FormatLimits" -> FormatLimits.DEFAULTS;
            case "HistoryRange" -> HistoryRange.last(1);
            case "Overrides" -> Overrides.of(Map.of("a", "1"));
            case "Pending" -> null; // a client has none
            case "Recovery" -> Recovery.look();
            case "Rule[]" -> new Rule[] {Rule.of("a").required().build()};
            case "Subject" -> Subject.of("ann");
            case "Token" -> client.token();
            case "UntrustedCopies" -> UntrustedCopies.refuse();
            case "ValueType" -> ValueType.of(String.class);
            case "Watch" -> Watch.namespace();
            default ->
                type.isEnum()
                        ? type.getEnumConstants()[0]
                        : Proxy.newProxyInstance(
                                type.getClassLoader(), new Class<?>[] {type}, (proxy, called, with) -> "anything");
        };
    }

    private static Stream<Class<?>> apiTypesIn(Type type) {
        if (type instanceof ParameterizedType generic) {
            return Stream.concat(Stream.of(generic.getRawType()), Stream.of(generic.getActualTypeArguments()))
                    .flatMap(ClientMethodsTest::apiTypesIn);
        }
        return type instanceof Class<?> plain && plain.getName().startsWith("dev.confab.")
                ? Stream.of(plain)
                : Stream.empty();
    }

    /** Names the first parameter only if the overloads differ. */
    private static String nameOf(Object target, Method method) {
        String name = target.getClass().getSimpleName() + "." + method.getName();
        return name.equals("Confab.as") ? name + "(" + method.getParameterTypes()[0].getSimpleName() + ")" : name;
    }

    private static Set<String> methods(String lines) {
        return lines.lines()
                .map(line -> line.split(": ", 2))
                .flatMap(parts -> Stream.of(parts[1].split(" ", -1)).map(method -> parts[0] + "." + method))
                .collect(Collectors.toSet());
    }
}
