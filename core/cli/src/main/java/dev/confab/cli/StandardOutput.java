package dev.confab.cli;

import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The standard output of the process. Unlike a plain {@link PrintStream}, it keeps the reason why a write failed. Thread-safe. */
final class StandardOutput extends PrintStream {

    private final Descriptor descriptor;

    /** Asked before the first write: later, a file on a lost network drive would look like a pipe. */
    private final boolean isWindowsPipe = WindowsArguments.IS_WINDOWS && !isFileOnWindows();

    StandardOutput() {
        this(new Descriptor());
    }

    private StandardOutput(Descriptor descriptor) {
        super(new BufferedOutputStream(descriptor), false, StandardCharsets.UTF_8);
        this.descriptor = descriptor;
    }

    /** What the operating system said of the last write that failed. */
    String failure() {
        return String.valueOf(descriptor.failure);
    }

    /** Whether the reader has closed the pipe. Java tells only by a translated message, so a pipe is broken here to learn its text. */
    boolean isPipeClosed() {
        if (WindowsArguments
                .IS_WINDOWS) { // the text cannot be learned: a closed pipe has three errors, and Pipe uses sockets
            return isWindowsPipe;
        }
        try {
            Pipe pipe = Pipe.open();
            pipe.source().close();
            try (Pipe.SinkChannel sink = pipe.sink()) {
                sink.write(ByteBuffer.allocate(1));
            }
            return false;
        } catch (IOException e) {
            return failure().equals(e.getMessage());
        }
    }

    /** On Windows, {@code available()} succeeds for a file and fails for the writing end of a pipe. */
    private static boolean isFileOnWindows() {
        try {
            return new FileInputStream(FileDescriptor.out).available() >= 0;
        } catch (IOException e) {
            return false;
        }
    }

    private static final class Descriptor extends FileOutputStream {

        private volatile @Nullable String failure;

        Descriptor() {
            super(FileDescriptor.out);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            try {
                super.write(bytes, offset, length);
            } catch (IOException e) {
                failure = e.getMessage();
                throw e;
            }
        }
    }
}
