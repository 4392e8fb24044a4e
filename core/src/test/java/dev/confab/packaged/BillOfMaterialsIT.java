package dev.confab.packaged;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/** What SECURITY.md says of the published jar. */
final class BillOfMaterialsIT {

    private static final String ENGINE = "dev/confab/engine/";
    private static final Map<String, String> LIBRARY_OF_PACKAGE = Map.of(
            "io/atomix/", "io.atomix/atomix-raft",
            "com/esotericsoftware/", "com.esotericsoftware/kryo",
            "com/google/common/", "com.google.guava/guava",
            "org/apache/commons/lang3/", "org.apache.commons/commons-lang3",
            "org/apache/commons/math3/", "org.apache.commons/commons-math3",
            "org/objenesis/", "org.objenesis/objenesis");

    @Test
    void shouldListEachShadedLibraryAndNoOptionalOne() throws IOException {
        assertThat(bill())
                .contains(LIBRARY_OF_PACKAGE.values())
                .doesNotContain("org.springframework", "org.bouncycastle");
        assertThat(entries())
                .filteredOn(name -> name.startsWith(ENGINE) && name.endsWith(".class"))
                .allMatch(name ->
                        LIBRARY_OF_PACKAGE.keySet().stream().anyMatch(known -> name.startsWith(ENGINE + known)));
    }

    @Test
    void shouldListTheLibrariesOfTheConsoleInTheirVersions() throws IOException {
        String manifest = Files.readString(Path.of("http/src/console/package.json"));
        List<String> libraries = Pattern.compile("\"(preact|oidc-client-ts|diff)\": \"(.+)\"")
                .matcher(manifest)
                .results()
                .map(library -> "pkg:npm/" + library.group(1) + "@" + library.group(2))
                .toList();

        assertThat(libraries).hasSize(3);
        assertThat(bill()).contains(libraries);
        assertThat(entries())
                .filteredOn(name -> name.matches("META-INF/confab-console/lib/.+"))
                .allMatch(name -> name.matches(".*/(preact|hooks|oidc-client-ts|diff)\\.\\w+\\.js"));
    }

    @Test
    void shouldLeaveOutThePublicSuffixList() throws IOException {
        assertThat(entries()).noneMatch(name -> name.contains("publicsuffix"));
    }

    @Test
    void shouldKeepMavensMetadata() throws IOException {
        assertThat(entries())
                .containsAll(LIBRARY_OF_PACKAGE.values().stream()
                        .filter(library -> !library.startsWith("org.objenesis")) // its own jar has none
                        .map(library -> "META-INF/maven/" + library + "/pom.properties")
                        .toList());
    }

    @Test
    void shouldLeaveOutTheNetworkAndMembershipOfAtomix() throws IOException {
        assertThat(entries())
                .noneMatch(name ->
                        name.matches(".*/io/atomix/(core|cluster/(discovery|messaging/impl|protocol))/.*class"));
    }

    private static String bill() throws IOException {
        assumeFalse(
                "offline=true".equals(System.getProperty("confab.maven")), "Maven writes no bill of materials offline");
        try (ZipFile jar = jar()) {
            ZipEntry entry = jar.getEntry("META-INF/sbom/confab-core.cdx.json");
            return new String(jar.getInputStream(entry).readAllBytes(), UTF_8);
        }
    }

    private static List<String> entries() throws IOException {
        try (ZipFile jar = jar()) {
            return jar.stream().map(ZipEntry::getName).toList();
        }
    }

    private static ZipFile jar() throws IOException {
        return new ZipFile(System.getProperty("confab.jar"));
    }
}
