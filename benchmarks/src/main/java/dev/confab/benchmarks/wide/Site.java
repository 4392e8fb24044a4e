package dev.confab.benchmarks.wide;

import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.access.Right;
import dev.confab.benchmarks.Ports;
import dev.confab.format.ConfigFormat;
import dev.confab.http.HttpApi;
import dev.confab.model.ImportMode;
import dev.confab.schema.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One voter that serves the HTTP API. It has 50 namespaces, 5,000 keys from as many commits, and {@link #BIG}; all times the scale.
 * Confined to the main thread.
 */
final class Site {

    static final Duration PATIENCE = Duration.ofSeconds(60);

    /** Has 100 keys at every size, and so has each of the other nine applications of a team. */
    static final String APP = "prod/team1/app1";

    /** Has the keys of {@link #routes}. */
    static final String BIG = "prod/big/app";

    private static final String CLUSTER = "wide";
    private static final int KEYS_AN_APP = 100;

    private final Size size;
    private final Path home;
    private final String seed = Ports.freeAddress();
    private final Path tokenFile;
    private final Api api;
    private final Confab node;
    private int count;

    Site(Size size, Path home, UnaryOperator<ConfabOptions.Builder> tuning, UnaryOperator<HttpApi> apiTuning)
            throws IOException {
        this.size = size;
        this.home = home;
        String address = Ports.freeAddress();
        api = new Api("http://" + address, UUID.randomUUID().toString());
        tokenFile = Files.writeString(home.resolve("token"), api.token());
        node = Confab.start(tuning.apply(options("one", seed)
                        .dataDirectory(home.resolve("data"))
                        .httpApi(apiTuning.apply(served(address).console())))
                .build());
        size.run().add(node::close);
        node.awaitReady(PATIENCE);
        fillTeams();
        fill(BIG, routes("a"));
    }

    private ConfabOptions.Builder options(String name, String address) {
        return ConfabOptions.builder()
                .cluster(CLUSTER)
                .node(name)
                .listen(address)
                .seeds(seed)
                .writeDeadline(PATIENCE);
    }

    private HttpApi served(String address) {
        return HttpApi.on(address).token("me", tokenFile, Right.SCHEMA, "*");
    }

    private void fillTeams() {
        for (int i = 0; i < KEYS_AN_APP; i++) {
            String key = "service.part" + i / 10 + ".url-" + i % 10;
            String path = ".example/" + i;
            all(50 * scale(), app -> node.map(app(app)).put(key, "https://host" + app + path));
        }
    }

    /** The namespace of the application of that number. */
    static String app(int number) {
        return "prod/team" + number / 10 + "/app" + number % 10;
    }

    /** Starts that many writes at once, and waits for them. */
    static void all(int writes, IntFunction<CompletableFuture<?>> write) {
        CompletableFuture.allOf(IntStream.range(0, writes).mapToObj(write).toArray(CompletableFuture<?>[]::new))
                .join();
    }

    /** Returns the answer if it has that text. An empty answer would be fast. */
    static String expect(String text, String answer) {
        if (!answer.contains(text)) {
            throw new IllegalStateException("expected " + text + ", found " + answer);
        }
        return answer;
    }

    /** Returns the message of a request or command that has to fail with that text. */
    static String expectFailure(String text, Callable<?> call) throws Exception {
        Object answer;
        try {
            answer = call.call();
        } catch (IOException e) {
            return expect(text, String.valueOf(e.getMessage()));
        }
        throw new IllegalStateException("expected a failure with " + text + ", found " + answer);
    }

    int scale() {
        return size.scale();
    }

    Confab node() {
        return node;
    }

    Api api() {
        return api;
    }

    /** Returns a text that no call has returned before. It is a number. */
    String next() {
        return Integer.toString(++count);
    }

    long revision() {
        return node.sync().join();
    }

    void afterRow(Runnable action) {
        size.row().add(action);
    }

    /** Replaces the keys of the namespace. */
    Object fill(String namespace, Map<String, String> values) {
        return node.map(namespace).importValues(values, ImportMode.REPLACE).join();
    }

    /** Makes the newest commits the same at both sizes, whatever earlier rows have imported. */
    void commitSingleKeys(int commits) {
        all(commits, i -> node.map("prod/recent").put("k", next()));
    }

    /** 1,000 keys times the scale, as in a gateway's file: not sorted, with lists and placeholders. Many values depend on the mark. */
    Map<String, String> routes(String mark) {
        Map<String, String> values = new LinkedHashMap<>(Map.of("domain", "example"));
        for (int i = 0; i < 200 * scale(); i++) {
            String route = "gateway.routes.r" + i * 7919 % 10007;
            values.put(route + ".uri", "https://" + mark + i + ".${domain}/");
            values.put(route + ".weight", Integer.toString(i + mark.length()));
            values.put(route + ".readTimeout", i + "ms");
            values.put(route + ".paths[0]", "/" + mark + "/" + i);
            values.put(route + ".paths[1]", "/v2/" + i);
        }
        return values;
    }

    /** The same keys and values as before, in a new order. */
    Map<String, String> shuffled() {
        List<String> keys = new ArrayList<>(
                IntStream.range(0, 1_000 * scale()).mapToObj(i -> "key" + i).toList());
        Collections.shuffle(keys, new Random(++count));
        Map<String, String> values = new LinkedHashMap<>();
        keys.forEach(key -> values.put(key, "v"));
        return values;
    }

    /** Fills a new namespace with routes, five rules for patterns, and a rule for every twelfth key. Returns its name. */
    String withSchema() {
        String namespace = "prod/ruled" + next();
        fill(namespace, routes("a"));
        Stream<Rule> own = routes("a").keySet().stream()
                .filter(key -> key.endsWith("weight"))
                .limit(80L * scale())
                .map(key -> Rule.parse(key, "type=integer min=0 required description=\"The weight\""));
        Stream<Rule> patterns = Stream.of("*.uri", "*-timeout", "*.paths[*]", "db.*", "*.name")
                .map(key -> Rule.parse(key, "max-length=200"));
        node.schema(namespace)
                .replace(Stream.concat(own, patterns).toArray(Rule[]::new))
                .join();
        return namespace;
    }

    /** Fills a namespace with the flags {@code f0} and so on, 100 times the scale. Returns its name. */
    String withFlags() {
        fill(
                "prod/web",
                IntStream.range(0, 100 * scale())
                        .boxed()
                        .collect(
                                Collectors.toMap(i -> "flags.f" + i, i -> "true if tier = beta; true for 10%; false")));
        return "prod/web";
    }

    Path path(String name) {
        return home.resolve(name);
    }

    Path file(String name, String text) throws IOException {
        Files.createDirectories(path(name).getParent());
        return Files.writeString(path(name), text);
    }

    Path yaml(String name, Map<String, String> values) throws IOException {
        return file(name, ConfigFormat.YAML.renderInOrder(values));
    }

    /** Runs a command through the URL, as {@link CommandLine#run} does. */
    String byUrl(String line, Object... arguments) throws IOException, ReflectiveOperationException {
        return byUrlWith(tokenFile, line, arguments);
    }

    String byUrlWith(Path token, String line, Object... arguments) throws IOException, ReflectiveOperationException {
        return CommandLine.run(
                line,
                Stream.concat(
                                Stream.of(arguments),
                                Stream.of("--timeout=60s", "--url", api.url(), "--token-file", token))
                        .toArray());
    }

    /** Runs a command that joins the cluster. */
    String asMember(String line, Object... arguments) throws IOException, ReflectiveOperationException {
        return CommandLine.run(
                line,
                Stream.concat(
                                Stream.of(arguments),
                                Stream.of(
                                        "--timeout=60s",
                                        "--cluster",
                                        CLUSTER,
                                        "--seeds",
                                        seed,
                                        "--listen",
                                        Ports.freeAddress()))
                        .toArray());
    }

    /** Starts a client, which the caller closes. */
    Confab client(String urls, String namespace) {
        return ready(ConfabOptions.builder()
                .node("client" + next())
                .client(ClientOptions.of(urls, namespace).tokenFile(tokenFile)));
    }

    /** Starts a follower, which the caller closes. */
    Confab follower() {
        return ready(followerOptions());
    }

    /** Starts a follower that serves the HTTP API until the row ends, and returns its URL. */
    String secondUrl() {
        String address = Ports.freeAddress();
        afterRow(ready(followerOptions().httpApi(served(address)))::close);
        return "http://" + address;
    }

    private ConfabOptions.Builder followerOptions() {
        return options("follower" + next(), Ports.freeAddress()).ephemeral().historyOnDemand(true);
    }

    private static Confab ready(ConfabOptions.Builder options) {
        Confab started = Confab.start(options.build());
        try {
            return started.awaitReady(PATIENCE);
        } catch (RuntimeException e) {
            started.close();
            throw e;
        }
    }
}
