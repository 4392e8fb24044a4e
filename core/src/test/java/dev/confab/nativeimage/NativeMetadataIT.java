package dev.confab.nativeimage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/** The metadata is generated before Shade relocates the engine and removes classes from it. */
final class NativeMetadataIT {

    private static final Pattern ENGINE_CLASS = Pattern.compile("dev\\.confab\\.engine\\.[^\"]+");

    @Test
    void shouldNameOnlyClassesOfTheEngineThatTheJarHas() throws IOException {
        try (ZipFile jar = new ZipFile(System.getProperty("confab.jar"))) {
            String metadata = read(jar, "confab-client") + read(jar, "confab-core");

            assertThat(ENGINE_CLASS
                            .matcher(metadata)
                            .results()
                            .map(name -> name.group().replace('.', '/') + ".class"))
                    .hasSizeGreaterThan(50)
                    .allMatch(file -> jar.getEntry(file) != null);
        }
    }

    private static String read(ZipFile jar, String artifact) throws IOException {
        String name = "META-INF/native-image/dev.confab/" + artifact + "/reachability-metadata.json";
        try (InputStream in = jar.getInputStream(jar.getEntry(name))) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}
