package dev.confab.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Runs the command line without starting a JVM. */
public final class InProcessCommand {

    private InProcessCommand() {}

    /** Returns {@code exit}, the exit code, a colon and all that it has printed. */
    public static String run(List<String> arguments) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream printer = new PrintStream(output, true, UTF_8);
        Console console = new Console(InputStream.nullInputStream(), printer, printer, false);
        int exitCode = ConfabCommand.run(console, Map.of(), arguments.toArray(String[]::new));
        return "exit " + exitCode + ": " + output.toString(UTF_8);
    }

    /** Returns each command as it is typed, such as {@code confab list put}. */
    public static Stream<String> names() {
        Console console = new Console(InputStream.nullInputStream(), System.out, System.err, false);
        return names(CommandTree.of(new ConfabCommand(console, Map.of()), console, List.of()));
    }

    private static Stream<String> names(CommandLine command) {
        return Stream.concat(
                Stream.of(command.getCommandSpec().qualifiedName()),
                command.getSubcommands().values().stream().flatMap(InProcessCommand::names));
    }
}
