package dev.confab.internal.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * One directory of a disk. A seam: tests put one in its place that forgets what was not forced, that is full, or that fails.
 * Names are bare file names. What is written, renamed or deleted is durable only after a force. Thread-safe.
 */
public interface Disk {

    /** The names of all files, in their natural order. */
    List<String> list() throws IOException;

    boolean exists(String name) throws IOException;

    /** Opens a file to read and write; makes it where there is none. */
    DiskFile open(String name) throws IOException;

    /** Atomic; takes the place of a file of the new name. */
    void rename(String from, String to) throws IOException;

    /** Does nothing where there is no such file. */
    void delete(String name) throws IOException;

    /** Makes durable which files there are, and their names. */
    void forceNames() throws IOException;

    /** Reads a file that is small enough to be held. */
    default ByteBuffer read(String name) throws IOException {
        return read(name, Integer.MAX_VALUE - 8);
    }

    /** Reads the first bytes of a file. */
    default ByteBuffer read(String name, int bytesMax) throws IOException {
        try (DiskFile file = open(name)) {
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(file.size(), bytesMax));
            file.read(0, bytes);
            return bytes.flip();
        }
    }

    /** Replaces a small file whole or not at all: temporary file, force, rename, force of the names. */
    default void replace(String name, byte[] content) throws IOException {
        prepare(name, file -> file.write(0, ByteBuffer.wrap(content)));
        install(name);
    }

    /** Fills an empty file. */
    interface Content {
        void writeTo(DiskFile file) throws IOException;
    }

    /** The first half of {@link #replace}: the whole file, durable, under a temporary name. */
    default void prepare(String name, Content content) throws IOException {
        try (DiskFile file = open(name + ".tmp")) {
            file.truncate(0);
            content.writeTo(file);
            file.force();
        } catch (IOException e) {
            discard(name, e);
            throw e;
        }
    }

    /** The second half of {@link #replace}. */
    default void install(String name) throws IOException {
        rename(name + ".tmp", name);
        forceNames();
    }

    /** Deletes what was prepared before that failure, so that a full disk gets its space back. */
    default void discard(String name, Throwable failure) {
        try {
            delete(name + ".tmp");
        } catch (IOException alsoFailed) {
            failure.addSuppressed(alsoFailed);
        }
    }
}
