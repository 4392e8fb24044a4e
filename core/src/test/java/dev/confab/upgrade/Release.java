package dev.confab.upgrade;

import static org.junit.jupiter.api.Assumptions.abort;

import dev.confab.Confab;
import dev.confab.gossip.Discovery;
import dev.confab.internal.raft.Ledger;
import dev.confab.internal.servers.HttpFrontEnds;
import dev.confab.model.Limit;
import dev.confab.spring.Live;
import java.io.File;
import java.lang.module.ModuleDescriptor.Version;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The classes of Confab that a node runs with. Immutable.
 *
 * @param classPath also has the tests of this build and what Confab needs
 */
public record Release(String name, String classPath) {

    /** Whether the releases before the newest are tested too. */
    static final boolean ARE_ALL_TESTED = Boolean.getBoolean("confab.releases.all");

    /** The versions that cannot vote under the newest rules. */
    static final List<String> WITH_OLDER_RULES = List.of("0.1.0", "0.2.0", "0.3.0", "0.4.0");

    /** By which the folders of released jars are named; {@code .ci/earlier-releases} has the same. */
    private static final Map<String, String> COMMITS = Map.of(
            "0.1.0",
            "0030dca",
            "0.2.0",
            "aeda920",
            "0.3.0",
            "dafa3a5",
            "0.4.0",
            "0ef97a9",
            "0.5.0",
            "d642bbe",
            "0.6.0",
            "9a497a5a",
            "0.7.0",
            "e15ca8af",
            "0.8.0",
            "ccae47a9",
            "0.9.0",
            "b53c069b");

    private static final String NEWEST = "0.9.0";

    private static final List<Class<?>> ONE_OF_EACH_MODULE =
            List.of(Discovery.class, Limit.class, Ledger.class, Confab.class, HttpFrontEnds.class, Live.class);

    /** The newest released version, or all if {@link #ARE_ALL_TESTED}. */
    static Stream<String> versions() {
        return ARE_ALL_TESTED ? oldestFirst(COMMITS.keySet()) : Stream.of(NEWEST);
    }

    /** Sorts by number: as a text, 0.10.0 would come before 0.9.0. */
    static Stream<String> oldestFirst(Collection<String> versions) {
        return versions.stream().sorted(Comparator.comparing(Version::parse));
    }

    /** What this test runs with. */
    static Release thisBuild() {
        return new Release("new", System.getProperty("java.class.path"));
    }

    /**
     * The jars of that released version, from the folder in the system property {@code confab.releases}. If they are missing, the test
     * fails; without that property it is skipped.
     */
    public static Release released(String version) {
        List<String> path = new ArrayList<>(jars(version));
        List<String> thisBuild = ONE_OF_EACH_MODULE.stream().map(Release::place).toList();
        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry ->
                        !thisBuild.contains(Path.of(entry).toAbsolutePath().toString()))
                .forEach(path::add);
        return new Release("old", String.join(File.pathSeparator, path));
    }

    private static List<String> jars(String version) {
        String releases = System.getProperty("confab.releases");
        String advice = "use -Dconfab.releases=$(.ci/earlier-releases)";
        if (releases == null) {
            abort("this test needs the jars of " + version + "; " + advice);
        }
        Path folder = Path.of(releases, COMMITS.get(version)).toAbsolutePath();
        List<Path> jars = Stream.of("core", "gossip")
                .map(module -> folder.resolve("confab-" + module + "-" + version + ".jar"))
                .toList();
        if (!jars.stream().allMatch(Files::isRegularFile)) {
            throw new IllegalStateException("the jars of " + version + " are not in " + folder + "; " + advice);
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
