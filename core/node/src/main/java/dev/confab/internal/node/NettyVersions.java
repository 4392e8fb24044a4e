package dev.confab.internal.node;

import dev.confab.internal.text.Log;
import dev.confab.internal.text.Shortage;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLConnection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds jars of Netty 4.1 and 4.2 on one class path. Without a BOM, a build tool chooses the version of each jar separately, so adding Confab
 * can cause that. Such a mix may fail long after the start, and in the application's own code. Thread-safe.
 */
public final class NettyVersions {

    /** Of the class path that Confab is on. */
    public static final NettyVersions OWN = new NettyVersions(NettyVersions.class.getClassLoader());

    private static final Pattern MISMATCH = Pattern.compile(
            "(NoSuch(Method|Field)|AbstractMethod|IllegalAccess|IncompatibleClassChange)Error: .*io\\.netty\\.|NoClassDefFoundError: io/netty/");

    private static final String VERSION = ".version";
    private static final Log LOG = Log.of(NettyVersions.class);

    private final SortedMap<String, SortedSet<String>> jarsByVersion = new TreeMap<>();
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    NettyVersions(ClassLoader loader) {
        try {
            List<URL> files = Collections.list(loader.getResources("META-INF/io.netty.versions.properties"));
            if (mayBeMixed(files)) {
                for (URL file : files) {
                    read(file);
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            LOG.debug("cannot read the versions of Netty: {}", e.toString());
        }
    }

    /** Only jars with their version in the path count, so none needs to be opened if the paths agree. */
    private static boolean mayBeMixed(List<URL> files) {
        Set<String> minorVersions = new TreeSet<>();
        Matcher version = Pattern.compile("-4\\.\\d+").matcher(files.toString());
        while (version.find()) {
            minorVersions.add(version.group());
        }
        return minorVersions.size() > 1;
    }

    /** Netty's own {@code Version} would also count libraries that have a relocated Netty inside, since they keep this file. */
    private void read(URL file) throws IOException {
        Properties properties = new Properties();
        URLConnection connection = file.openConnection();
        connection.setUseCaches(false); // the JDK would keep the jar open after the application is undeployed
        try (InputStream in = connection.getInputStream()) {
            properties.load(in);
        }
        for (String key : properties.stringPropertyNames()) {
            String version = properties.getProperty(key);
            if (key.endsWith(VERSION) && version.startsWith("4.")) {
                String jar = key.substring(0, key.length() - VERSION.length());
                if (file.getPath().contains(jar + "-" + version)) {
                    jarsByVersion
                            .computeIfAbsent(version, any -> new TreeSet<>())
                            .add(jar);
                }
            }
        }
    }

    /**
     * Runs the start of a node, and warns of a mix before the first one.
     *
     * @throws IllegalStateException with the remedy, if a class cannot be linked because of a mix
     */
    public <T> T checkAndRun(Supplier<T> start) {
        if (isMixed() && !hasWarned.getAndSet(true)) {
            LOG.warn("{}", advice(jarsByVersion));
        }
        try {
            return start.get();
        } catch (LinkageError e) {
            if (isMixed()) {
                throw new IllegalStateException(advice(jarsByVersion), e);
            }
            throw new IllegalStateException(advice(mismatchInNetty(e).orElseThrow(() -> e)), e);
        }
    }

    /** In a fat jar, nothing but such a failure shows a mix. Of an initializer that failed on another thread, the JVM keeps only the text. */
    private static Optional<Throwable> mismatchInNetty(LinkageError failure) {
        return Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(Shortage.CAUSES_MAX)
                .filter(cause -> MISMATCH.matcher(cause.toString()).find())
                .findFirst();
    }

    private boolean isMixed() {
        return jarsByVersion.size() > 1
                && !jarsByVersion.firstKey().regionMatches(0, jarsByVersion.lastKey(), 0, "4.1.".length());
    }

    private static String advice(Object found) {
        return "the class path mixes versions of Netty that do not work together, or lacks one of its jars. That can also break the"
                + " application's own clients and servers. Confab brings 4.2 and also works with 4.1: exclude none of its jars, and import"
                + " io.netty:netty-bom in the version that the application had without Confab (in Gradle as enforcedPlatform). Found: "
                + found;
    }
}
