package dev.confab.cli;

import dev.confab.internal.text.Escapes;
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
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Where a command reads and prints: results on {@code out}, questions and complaints on {@code err}, all of it UTF-8.
 *
 * @param isTerminal whether a person can answer
 * @param hiddenInput shows a prompt on the terminal, and returns the line that is typed without showing it; empty at the end of the input
 */
public record Console(
        InputStream in, PrintStream out, PrintStream err, boolean isTerminal, UnaryOperator<String> hiddenInput) {

    Console(InputStream in, PrintStream out, PrintStream err, boolean isTerminal) {
        this(in, out, err, isTerminal, Console::readHidden);
    }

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
    public boolean confirm(String question) {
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

    /**
     * Asks twice for the value of a key, because a writer without the private key cannot check it afterwards.
     *
     * @throws IllegalArgumentException if there is no terminal, or it cannot decode what was typed
     * @throws RefusedException if the answers are empty or differ
     */
    public String askSecret(String key) {
        if (!isTerminal) {
            throw new IllegalArgumentException("there is no terminal to ask for the value on: give --file FILE, or"
                    + " --file - for standard input");
        }
        flush();
        String value = hiddenInput.apply("Value of " + Escapes.line(key) + ": ");
        if (value.isEmpty() || !value.equals(hiddenInput.apply("Again: "))) {
            throw new RefusedException("the same value must be typed twice, on one line; nothing was written");
        }
        if (value.indexOf('\uFFFD') >= 0) {
            throw new IllegalArgumentException(
                    "the locale cannot decode the value; set LC_ALL=C.UTF-8, or give --file");
        }
        return value;
    }

    private static String readHidden(String prompt) {
        char[] line = Objects.requireNonNull(System.console()).readPassword("%s", prompt);
        return line == null ? "" : new String(line);
    }

    /** Whether output was lost. A reader that closes its pipe early, as {@code head} does, has all that it wants. */
    boolean hasLostOutput() {
        return out.checkError() && !(out instanceof StandardOutput standard && standard.isPipeClosed());
    }

    /** Why {@code out} failed. */
    public String outputFailure() {
        return out instanceof StandardOutput standard ? standard.failure() : "a write failed";
    }

    void flush() {
        out.flush();
        err.flush();
    }
}
