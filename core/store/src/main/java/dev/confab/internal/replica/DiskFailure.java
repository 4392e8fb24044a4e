package dev.confab.internal.replica;

import dev.confab.internal.disk.NewerFormatException;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/** How a failure on the way to the disk is logged. */
public final class DiskFailure {

    private DiskFailure() {}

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
