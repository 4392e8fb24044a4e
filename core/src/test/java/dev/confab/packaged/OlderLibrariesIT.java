package dev.confab.packaged;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.access.TokenIssuer;
import dev.confab.format.ConfigFormat;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.token.TokenVerifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The jar in an application that brings SLF4J 1.7, Caffeine 2.9, and optional libraries that are too old. */
final class OlderLibrariesIT {

    private static final Path IT = Path.of(System.getProperty("confab.it"));

    @Test
    void shouldRunAVoterAndLog(@TempDir Path data) throws Exception {
        ChildJvm.Ended ended = run(NodeProgram.class, data);

        assertThat(ended.out()).as(ended.err()).contains("Committed", "hello");
        assertThat(ended.err()).contains("started in cluster", "RaftServer{");
    }

    @Test
    void shouldNameTheVersionsThatOptionalFeaturesNeed(@TempDir Path data) throws Exception {
        assertThat(run(OptionalFeatures.class, data).out())
                .contains("reading YAML needs org.snakeyaml:snakeyaml-engine:")
                .contains("tokens(...) needs com.nimbusds:nimbus-jose-jwt:")
                .containsPattern("dev.harrel:json-schema:.* another version: change it");
    }

    private static ChildJvm.Ended run(Class<?> program, Path data) throws Exception {
        ChildJvm child = ChildJvm.sameJdk()
                .startingQuickly()
                .withOptions("-Dorg.slf4j.simpleLogger.defaultLogLevel=trace")
                .withJarsOf(IT.resolve("older"))
                .with(Path.of(System.getProperty("confab.jar")))
                .with(Path.of(program.getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI()));
        try (Stream<Path> jars = Files.list(IT.resolve("beside"))) {
            jars.filter(jar -> !String.valueOf(jar.getFileName()).matches("(slf4j|caffeine)-.*"))
                    .forEach(child::with);
        }
        return child.run(program.getName(), data.toString());
    }

    static final class OptionalFeatures {

        private OptionalFeatures() {}

        public static void main(String[] arguments) {
            JsonProgram.main(arguments);
            printFailure(() -> ConfigFormat.YAML.parse("a.yml", "a: 1", Set.of()));
            TokenIssuer issuer = TokenIssuer.of("issuer", "confab", Path.of(arguments[0], "keys.json"));
            printFailure(() -> new TokenVerifier(PeerId.of("a"), List.of(issuer)).close());
        }

        private static void printFailure(Runnable feature) {
            try {
                feature.run();
            } catch (IllegalStateException e) {
                System.out.println(e.getMessage());
            }
        }
    }
}
