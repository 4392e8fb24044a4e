package dev.confab.cli;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.ConfigMap;
import dev.confab.Durability;
import dev.confab.access.Grant;
import dev.confab.access.Right;
import dev.confab.cli.client.HttpEndpoint;
import dev.confab.cli.client.UrlSettings;
import dev.confab.fixtures.FreePorts;
import dev.confab.history.HistoryOptions;
import dev.confab.http.HttpApi;
import dev.confab.internal.client.Destination;
import dev.confab.testing.Members;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ClassTemplateInvocationContext;
import org.junit.jupiter.api.extension.ClassTemplateInvocationContextProvider;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/**
 * Voters on loopback in this JVM, one cluster for all tests of a class, and the commands that are run against it. A class with
 * {@code @ClassTemplate} runs twice: with commands that are members, and through a URL of a second cluster.
 */
final class ShopCluster implements BeforeAllCallback, ClassTemplateInvocationContextProvider {

    static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final String LOGIN = System.getProperty("user.name");
    private static final Pattern FOR_MEMBERS = Pattern.compile("sealing set .*|backup .*");

    private final int votersForMembers;
    private final int votersBehindUrl;
    private Nodes nodes;
    private boolean isThroughUrl;

    private ShopCluster(int votersForMembers, int votersBehindUrl) {
        this.votersForMembers = votersForMembers;
        this.votersBehindUrl = votersBehindUrl;
    }

    /** For tests that need no second voter, and in which few commands join. Three voters take two seconds longer to start and close. */
    static ShopCluster ofOne() {
        return new ShopCluster(1, 1);
    }

    /** For tests that need no second voter, and in which many commands join: a node serves only four newcomers in two seconds. */
    static ShopCluster ofThreeOrOneBehindUrl() {
        return new ShopCluster(3, 1);
    }

    static ShopCluster ofThree() {
        return new ShopCluster(3, 3);
    }

    /** What came of a command. Immutable. */
    record Ended(int exitCode, String out, String err) {}

    /** The nodes themselves, closed by JUnit after the last test that uses them. */
    record Nodes(Path home, List<String> addresses, List<String> apis, List<Confab> all) implements AutoCloseable {

        static Nodes start(int count) {
            return start(count, HistoryOptions.DEFAULT);
        }

        static Nodes start(int count, HistoryOptions history) {
            try {
                Path home = Files.createTempDirectory("confab-cli");
                List<String> free = FreePorts.addresses(2 * count);
                Files.writeString(home.resolve("token"), UUID.randomUUID().toString());
                Nodes nodes =
                        new Nodes(home, free.subList(0, count), free.subList(count, 2 * count), new ArrayList<>());
                for (int i = 0; i < count; i++) {
                    nodes.startNode(i, history);
                }
                Members.awaitFounded(nodes.all());
                return nodes;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** Each has its own, since a cluster still calls the ports of commands that have left, which another may have by then. */
        String name() {
            return "shop-" + Integer.toHexString(home.hashCode());
        }

        /** Starts the node of that address, also again after it was closed. */
        Confab startNode(int index) {
            return startNode(index, HistoryOptions.DEFAULT);
        }

        private Confab startNode(int index, HistoryOptions history) {
            String name = "orders-" + (index + 1);
            Confab node = Confab.start(ConfabOptions.builder()
                    .cluster(name())
                    .node(name)
                    .listen(addresses.get(index))
                    .seeds(addresses)
                    .httpApi(HttpApi.on(apis.get(index))
                            .token(LOGIN, home.resolve("token"), Right.SCHEMA, Grant.EVERYTHING))
                    .dataDirectory(home.resolve(name))
                    .history(history)
                    .durability(Durability.PROCESS)
                    .electionTimeout(Duration.ofSeconds(2)) // a busy machine is no reason to elect another leader
                    .build());
            all.add(node);
            return node;
        }

        /** How the command line finds them. */
        Map<String, String> environment() {
            return Map.of(
                    "CONFAB_CLUSTER", name(), "CONFAB_SEEDS", String.join(",", addresses), "HOME", home.toString());
        }

        /** How the command line reaches the first of them without joining. */
        Map<String, String> urlEnvironment() {
            return Map.of(
                    "CONFAB_URL",
                    "http://" + apis.get(0),
                    "CONFAB_TOKEN_FILE",
                    home.resolve("token").toString(),
                    "HOME",
                    home.toString());
        }

        /** The API of the first. */
        HttpEndpoint endpoint() {
            String url = "http://" + apis.get(0);
            return new HttpEndpoint(
                    Destination.of(URI.create(url)),
                    new UrlSettings(url, new ConnectionSettings(Map.of(), urlEnvironment(), Map.of())),
                    PATIENCE);
        }

        @Override
        public void close() throws IOException {
            all.forEach(Confab::close);
            try (Stream<Path> files = Files.walk(home)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        use(context, false);
    }

    @Override
    public boolean supportsClassTemplate(ExtensionContext context) {
        return true;
    }

    @Override
    public Stream<ClassTemplateInvocationContext> provideClassTemplateInvocationContexts(ExtensionContext context) {
        return Stream.of(false, true).map(throughUrl -> new ClassTemplateInvocationContext() {
            @Override
            public String getDisplayName(int index) {
                return throughUrl ? "through a URL" : "as a member";
            }

            @Override
            public void prepareInvocation(ExtensionContext invocation) {
                use(invocation, throughUrl);
            }
        });
    }

    private void use(ExtensionContext context, boolean throughUrl) {
        isThroughUrl = throughUrl;
        int voters = throughUrl ? votersBehindUrl : votersForMembers;
        nodes = context.getStore(Namespace.GLOBAL)
                .getOrComputeIfAbsent(List.of(Nodes.class, throughUrl), key -> Nodes.start(voters), Nodes.class);
    }

    boolean isThroughUrl() {
        return isThroughUrl;
    }

    /** The author that the history has for {@code --as name}. */
    String author(String name) {
        return isThroughUrl ? name + " (via " + LOGIN + ")" : name;
    }

    String name() {
        return nodes.name();
    }

    Map<String, String> memberEnvironment() {
        return nodes.environment();
    }

    Map<String, String> urlEnvironment() {
        return nodes.urlEnvironment();
    }

    List<String> seeds() {
        return nodes.addresses();
    }

    /** A namespace as the first node has it. */
    ConfigMap map(String namespace) {
        return nodes.all().get(0).map(namespace).as("alice");
    }

    /** Runs that with one more node. Returns when all know that it is gone, since other tests count the nodes. */
    void withFollower(ConfabOptions.Builder options, Consumer<Confab> test) {
        Confab follower = Confab.start(options.cluster(name()).seeds(seeds()).build());
        try (follower) {
            Members.awaitHeard(nodes.all(), follower.awaitReady(PATIENCE));
            test.accept(follower);
        }
        Members.awaitGone(nodes.all(), follower);
    }

    Confab node() {
        return nodes.all().get(0);
    }

    Map<String, String> environment(String... arguments) {
        return isThroughUrl && !FOR_MEMBERS.matcher(String.join(" ", arguments)).matches()
                ? nodes.urlEnvironment()
                : nodes.environment();
    }

    /** Runs a command as from a script. */
    Ended run(String... arguments) {
        return run("", false, environment(arguments), arguments);
    }

    /** Runs a command on a terminal on which somebody types that. */
    Ended type(String typed, String... arguments) {
        return run(typed, true, environment(arguments), arguments);
    }

    /** Runs a command to which that is piped. */
    Ended pipe(String piped, String... arguments) {
        return run(piped, false, environment(arguments), arguments);
    }

    /** Runs a command on a terminal, and answers its question with yes after that has happened. */
    Ended agreeAfter(Runnable meanwhile, String... arguments) {
        return agreeAfter(meanwhile, environment(arguments), arguments);
    }

    static Ended agreeAfter(Runnable meanwhile, Map<String, String> environment, String... arguments) {
        InputStream answer = new ByteArrayInputStream("y\n".getBytes(StandardCharsets.UTF_8)) {
            @Override
            public synchronized int read(byte[] bytes, int offset, int length) {
                if (pos == 0) {
                    meanwhile.run();
                }
                return super.read(bytes, offset, length);
            }
        };
        return run(answer, true, environment, arguments);
    }

    static Ended run(String in, boolean isTerminal, Map<String, String> environment, String... arguments) {
        return run(new ByteArrayInputStream(in.getBytes(StandardCharsets.UTF_8)), isTerminal, environment, arguments);
    }

    private static Ended run(InputStream in, boolean isTerminal, Map<String, String> environment, String... arguments) {
        return run(in, new ByteArrayOutputStream(), isTerminal, environment, arguments);
    }

    /** The caller can read the output while the command runs. */
    static Ended run(
            InputStream in,
            ByteArrayOutputStream out,
            boolean isTerminal,
            Map<String, String> environment,
            String... arguments) {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Scanner typed = new Scanner(in, StandardCharsets.UTF_8);
        Console console = new Console(
                in,
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                isTerminal,
                prompt -> typed.hasNextLine() ? typed.nextLine() : "");
        int exitCode = ConfabCommand.run(console, environment, arguments);
        return new Ended(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }
}
