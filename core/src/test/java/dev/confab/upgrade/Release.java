package dev.confab.upgrade;

import static org.junit.jupiter.api.Assumptions.abort;

import dev.confab.Confab;
import dev.confab.gossip.Discovery;
import dev.confab.internal.raft.Ledger;
import dev.confab.internal.servers.HttpFrontEnds;
import dev.confab.model.Limit;
import dev.confab.spring.Live;
import java.io.File;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * The classes of Confab that a node runs with. Immutable.
 *
 * @param classPath also has the tests of this build and what Confab needs
 */
public record Release(String name, String classPath) {

    /** The only released version that can share a cluster with this build. */
    private static final String PREVIOUS_VERSION = "1.1.0";

    /** Names the folder of its jars; {@code .ci/earlier-releases} has the same. */
    private static final String PREVIOUS_COMMIT = "e16b3fc15";

    private static final List<Class<?>> ONE_OF_EACH_MODULE =
            List.of(Discovery.class, Limit.class, Ledger.class, Confab.class, HttpFrontEnds.class, Live.class);

    /** What this test runs with. */
    static Release thisBuild() {
        return new Release("new", System.getProperty("java.class.path"));
    }

    /**
     * The jars of the previous release, from the folder in the system property {@code confab.releases}. If they are missing, the test
     * fails; without that property it is skipped.
     */
    public static Release previous() {
        List<String> path = new ArrayList<>(previousJars());
        List<String> thisBuild = ONE_OF_EACH_MODULE.stream().map(Release::place).toList();
        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry ->
                        !thisBuild.contains(Path.of(entry).toAbsolutePath().toString()))
                .forEach(path::add);
        return new Release("old", String.join(File.pathSeparator, path));
    }

    private static List<String> previousJars() {
        String releases = System.getProperty("confab.releases");
        String advice = "use -Dconfab.releases=$(.ci/earlier-releases)";
        if (releases == null) {
            abort("this test needs the jars of " + PREVIOUS_VERSION + "; " + advice);
        }
        Path folder = Path.of(releases, PREVIOUS_COMMIT).toAbsolutePath();
        List<Path> jars = Stream.of("core", "gossip")
                .map(module -> folder.resolve("confab-" + module + "-" + PREVIOUS_VERSION + ".jar"))
                .toList();
        if (!jars.stream().allMatch(Files::isRegularFile)) {
            throw new IllegalStateException(
                    "the jars of " + PREVIOUS_VERSION + " are not in " + folder + "; " + advice);
        }
        return jars.stream().map(Path::toString).toList();
    }

    private static String place(Class<?> type) {
        try {
            return Path.of(type.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString();
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }
}
