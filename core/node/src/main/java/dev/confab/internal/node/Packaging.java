package dev.confab.internal.node;

import com.github.benmanes.caffeine.cache.Caffeine;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/** Checks that the application has the jars that it needs, whole and in one version. Each failure names its remedy. */
public final class Packaging {

    private static final ClassLoader LOADER = Packaging.class.getClassLoader();

    private Packaging() {}

    /**
     * For each start.
     *
     * @throws IllegalStateException if Confab's jars have different versions, or classes were removed from them
     */
    public static void requireIntact() {
        versionOf("confab-client").ifPresent(Packaging::requireSameVersion);
        requireClassesOfCaffeine();
    }

    /**
     * For whatever needs the engine or Netty.
     *
     * @throws IllegalStateException if the application has only {@code confab-client}
     */
    public static void requireCore() {
        if (!hasClass("io.atomix.protocols.raft.RaftServer")) { // shading relocates this name too
            throw new IllegalStateException(
                    "this needs dev.confab:confab-core, but the application has confab-client, which runs only a"
                            + " client, or a node in memory without a status page or an HTTP API. Change that dependency, or make it a client:"
                            + " set confab.client.url and confab.client.token-file (in Java, ClientOptions), and remove the options of a node,"
                            + " such as seeds");
        }
    }

    /** These jars have the same classes, so the application would run some of each version. */
    private static void requireSameVersion(String client) {
        for (String artifact : List.of("confab-core", "confab-gossip")) {
            String version = versionOf(artifact).orElse(client);
            if (!version.equals(client)) {
                throw new IllegalStateException(
                        "the class path has confab-client " + client + " and " + artifact + " " + version
                                + ". Give them the same version, or exclude confab-client: confab-core has all of it");
            }
        }
    }

    private static Optional<String> versionOf(String artifact) {
        try (InputStream in = LOADER.getResourceAsStream("META-INF/maven/dev.confab/" + artifact + "/pom.properties")) {
            Properties properties = new Properties();
            if (in != null) {
                properties.load(in);
            }
            return Optional.ofNullable(properties.getProperty("version"));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * Caffeine loads the class WS by name, for weak keys. A later Caffeine may rename it, so if it is missing, building a cache decides.
     * That is too slow for every start.
     */
    private static void requireClassesOfCaffeine() {
        if (hasClass("com.github.benmanes.caffeine.cache.WS")) {
            return;
        }
        try {
            var unused = Caffeine.newBuilder().weakKeys().build();
        } catch (IllegalStateException e) {
            throw new IllegalStateException(
                    "classes that Caffeine loads by name are missing. If Maven Shade's minimizeJar has removed them, turn it off,"
                            + " or add filters that include ** for com.github.ben-manes.caffeine:caffeine and dev.confab:*",
                    e);
        }
    }

    private static boolean hasClass(String name) {
        try {
            Class.forName(name, false, LOADER);
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }
}
