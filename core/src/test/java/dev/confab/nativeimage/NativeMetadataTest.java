package dev.confab.nativeimage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.node.Packaging;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Compares the metadata for native images with the code. With {@code -Dconfab.docs.write=true}, it writes the files instead. */
final class NativeMetadataTest {

    private static final String WRITE = "confab.docs.write";
    private static final Path FOLDER = Path.of("src/main/resources/META-INF/native-image/dev.confab");

    private static final Pattern REFLECTION = Pattern.compile(
            "java/lang/Class(Loader)?\\.(forName|loadClass|getResource|getRecordComponents|get(Declared)?(Method|Field|Constructor)).*"
                    + "|java/lang/reflect/Proxy\\.newProxyInstance|java/lang/invoke/MethodHandles\\$Lookup\\.find.*"
                    + "|java/util/concurrent/atomic/\\w+FieldUpdater\\.newUpdater");

    private static final List<String> REFLECTION_MARKERS =
            List.of("java/lang/Class", "java/lang/reflect/Proxy", "FieldUpdater");

    private static List<LibraryClass> classes;

    @BeforeAll
    static void readClasses() throws IOException {
        classes = LibraryClass.all();
    }

    /** The client's metadata is in both jars. */
    @Test
    void shouldListWhatAClientNeeds() throws Exception {
        Metadata metadata = new Metadata();
        for (LibraryClass type : classes) {
            NamedClasses.add(type, metadata);
            CaffeineClasses.add(type, metadata);
        }
        JsonRecords.addOptions(classes, metadata);
        addUrlHandlers(metadata);
        metadata.addResources(Packaging.class.getName(), "META-INF/maven/dev.confab/*/pom.properties");
        // The meta-schemas and messages of json-schema, which has no metadata.
        metadata.addResources("dev.confab.internal.validation.JsonSchema", "draft2020-12.json");
        metadata.addResources("dev.confab.internal.validation.JsonSchema", "dev/harrel/jsonschema/**/*.json");
        metadata.addResources("dev.confab.internal.validation.JsonSchema", "dev/harrel/jsonschema/*.properties");

        assertCurrent("confab-client", metadata);
    }

    @Test
    void shouldListWhatOnlyANodeNeeds() throws IOException {
        Metadata metadata = new Metadata();
        EngineClasses.add(metadata);
        NettyClasses.add(classes, metadata);
        JsonRecords.addMessages(classes, metadata);
        metadata.addResources("dev.confab.internal.api.ConsoleFiles", "META-INF/confab-console/**");
        metadata.addResources("dev.confab.internal.statuspage.Asset", "dev/confab/internal/statuspage/page.*");

        assertCurrent("confab-core", metadata);
    }

    @Test
    void shouldKnowEachClassThatReflects() {
        assertThat(classes.stream()
                        .filter(NativeMetadataTest::reflects)
                        .map(type -> type.name().substring(type.name().lastIndexOf('.') + 1)))
                .as(
                        "the classes that use reflection or resources; add what a new one needs to this package, then list it here")
                .containsExactlyInAnyOrder(
                        // By NamedClasses.
                        "ApiAccess",
                        "AwsSdk",
                        "BucketCredentials",
                        "ConfigFormat",
                        "Envelope",
                        "HttpFrontEnds",
                        "JsonDocument",
                        "Packaging",
                        "RuntimeCheck",
                        "TokenVerifier",
                        // By the other classes of this package.
                        "Asset",
                        "ConsoleFiles",
                        "IoLoop",
                        "Option",
                        "RecordShape",
                        // Types and files of the application, which registers them.
                        "Bundle",
                        "InterfaceProxy",
                        "InterfaceProxy$Maker",
                        "NodeLauncher",
                        "TypeReader",
                        // Need no metadata: a native image has no jars to compare, and no application to undeploy.
                        "LinkedRecords",
                        "NettyVersions");
    }

    /** From 25.1 on, GraalVM loads the handler of a URL by its name. */
    private static void addUrlHandlers(Metadata metadata) {
        classes.stream()
                .filter(type -> type.mentions("toURL") && type.mentions("URLConnection"))
                .forEach(user -> List.of("http", "https")
                        .forEach(protocol -> metadata.addType(
                                user.name(),
                                "sun.net.www.protocol." + protocol + ".Handler",
                                Metadata.method("<init>"))));
    }

    private static boolean reflects(LibraryClass type) {
        return REFLECTION_MARKERS.stream().anyMatch(type::mentions)
                && type.calls()
                        .anyMatch(call ->
                                REFLECTION.matcher(call.owner + "." + call.name).matches());
    }

    private static void assertCurrent(String artifact, Metadata metadata) throws IOException {
        Path file = FOLDER.resolve(artifact).resolve("reachability-metadata.json");
        if (Boolean.getBoolean(WRITE)) {
            Files.writeString(file, metadata.toJson());
        }
        assertThat(Files.readAllLines(file))
                .as("%s; to rewrite it, run this test with -D%s=true", file, WRITE)
                .containsExactlyElementsOf(metadata.toJson().lines().toList());
    }
}
