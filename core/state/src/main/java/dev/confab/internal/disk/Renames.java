package dev.confab.internal.disk;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.CopyOption;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Renames files. On Windows a rename fails while another process, such as a virus scanner, has either file open, so it is retried there. */
public final class Renames {

    private static final boolean IS_WINDOWS = File.separatorChar == '\\';

    /** The pauses double from 1 ms, and add up to about a second. */
    private static final int RETRIES_MAX = IS_WINDOWS ? 10 : 0;

    private Renames() {}

    interface Attempt {
        Path run() throws IOException;
    }

    /** Like {@link Files#move}. Throws the last failure if the retries are used up or the thread is interrupted. */
    public static Path move(Path from, Path to, CopyOption... options) throws IOException {
        return retry(RETRIES_MAX, () -> Files.move(from, to, options));
    }

    /** Puts one file in place of another, atomically. */
    public static void replace(Path from, Path to) throws IOException {
        move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** A rename is on disk only when its directory is. Windows cannot open one and does not need to. */
    public static void syncDirectory(Path directory) throws IOException {
        if (!IS_WINDOWS) {
            try (FileChannel channel = FileChannel.open(directory)) {
                channel.force(true);
            }
        }
    }

    static Path retry(int retriesMax, Attempt attempt) throws IOException {
        for (int retries = 0; ; retries++) {
            try {
                return attempt.run();
            } catch (FileSystemException e) {
                // a sharing violation has no type of its own
                boolean mayBeOpen = e instanceof AccessDeniedException || e.getClass() == FileSystemException.class;
                if (!mayBeOpen || retries == retriesMax) {
                    throw e;
                }
                try {
                    Thread.sleep(1L << retries);
                } catch (InterruptedException interrupted) {
                    Thread.currentThread().interrupt();
                    throw e;
                }
            }
        }
    }
}
