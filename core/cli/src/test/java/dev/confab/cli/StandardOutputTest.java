package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class StandardOutputTest {

    /** Prints more than a pipe holds, and exits with 0 if that failed only because the reader left. */
    public static void main(String[] arguments) {
        StandardOutput out = new StandardOutput();
        out.writeBytes(new byte[4 << 20]);
        System.exit(out.checkError() && out.isPipeClosed() ? 0 : 1);
    }

    @Test
    void shouldKnowThatTheReaderClosedThePipe() throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        ProcessBuilder builder = new ProcessBuilder(java, StandardOutputTest.class.getName());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        Process process = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();

        try (InputStream head = process.getInputStream()) {
            assertThat(head.read()).isNotNegative();
        }

        assertThat(process.waitFor()).isZero();
    }
}
