package dev.confab.internal.replica;

import dev.confab.internal.disk.NewerFormatException;
import dev.confab.internal.text.Shortage;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/** How a failure on the way to the disk is reported. */
public final class DiskFailure {

    private DiskFailure() {}

    /** Throws if the process ran out of descriptors or memory. That says nothing about the file, so the work must be done again. */
    public static void throwIfShortage(Exception failure) {
        if (Shortage.of(failure) != null) {
            throw new UncheckedIOException(Shortage.textOr(failure, ""), new IOException(failure));
        }
    }

    /**
     * What to log as the exception: none where the operating system said no, as with a full disk, or a file is of a later release, for no
     * code is at fault.
     */
    public static @Nullable Throwable trace(Throwable failure) {
        boolean isExpected = failure instanceof IOException
                || failure instanceof UncheckedIOException
                || failure instanceof NewerFormatException;
        return isExpected ? null : failure;
    }
}
