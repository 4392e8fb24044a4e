package dev.confab.cli;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.UnmatchedArgumentException;

/** Prints the help of a command. Unlike picocli's help command, it also finds subcommands. */
@Command(description = "Shows the options and examples of a command.", footer = "  confab help rollout start")
final class HelpCommand extends ProgramCommand {

    @Parameters(arity = "0..*", paramLabel = "COMMAND", description = "Leave it out to list all commands.")
    private List<String> names = List.of();

    @Override
    public Integer call() {
        CommandLine command = spec().root().commandLine();
        for (String name : names) {
            CommandLine next = command.getSubcommands().get(name);
            if (next == null) {
                throw new UnmatchedArgumentException(command, List.of(name));
            }
            command = next;
        }
        command.usage(command.getOut());
        return ExitCode.DONE;
    }
}
