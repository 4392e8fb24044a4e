package dev.confab.internal.statuspage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node without a page needs no HTTP codec, which a folder of jars for an earlier release does not have. */
@Tag("slow")
final class WithoutPageTest {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNeedTheHttpCodecOnlyForAPage(boolean hasPage) throws Exception {
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(jar -> !jar.contains("netty-codec-http"))
                .collect(Collectors.joining(File.pathSeparator));
        Process program = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        classPath,
                        WithoutPageTest.class.getName(),
                        "" + hasPage)
                .redirectErrorStream(true)
                .start();

        String output = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(program.waitFor()).as(output).isEqualTo(hasPage ? 1 : 0);
        assertThat(output.contains("statusPage(...) needs io.netty:netty-codec-http"))
                .isEqualTo(hasPage);
    }

    public static void main(String[] arguments) {
        ConfabOptions.Builder options = ConfabOptions.builder();
        if (Boolean.parseBoolean(arguments[0])) {
            options.statusPage("127.0.0.1:0");
        }
        Confab.start(options.build()).close();
    }
}
