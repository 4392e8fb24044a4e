package dev.confab.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A disk of a few megabytes in memory, which a test can fill or make read-only. Only root can mount one: others skip the test. */
public final class SmallDisk implements AutoCloseable {

    private static final String FILLER = "filler";

    private final Path place;

    private SmallDisk(Path place) {
        this.place = place;
    }

    public static SmallDisk mount(Path place, int megabytes) {
        String failure = run("mount", "-t", "tmpfs", "-o", "size=" + megabytes + "m", "tmpfs", place.toString());
        assumeTrue(failure.isEmpty(), "a small disk cannot be mounted: " + failure);
        return new SmallDisk(place);
    }

    /** Leaves no byte. Returns what the system says of a full disk, in its language. */
    public String fill() throws IOException {
        try (OutputStream filler = Files.newOutputStream(place.resolve(FILLER))) {
            byte[] page = new byte[4096];
            while (true) {
                filler.write(page);
            }
        } catch (IOException e) {
            assertThat(Files.getFileStore(place).getUsableSpace())
                    .as("free bytes after %s", e)
                    .isLessThan(1 << 20);
            return String.valueOf(e.getMessage());
        }
    }

    /** Leaves about that many bytes. Returns the same as {@link #fill}. */
    public String fillLeaving(int bytes) throws IOException {
        Path spare = Files.write(place.resolve("spare"), new byte[bytes]);
        String noSpace = fill();
        Files.delete(spare);
        return noSpace;
    }

    public void free() throws IOException {
        Files.delete(place.resolve(FILLER));
    }

    public void readOnly(boolean isReadOnly) {
        assertThat(run("mount", "-o", "remount," + (isReadOnly ? "ro" : "rw"), place.toString()))
                .isEmpty();
    }

    @Override
    public void close() {
        assertThat(run("umount", "-l", place.toString())).isEmpty();
    }

    /** Returns why it failed; empty where it did not. */
    private static String run(String... command) {
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            return process.waitFor() == 0 ? "" : "failed: " + new ArrayList<>(List.of(command)) + " " + said;
        } catch (IOException e) {
            return e.toString();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return e.toString();
        }
    }
}
