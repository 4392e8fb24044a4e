package dev.confab.internal.replica;

import dev.confab.internal.disk.Renames;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import org.jspecify.annotations.Nullable;

/**
 * A small file that is replaced whole or not at all, whatever happens in between: temporary file, fsync, atomic rename, fsync of
 * the directory.
 */
public final class DurableFile {

    /** The JDK keeps a buffer as large as the largest write for as long as the thread lives. */
    private static final int PIECE_BYTES = 1 << 16;

    private DurableFile() {}

    /** Writes what the file is to hold, in small pieces. */
    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Puts the parts, one after the other, in place of the file. When this returns they are durable. Blocks on the disk. */
    public static void replace(Path file, ByteBuffer... parts) throws IOException {
        replace(file, out -> {
            for (ByteBuffer part : parts) {
                out.write(part.array(), part.arrayOffset() + part.position(), part.remaining());
            }
        });
    }

    /** As the other, for what is too large to be in memory as a whole. */
    public static void replace(Path file, Content content) throws IOException {
        replace(file, null, () -> {}, content);
    }

    /**
     * Like {@link #replace(Path, Content)}, for a path that a user named. A symbolic link is followed, and the file keeps its permissions,
     * because it may hold secrets, and if possible its owner and group. A device or a pipe is refused, because the rename would put a regular file in its place.
     */
    public static void replaceUserFile(Path file, Content content) throws IOException {
        if (!Files.exists(file)) {
            replace(file, content);
            return;
        }
        if (!Files.isRegularFile(file)) {
            throw new IOException("not a regular file");
        }
        Path real = file.toRealPath();
        replace(real, out -> {
            if (real.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                copyAccess(real, temporary(real));
            }
            content.writeTo(out);
        });
    }

    /** Like {@link #replace(Path, Content)}, with that temporary file: for a file that several processes replace. */
    public static void replaceThrough(Path temporary, Path file, Content content) throws IOException {
        replace(temporary, file, null, () -> {}, content);
    }

    /** Some mounts refuse every change of permissions; all their files have the same ones. */
    private static void copyAccess(Path from, Path to) throws IOException {
        PosixFileAttributes wanted = Files.readAttributes(from, PosixFileAttributes.class);
        PosixFileAttributeView view = Files.getFileAttributeView(to, PosixFileAttributeView.class);
        if (!wanted.permissions().equals(view.readAttributes().permissions())) {
            view.setPermissions(wanted.permissions());
        }
        try {
            view.setGroup(wanted.group());
            view.setOwner(wanted.owner());
        } catch (FileSystemException e) {
            return; // only root may give a file away
        }
    }

    private static Path temporary(Path file) {
        return file.resolveSibling(file.getFileName() + ".tmp");
    }

    /**
     * Like {@link #replace(Path, Content)}, and what was in the file before is kept under another name.
     *
     * <p>The order of the steps: the new bytes are whole and durable under a third name, then the old file takes the name of
     * the one before it, then the new one takes the old one's. Each is one atomic rename, so after a crash between any two
     * there is a whole file under one of the two names, and the newer of them under the first. A power loss may keep the
     * second rename without the first: then the old file is gone, the new one is there, and so is the one before the old.
     *
     * @param previous where the old file goes, in the same directory; null to drop it
     * @param afterStep run after each step, for the tests
     */
    static void replace(Path file, @Nullable Path previous, Runnable afterStep, Content content) throws IOException {
        replace(temporary(file), file, previous, afterStep, content);
    }

    private static void replace(Path temporary, Path file, @Nullable Path previous, Runnable afterStep, Content content)
            throws IOException {
        try {
            write(temporary, content);
            afterStep.run();
            if (previous != null) {
                Renames.replace(file, previous);
                afterStep.run();
            }
            Renames.replace(temporary, file);
            afterStep.run();
        } catch (IOException | RuntimeException | Error e) {
            deleteQuietly(temporary, e); // a full disk gets its space back
            throw e;
        }
        Renames.syncDirectory(file.toAbsolutePath().getParent());
    }

    private static void write(Path temporary, Content content) throws IOException {
        try (FileChannel channel = FileChannel.open(
                temporary, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel), PIECE_BYTES);
            content.writeTo(out);
            out.flush();
            channel.force(true);
        }
    }

    private static void deleteQuietly(Path temporary, Throwable cause) {
        try {
            Files.deleteIfExists(temporary);
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }
}
