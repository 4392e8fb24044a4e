package dev.confab.packaged;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.confab.fixtures.FreePorts;
import dev.confab.fixtures.Programs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The jar as it is published, in JVMs of its own. Those that must start in silence have no flags. */
class PackagedJarIT {

    private static final Path JAR = Path.of(System.getProperty("confab.jar"));
    private static final Path IT = Path.of(System.getProperty("confab.it"));
    private static final Path TEST_CLASSES = Path.of("target/test-classes").toAbsolutePath();

    /** What JDK 24 and later print of the application's own Kryo; of ours there would be another name in it. */
    private static final Pattern WARNING_OF_THE_APPLICATION = Pattern.compile("""
            WARNING: A terminally deprecated method in sun.misc.Unsafe has been called
            WARNING: sun.misc.Unsafe::\\w+ has been called by com.esotericsoftware.kryo.unsafe.UnsafeUtil .*
            WARNING: Please consider reporting this to the maintainers of class com.esotericsoftware.kryo.unsafe.UnsafeUtil
            WARNING: sun.misc.Unsafe::\\w+ will be removed in a future release
            """);

    @TempDir
    private Path data;

    /** Proves that an application may bring another Kryo and another Guava, first on the class path. */
    @Test
    void shouldStartBesideAnApplicationWithItsOwnKryoAndGuava() throws Exception {
        // given
        ChildJvm child = ChildJvm.sameJdk()
                .startingQuickly()
                .withJarsOf(IT.resolve("before"))
                .with(JAR)
                .withJarsOf(IT.resolve("beside"))
                .withJarsOf(IT.resolve("log"))
                .with(TEST_CLASSES);

        // when
        ChildJvm.Ended ended =
                child.run(HostileApplication.class.getName(), NodeProgram.class.getName(), data.toString());

        // then
        assertThat(WARNING_OF_THE_APPLICATION.matcher(ended.err()).replaceAll(""))
                .isEmpty();
        assertThat(ended.out())
                .contains("Kryo of kryo-5.6.2.jar, Guava of guava-20.0.jar")
                .contains("Committed", "hello")
                .contains("the application is well");
        assertThat(ended.exitCode()).isZero();
    }

    @Test
    void shouldStartInSilenceOnThisJdk() throws Exception {
        expectSilence(ChildJvm.sameJdk());
    }

    @Test
    void shouldStartInSilenceOnJdk25() throws Exception {
        Optional<Path> home = ChildJvm.jdk25();
        Programs.assumeInstalled(home.isPresent(), "JDK 25; set JAVA25_HOME");
        expectSilence(ChildJvm.of(home.get()));
    }

    /** Proves that the optional library is neither inside the jar nor looked for under another name there. */
    @Test
    void shouldHoldValuesAgainstAJsonSchemaWhereItsLibraryIsBesideTheJarOnly() throws Exception {
        ChildJvm.Ended with =
                besideTheJar().withJarsOf(IT.resolve("json")).run(JsonProgram.class.getName(), data.toString());
        ChildJvm.Ended without = besideTheJar().run(JsonProgram.class.getName(), data.toString());

        assertThat(with.err()).isEmpty();
        assertThat(with.out())
                .contains("rules: Committed", "right: Committed", "wrong: ", "must be at least 1 at /port");
        assertThat(without.err()).isEmpty();
        assertThat(without.out())
                .contains("rules: Unchanged")
                .containsPattern("right: .*\n.* app route must be checked by dev.harrel:json-schema:.* add it")
                .containsPattern("wrong: .*\n.* app route must be checked by dev.harrel:json-schema:.* add it");
    }

    private static ChildJvm besideTheJar() throws IOException {
        return ChildJvm.sameJdk()
                .startingQuickly()
                .with(JAR)
                .withJarsOf(IT.resolve("beside"))
                .withJarsOf(IT.resolve("log"))
                .with(TEST_CLASSES);
    }

    private void expectSilence(ChildJvm child) throws IOException, InterruptedException {
        // given
        child.with(JAR)
                .withJarsOf(IT.resolve("beside"))
                .withJarsOf(IT.resolve("log"))
                .with(TEST_CLASSES);

        // when
        ChildJvm.Ended ended = child.run(NodeProgram.class.getName(), data.toString());

        // then
        assertThat(ended.err()).isEmpty();
        assertThat(ended.out()).contains("Committed", "hello");
        assertThat(ended.exitCode()).isZero();
    }

    /** Fails if the build skips {@code Desugar}, or compiles again after it. */
    @Test
    void shouldLeaveNoRecordMethodOrLambdaOfAStartForTheJvmToGenerate() throws IOException {
        Set<String> listed = Set.copyOf(Files.readAllLines(Path.of("../gossip/src/build/start-classes.txt")));
        assertThat(listed).contains("dev.confab.internal.node.Node");
        try (JarFile jar = new JarFile(JAR.toFile())) {
            assertThat(jar.stream())
                    .filteredOn(entry ->
                            entry.getName().matches("dev/confab/(?!engine/|spring/|internal/spring/).*\\.class"))
                    .filteredOn(
                            entry -> !entry.getName().endsWith("/LinkedRecords.class")) // it calls ObjectMethods itself
                    .isNotEmpty()
                    .allSatisfy(entry -> {
                        String topLevel =
                                entry.getName().replaceFirst("[$.].*", "").replace('/', '.');
                        assertThat(jar.getInputStream(entry))
                                .asString(StandardCharsets.ISO_8859_1)
                                .withFailMessage("still uses invokedynamic")
                                .doesNotContain(listed.contains(topLevel) ? "BootstrapMethods" : "ObjectMethods");
                    });
        }
    }

    @Test
    void shouldWeighAtMostEighteenAndAHalfMegabytesWithAllThatItBrings() throws Exception {
        // it/beside leaves out netty-codec-compression, but an application gets it.
        Path compression = ModulePathIT.jarOf(io.netty.handler.codec.compression.ZlibWrapper.class);
        try (Stream<Path> beside = Files.list(IT.resolve("beside"))) {
            assertThat(Stream.concat(Stream.of(JAR, compression), beside)
                            .mapToLong(jar -> jar.toFile().length())
                            .sum())
                    .isLessThanOrEqualTo(18_500_000);
        }
    }

    /** The build leaves out the engine's classes that no other class names, so one that is loaded by its name could be missing. */
    @Test
    void shouldRunVotersThroughASnapshotAFailoverAndARestart() throws Exception {
        List<String> arguments = new ArrayList<>(FreePorts.addresses(3));
        arguments.add(0, data.toString());

        ChildJvm.Ended ended = besideTheJar()
                .within(Duration.ofMinutes(4))
                .run(VotersProgram.class.getName(), arguments.toArray(String[]::new));

        assertThat(ended.err()).isEmpty();
        assertThat(ended.out().lines()).containsExactly("restarted", "restarted", "restarted");
    }

    @Test
    void shouldNameTheRemedyIfAFatJarHasLostClassesOfCaffeine() throws Exception {
        Path caffeine = Files.copy(ModulePathIT.jarOf(Caffeine.class), data.resolve("caffeine.jar"));
        try (FileSystem content = FileSystems.newFileSystem(caffeine)) {
            Files.delete(content.getPath("com/github/benmanes/caffeine/cache/WS.class"));
        }
        ChildJvm child =
                ChildJvm.sameJdk().startingQuickly().with(caffeine).with(JAR).with(TEST_CLASSES);
        try (Stream<Path> beside = Files.list(IT.resolve("beside"))) {
            beside.filter(jar -> !String.valueOf(jar.getFileName()).startsWith("caffeine-"))
                    .forEach(child::with);
        }

        assertThat(child.run(NodeProgram.class.getName(), data.toString()).err())
                .contains("minimizeJar");
    }

    @Test
    void shouldHoldNothingOutsideItsOwnPackages() throws IOException {
        try (JarFile jar = new JarFile(JAR.toFile())) {
            List<String> foreign = jar.stream()
                    .map(Object::toString)
                    .filter(name -> name.endsWith(".class") || name.startsWith("META-INF/services/"))
                    .filter(name -> !name.matches("dev/confab/.*|META-INF/services/(dev\\.confab\\..*)?"))
                    .toList();
            assertThat(foreign).containsExactly("module-info.class");
            assertThat(jar.getManifest().getMainAttributes().getValue("Automatic-Module-Name"))
                    .isEqualTo("dev.confab");
            assertThat(jar.stream().map(Object::toString))
                    .contains("META-INF/LICENSE", "META-INF/NOTICE", "META-INF/licenses/commons-math3.txt")
                    .contains("dev/confab/engine/io/atomix/protocols/raft/RaftServer.class")
                    .doesNotContain("dev/confab/gossip/wire/Head.class");
        }
    }
}
