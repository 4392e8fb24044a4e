package dev.confab.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/** What the published jar holds. */
final class ClientJarIT {

    @Test
    void shouldWeighAtMostTenAndAQuarterMegabytesWithAllThatItBrings() throws IOException {
        assertThat(Jars.ofClient().stream()
                        .mapToLong(jar -> jar.toFile().length())
                        .sum())
                .isLessThanOrEqualTo(10_250_000);
    }

    @Test
    void shouldHaveOnlyUnchangedClassesOfTheOtherJars() throws IOException {
        Map<String, Long> others = new HashMap<>(checksums(Jars.CORE, "dev/.*class"));
        others.putAll(checksums(Jars.GOSSIP, "dev/.*class"));

        assertThat(others.entrySet())
                .containsAll(checksums(Jars.CLIENT, "dev/.*class").entrySet());
    }

    @Test
    void shouldHaveAllThatSpringReads() throws IOException {
        String spring = "META-INF/(spring.*|confab-training.txt)";

        assertThat(checksums(Jars.CLIENT, spring)).isNotEmpty().isEqualTo(checksums(Jars.CORE, spring));
    }

    @Test
    void shouldHaveTheMetadataForNativeImagesWithoutThatOfNetty() throws IOException {
        assertThat(checksums(Jars.CLIENT, "META-INF/native-image/.*[^/]"))
                .hasSize(2)
                .isEqualTo(checksums(Jars.CORE, "META-INF/native-image/dev.confab/confab-client/.+"));
    }

    @Test
    void shouldHaveTheSourceOfEachClass() throws IOException {
        Path sources = Jars.CLIENT.resolveSibling("confab-client-" + Jars.VERSION + "-sources.jar");
        List<String> wanted = checksums(Jars.CLIENT, "dev/confab/(?!shaded/)[^$]*class").keySet().stream()
                .map(name -> name.replace(".class", ".java"))
                .toList();

        assertThat(checksums(sources, "dev/.*").keySet()).containsAll(wanted);
    }

    @Test
    void shouldBeTheModuleOfConfabCoreWithTheApiOfGossip() throws IOException {
        ModuleDescriptor client = moduleOf(Jars.CLIENT);
        ModuleDescriptor core = moduleOf(Jars.CORE);

        assertThat(client.name()).isEqualTo(core.name());
        assertThat(client.opens()).isEqualTo(core.opens());
        assertThat(client.exports())
                .hasSameElementsAs(Stream.concat(core.exports().stream(), moduleOf(Jars.GOSSIP).exports().stream())
                        .filter(exported -> !exported.isQualified())
                        .toList());
        assertThat(client.requires().stream().map(ModuleDescriptor.Requires::name))
                .containsAll(core.requires().stream()
                        .filter(required -> required.modifiers().contains(ModuleDescriptor.Requires.Modifier.STATIC))
                        .map(ModuleDescriptor.Requires::name)
                        .toList());
        ModuleLayer.boot()
                .configuration()
                .resolve(
                        ModuleFinder.of(Jars.ofClient().toArray(Path[]::new)),
                        ModuleFinder.of(),
                        List.of(client.name()));
    }

    @Test
    void shouldListOnlyWhatItBringsInItsBillOfMaterials() throws IOException {
        assumeFalse(
                "offline=true".equals(System.getProperty("confab.maven")), "Maven writes no bill of materials offline");
        try (ZipFile jar = new ZipFile(Jars.CLIENT.toFile())) {
            ZipEntry bill = jar.getEntry("META-INF/sbom/confab-client.cdx.json");

            assertThat(new String(jar.getInputStream(bill).readAllBytes(), UTF_8))
                    .contains("ben-manes.caffeine/caffeine", "commons-io/commons-io", "kryo/kryo5", "slf4j/slf4j-api")
                    .doesNotContain("io.netty", "io.atomix", "pkg:npm", "${");
        }
    }

    private static ModuleDescriptor moduleOf(Path jar) {
        return ModuleFinder.of(jar).findAll().iterator().next().descriptor();
    }

    private static Map<String, Long> checksums(Path jar, String pattern) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream()
                    .filter(entry -> !entry.isDirectory() && entry.getName().matches(pattern))
                    .collect(Collectors.toMap(ZipEntry::getName, ZipEntry::getCrc));
        }
    }
}
