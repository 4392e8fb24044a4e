package dev.confab.internal.framework;

import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.internal.gossip.transport.PortInUseException;
import dev.confab.internal.layers.NamespaceLabel;
import dev.confab.internal.node.Instance;
import dev.confab.internal.node.NodeAccess;
import dev.confab.internal.options.ClientProperties;
import dev.confab.internal.options.OptionSource;
import dev.confab.internal.options.OptionTable;
import dev.confab.internal.text.Log;
import dev.confab.internal.text.NativeImage;
import java.io.File;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Starts the node or the client that the properties {@code confab.*} describe. What is not set stays as {@link ConfabOptions} has it, but for name and
 * address: see {@link NodePlace}. Confined to one thread.
 */
public final class NodeLauncher {

    /** After that the log says what the node waits for, and a bundle is good enough. */
    private static final Duration SILENT_MAX = Duration.ofSeconds(5);

    private static final Duration READY_WITHIN = Duration.ofMinutes(1);
    private static final Duration LOG_PAUSE = Duration.ofSeconds(30);

    private final OptionSource source;
    private final Log log;
    private final ConfabOptions.Builder options = ConfabOptions.builder();
    private final String application;
    private final String node;
    private final @Nullable Duration readyWithin;
    private final Optional<RequestCheck> requestCheck;
    private final boolean hasFounders;
    private final Optional<ClientOptions> client;

    /** @throws IllegalArgumentException if a value is not one that the option takes; the message names the property */
    public NodeLauncher(OptionSource source, String application, Log log) {
        this.source = source;
        this.application = application;
        this.log = log;
        this.readyWithin = source.made("ready-within", () -> source.find("ready-within", Duration.class))
                .orElse(null);
        this.requestCheck =
                RequestCheck.parse(source.text(OptionTable.ERROR_RISE).orElse(""));
        this.client = ClientProperties.find(source);
        this.hasFounders = client.isEmpty() && hasFounders(source);
        this.node = client.isPresent() ? readClient(client.get()) : readNode();
        options.node(node);
        setApplicationLabel();
        if (client.isEmpty()) {
            source.text("namespace")
                    .ifPresent(name -> NamespaceLabel.set(options::label, String.join("/", name.split("/"))));
        }
    }

    /** Returns its name. */
    private String readClient(ClientOptions found) {
        ClientProperties.read(source, found, options);
        return source.text("node").orElseGet(() -> NodePlace.nameOf(application));
    }

    /** Returns its name. */
    private String readNode() {
        ClientProperties.refuseTokenWithoutCluster(source);
        try {
            OptionTable.read(source, options, true);
        } catch (IllegalArgumentException e) {
            throw lacksCertificate()
                    ? new IllegalArgumentException(e.getMessage() + ". " + ClientProperties.advice(source), e)
                    : e;
        }
        NodePlace place = hasFounders ? NodePlace.ofPod(known()) : NodePlace.of(known());
        place.listen().ifPresent(options::listen);
        return place.name();
    }

    private NodePlace.Known known() {
        return new NodePlace.Known(
                application,
                source.text("node").orElse(null),
                source.text("listen").orElse(null),
                source.text("advertise").orElse(null),
                source.text("discovery").orElse(null),
                source.findList("seeds").orElse(List.of()));
    }

    /** As on a developer's machine, with the file that the application has in its cluster. */
    private boolean lacksCertificate() {
        return source.text("tls.key-store")
                .or(() -> source.text("tls.certificate"))
                .filter(file -> !new File(file).exists())
                .isPresent();
    }

    /** What the node joins, or what the client reads. Applications with the same one and the same name can share it. */
    public String target() {
        return client.map(ClientOptions::toString)
                .orElseGet(() -> source.text("cluster").orElse("confab"));
    }

    public String node() {
        return node;
    }

    public boolean hasFounders() {
        return hasFounders;
    }

    /** Throws an {@link IllegalArgumentException} if they do not fit together. */
    public ConfabOptions options() {
        return options.build();
    }

    /** The application counts as starting until it adds its bean container to the node. */
    public Confab start() {
        return start(built -> (Confab) NodeAccess.CONFAB.get().startForBeans(built));
    }

    /** Starts it by that function. */
    public Confab start(Function<ConfabOptions, Confab> starter) {
        if (!namesCluster(source)) {
            throw new IllegalArgumentException("confab.seeds, confab.discovery or confab.client.url must say where the"
                    + " cluster is, but none is set. To be a cluster of one, set confab.single=true; to run without a"
                    + " port and a disk, set confab.in-memory=true");
        }
        try {
            return RequestCheck.configure(starter.apply(options()), requestCheck);
        } catch (PortInUseException e) {
            throw hasFounders ? e : NodePlace.explained(known(), e);
        }
    }

    /**
     * A missing variable must not give the application an empty cluster of its own, and so the defaults of its jar. What founders and a
     * client lack is reported when their options are read.
     */
    public static boolean namesCluster(OptionSource source) {
        return ClientProperties.hasOthers(source)
                || ClientProperties.hasUrlOrToken(source)
                || hasFounders(source)
                || source.flag("single", false);
    }

    private static boolean hasFounders(OptionSource source) {
        return source.made("founders", () -> source.find("founders", Integer.class))
                .isPresent();
    }

    /** Starts a node in memory with the values of a file or directory, which may be on the class path; with none for the empty text. */
    public static Confab startInMemory(String location, List<String> profiles) {
        String[] active = profiles.toArray(String[]::new);
        try {
            if (!location.startsWith("classpath:")) {
                String path = location.startsWith("file:")
                        ? new URI(location.replace(" ", "%20")).getSchemeSpecificPart()
                        : location;
                return path.isEmpty() ? Confab.startInMemory() : Confab.startInMemory(new File(path).toPath(), active);
            }
            return startFromResource(location.replaceFirst("classpath:/?", ""), active);
        } catch (IOException | URISyntaxException | IllegalStateException e) {
            throw new IllegalArgumentException("confab.initial-values is not usable: " + e.getMessage(), e);
        }
    }

    private static Confab startFromResource(String name, String[] profiles) throws IOException, URISyntaxException {
        URL url = Thread.currentThread().getContextClassLoader().getResource(name);
        if (url == null) {
            throw new IOException("classpath:" + name + " does not exist" + adviceForImage(name));
        } else if (url.openConnection() instanceof JarURLConnection entry) {
            try (FileSystem jar =
                    FileSystems.newFileSystem(Path.of(entry.getJarFileURL().toURI()))) {
                return Confab.startInMemory(jar.getPath("/" + entry.getEntryName()), profiles);
            }
        }
        try {
            return Confab.startInMemory(Path.of(url.toURI()), profiles);
        } catch (FileSystemNotFoundException e) { // a native image does not open its resources by itself
            try (FileSystem image = FileSystems.newFileSystem(url.toURI(), Map.of())) {
                return Confab.startInMemory(image.provider().getPath(url.toURI()), profiles);
            }
        }
    }

    private static String adviceForImage(String resource) {
        return NativeImage.isRunning()
                ? " in this native image; " + NativeImage.howToInclude(resource)
                        + ". For a directory, end the glob with /**"
                : "";
    }

    /** Waits until there is a configuration to read; throws an {@link IllegalStateException} if that takes too long. */
    public void awaitReady(Confab confab) {
        if (readyWithin == null && hasFounders) {
            awaitJoined(confab);
        } else {
            awaitReady(confab, Objects.requireNonNullElse(readyWithin, READY_WITHIN));
        }
    }

    /** With a copy on disk that takes as long as {@code confab.live-start-within} says. */
    private void awaitReady(Confab confab, Duration atMost) {
        Duration later = atMost.minus(SILENT_MAX);
        if (NodeAccess.CONFAB.get().instance(confab).isReady() || later.isNegative() || later.isZero()) {
            confab.awaitReady(atMost);
            return;
        }
        try {
            confab.awaitReady(SILENT_MAX);
        } catch (IllegalStateException e) {
            if (!(e.getCause() instanceof TimeoutException)) {
                throw e;
            }
            log.warn(
                    "{}; waiting for {} s more. To run without a cluster, set confab.in-memory=true{}",
                    e.getMessage(),
                    later.toSeconds(),
                    client.isPresent() ? "" : ". " + ClientProperties.advice(source));
            confab.awaitReady(later);
        }
    }

    /** Has no limit, because pods that give up in turn never meet. Ends if the node fails or is closed, or the thread is interrupted. */
    private void awaitJoined(Confab confab) {
        Instance node = NodeAccess.CONFAB.get().instance(confab);
        for (Duration wait = SILENT_MAX; !node.isReady(); wait = LOG_PAUSE) {
            try {
                node.awaitReady(wait);
            } catch (IllegalStateException e) {
                if (!(e.getCause() instanceof TimeoutException)) {
                    throw e;
                }
                log.warn("the application starts when its node is ready, which waits for: {}", node.waitsFor());
                if (wait.equals(SILENT_MAX)) {
                    log.warn("{}", ClientProperties.advice(source));
                }
            }
        }
        confab.awaitReady(READY_WITHIN); // gives the cluster a moment to confirm a copy from the disk
    }

    /** After the labels that are given, so that it takes no room from them. */
    private void setApplicationLabel() {
        if (application.isBlank()
                || source.map("labels", String.class, String.class).containsKey("application")) {
            return;
        }
        try {
            options.label("application", application);
        } catch (IllegalArgumentException e) {
            log.info(
                    "the application's name does not fit into the node's labels, so the label \"application\" is not set: {}",
                    e.getMessage());
        }
    }
}
