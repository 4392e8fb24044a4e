package dev.confab.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.AutoComplete;
import picocli.CommandLine;

/** Generates the archive's completion for bash and zsh. Picocli's own generator would not find the commands, which {@link CommandTree} adds. */
final class CompletionScript {

    private CompletionScript() {}

    /** Writes the script to the file that the first argument names. The build calls this. */
    public static void main(String[] arguments) throws IOException {
        Console console = Console.ofProcess();
        CommandLine commands = CommandTree.of(new ConfabCommand(console, Map.of()), console, List.of());
        // Picocli turns off the shell's fallback to file names, which options of type String need, such as --tls-key.
        String script = AutoComplete.bash("confab", commands).replaceAll(".*compopt \\+o default\n", "");
        Files.writeString(Path.of(arguments[0]), script);
    }
}
