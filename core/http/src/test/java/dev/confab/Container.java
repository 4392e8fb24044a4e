package dev.confab;

import dev.confab.gossip.transport.ClusterSecret;
import dev.confab.model.ImportMode;
import dev.confab.settings.Default;
import dev.confab.settings.Setting;
import dev.confab.settings.ValueType;
import dev.confab.source.FileSourceOptions;
import dev.confab.watch.Subscription;
import dev.confab.watch.Watch;
import java.io.File;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** A container that deploys an application with a class loader of its own, undeploys it, and lives on. */
final class Container {

    private static final int TRIES = 100;

    private Container() {}

    /** What belongs to the container. */
    enum Shared {
        NOTHING,
        LIBRARY,
        NODE
    }

    /** Takes a folder and what is {@link Shared}. Ends with 0 when the application's class loader is gone, with 1 if something refers to it. */
    public static void main(String[] arguments) throws Exception {
        Path home = Path.of(arguments[0]);
        Shared shared = Shared.valueOf(arguments[1]);
        WeakReference<ClassLoader> application = shared == Shared.NODE
                ? redeploy(startNode(home))
                : deploy(Application.class, home, shared == Shared.LIBRARY);
        for (int i = 0; i < TRIES && application.get() != null; i++) {
            System.gc();
            Thread.sleep(50);
        }
        System.exit(application.get() == null ? 0 : 1);
    }

    /** With the first deployment the node links records of its own, after which the JDK no longer refers to the application's. */
    private static WeakReference<ClassLoader> redeploy(Confab node) throws Exception {
        deploy(Application.Guest.class, node, true);
        return deploy(Application.Guest.class, node, true);
    }

    private static Confab startNode(Path home) {
        return Confab.start(ConfabOptions.builder()
                        .listen("127.0.0.1:0")
                        .dataDirectory(home)
                        .build())
                .awaitReady(Duration.ofSeconds(30));
    }

    private static <T> WeakReference<ClassLoader> deploy(
            Class<? extends Consumer<T>> type, T argument, boolean isConfabShared) throws Exception {
        Thread worker = Thread.currentThread();
        ClassLoader containers = worker.getContextClassLoader();
        try (URLClassLoader loader = isConfabShared
                ? new ApplicationOnly()
                : new URLClassLoader(classPath(), ClassLoader.getPlatformClassLoader())) {
            worker.setContextClassLoader(loader);
            @SuppressWarnings("unchecked")
            Consumer<T> application = (Consumer<T>)
                    loader.loadClass(type.getName()).getConstructor().newInstance();
            application.accept(argument);
            return new WeakReference<>(loader);
        } finally {
            worker.setContextClassLoader(containers);
        }
    }

    /** Takes Confab from the container, and only the application's classes from its own files. */
    private static final class ApplicationOnly extends URLClassLoader {

        private ApplicationOnly() throws MalformedURLException {
            super(classPath(), ClassLoader.getSystemClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean isResolved) throws ClassNotFoundException {
            synchronized (getClassLoadingLock(name)) {
                boolean isOwn = name.startsWith(Application.class.getName()) && findLoadedClass(name) == null;
                return isOwn ? findClass(name) : super.loadClass(name, isResolved);
            }
        }
    }

    private static URL[] classPath() throws MalformedURLException {
        List<URL> urls = new ArrayList<>();
        for (String part : System.getProperty("java.class.path").split(File.pathSeparator)) {
            urls.add(Path.of(part).toUri().toURL());
        }
        return urls.toArray(URL[]::new);
    }

    /** What runs from its deployment to its end. */
    public static final class Application implements Consumer<Path> {

        /** A part of its configuration. */
        public record Http(int port, Duration timeout) {
            public Http() {
                this(80, Duration.ofSeconds(1));
            }
        }

        /** The same, as an interface. */
        public interface Look {
            @Default("80")
            int port();
        }

        public enum Level {
            LOW,
            HIGH
        }

        /** Records within records. */
        public record Routes(Set<Http> all, Map<String, Level> levels) {
            public Routes() {
                this(Set.of(), Map.of());
            }
        }

        /** The application on a node that outlives it. It closes its subscriptions and drops its settings. */
        public static final class Guest implements Consumer<Confab> {
            @Override
            public void accept(Confab confab) {
                ConfigMap map = confab.map("web");
                List<Setting<?>> settings = List.of(
                        map.bind("http", Http.class),
                        map.bind("http", Look.class),
                        map.bind("routes", Routes.class),
                        map.setting("level", Level.class, Level.LOW),
                        map.setting("level", ValueType.listOf(Level.class), List.of()),
                        map.setting("http.port", Integer.class, 1).map(port -> new Http(port, Duration.ZERO)));
                List<Subscription> subscriptions = new ArrayList<>();
                subscriptions.add(map.listen(Watch.namespace().withPresent(), event -> {}));
                settings.forEach(setting -> subscriptions.add(setting.onChange((before, now) -> {})));
                for (String port : List.of("1", "2", "not a number")) {
                    map.importValues(
                                    Map.of(
                                            "http.port",
                                            port,
                                            "level",
                                            "high",
                                            "routes.all[0].port",
                                            port,
                                            "routes.levels.a",
                                            "low"),
                                    ImportMode.MERGE)
                            .join();
                }
                confab.usage("web").join();
                subscriptions.forEach(Subscription::close);
            }
        }

        @Override
        public void accept(Path home) {
            ConfabOptions options = ConfabOptions.builder()
                    .listen("127.0.0.1:0")
                    .dataDirectory(home.resolve("data"))
                    .secret(ClusterSecret.of(new byte[32]))
                    .statusPage("127.0.0.1:0")
                    .build();
            try (Confab confab = Confab.start(options).awaitReady(Duration.ofSeconds(30))) {
                ConfigMap map = confab.map("web");
                Setting<Http> http = map.bind("http", Http.class);
                http.onChange((before, now) -> {});
                map.bind("http", Look.class).get().port();
                map.listen(Watch.namespace(), event -> {});
                map.put("http.port", "8080").join();
                map.importFile(file(home), ImportMode.MERGE).join();
                confab.sync().join();
                follow(confab);
                confab.layered("web", "eu").get("http.port");
                confab.publishFrom(FileSourceOptions.file(home.resolve("web.json"), "web", ImportMode.MERGE)
                        .build());
                confab.backup(home.resolve("backup"));
            }
        }

        /** Another node of the same application writes through the first one. */
        private static void follow(Confab voter) {
            ConfabOptions options = ConfabOptions.builder()
                    .node("follower")
                    .seeds(voter.status().address())
                    .secret(ClusterSecret.of(new byte[32]))
                    .build();
            try (Confab follower = Confab.start(options).awaitReady(Duration.ofSeconds(30))) {
                follower.map("web").put("http.port", "8081").join();
            }
        }

        private static Path file(Path home) {
            try {
                return Files.writeString(home.resolve("web.json"), "{\"http\": {\"timeout\": \"2s\"}}");
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
