package dev.confab.benchmarks.wide;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.cli.ConfabCommand;
import dev.confab.cli.Console;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.stream.Stream;

/** Runs commands in this JVM, so that their time is without the start of a process. */
final class CommandLine {

    private CommandLine() {}

    /** Splits the line at spaces, and appends the arguments as they are. Returns all output, and throws unless the exit code is 0. */
    static String run(String line, Object... arguments) throws IOException, ReflectiveOperationException {
        String[] words = Stream.concat(
                        Stream.of(line.split(" ", -1)), Stream.of(arguments).map(Object::toString))
                .toArray(String[]::new);
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream printer = new PrintStream(output, false, UTF_8);
        Console console =
                new Console(InputStream.nullInputStream(), printer, printer, /* isTerminal= */ false, prompt -> "");
        // The only public entry is main, which ends the JVM.
        Method run = ConfabCommand.class.getDeclaredMethod("run", Console.class, Map.class, String[].class);
        run.setAccessible(true);
        Object code = run.invoke(null, console, Map.of(), words);
        if (!code.equals(0)) {
            throw new IOException("exit code " + code + ": " + output.toString(UTF_8));
        }
        return output.toString(UTF_8);
    }
}
