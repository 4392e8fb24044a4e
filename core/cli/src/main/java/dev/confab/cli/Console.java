package dev.confab.cli;

import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Where a command reads and prints: results on {@code out}, questions and complaints on {@code err}, all of it UTF-8.
 *
 * @param isTerminal whether a person can answer
 */
record Console(InputStream in, PrintStream out, PrintStream err, boolean isTerminal) {

    static Console ofProcess() {
        return new Console(System.in, new StandardOutput(), stream(FileDescriptor.err), isTerminal(System.console()));
    }

    /** Up to JDK 21 there is a console on a terminal only; later ones always have one, which knows. */
    private static boolean isTerminal(java.io.@Nullable Console console) {
        try {
            return console != null
                    && Boolean.TRUE.equals(
                            java.io.Console.class.getMethod("isTerminal").invoke(console));
        } catch (NoSuchMethodException e) {
            return true;
        } catch (ReflectiveOperationException e) {
            return false;
        }
    }

    private static PrintStream stream(FileDescriptor descriptor) {
        return new PrintStream(
                new BufferedOutputStream(new FileOutputStream(descriptor)), false, StandardCharsets.UTF_8);
    }

    /** Shows a question and returns whether the answer was yes. */
    boolean confirm(String question) {
        out.flush();
        err.print(question + " [y/N] ");
        err.flush();
        try {
            String answer = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8)).readLine();
            return answer != null
                    && (answer.strip().equalsIgnoreCase("y") || answer.strip().equalsIgnoreCase("yes"));
        } catch (IOException e) {
            throw new UncheckedIOException("the answer should be readable, but is not: " + e.getMessage(), e);
        }
    }

    /** Whether output was lost. A reader that closes its pipe early, as {@code head} does, has all that it wants. */
    boolean hasLostOutput() {
        return out.checkError() && !(out instanceof StandardOutput standard && standard.isPipeClosed());
    }

    /** Why {@code out} failed. */
    String outputFailure() {
        return out instanceof StandardOutput standard ? standard.failure() : "a write failed";
    }

    void flush() {
        out.flush();
        err.flush();
    }
}
