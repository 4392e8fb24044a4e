package dev.confab.internal.local;

import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.internal.journal.Checksum;
import dev.confab.internal.replica.DurableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The file of a data directory that says whose it is: an {@link Identity} and its checksum. */
final class IdentityFile {

    static final String NAME = "identity";

    private IdentityFile() {}

    /**
     * Returns what is in it; null if there is none.
     *
     * @throws IllegalStateException if it is damaged, or a later release wrote it
     */
    static @Nullable Identity read(Path directory) throws IOException {
        Path file = directory.resolve(NAME);
        if (Files.notExists(file)) {
            return null;
        }
        byte[] bytes = Files.readAllBytes(file);
        try {
            byte[] body = Arrays.copyOf(bytes, Math.max(0, bytes.length - Integer.BYTES));
            if (bytes.length < Integer.BYTES
                    || ByteBuffer.wrap(bytes, body.length, Integer.BYTES).getInt() != Checksum.of(body)) {
                throw new MalformedException("its checksum does not fit");
            }
            return Identity.decode(body);
        } catch (MalformedException | IllegalArgumentException e) {
            throw new IllegalStateException(
                    file + " is damaged (" + e.getMessage() + "); restore the directory from a copy, or move it away to"
                            + " start this node as a new one",
                    e);
        }
    }

    /** Replaces it whole or not at all; durable when this returns. */
    static void write(Path directory, Identity next) throws IOException {
        byte[] body = next.encode();
        ByteBuffer bytes = ByteBuffer.allocate(body.length + Integer.BYTES)
                .put(body)
                .putInt(Checksum.of(body))
                .flip();
        DurableFile.replace(directory.resolve(NAME), bytes);
    }
}
