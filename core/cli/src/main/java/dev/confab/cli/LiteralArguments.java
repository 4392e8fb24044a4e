package dev.confab.cli;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Sets up the parser so that an argument is either taken as it was typed, or refused with the remedy. */
final class LiteralArguments {

    private LiteralArguments() {}

    /** Applies to the subcommands that the program has already. */
    static CommandLine configure(CommandLine program) {
        return program.setExpandAtFiles(false)
                .setAllowOptionsAsOptionParameters(true) // else --because=-hotfix is refused too
                .setAllowSubcommandsAsOptionParameters(true)
                .registerConverter(Path.class, LiteralArguments::path)
                .setExecutionStrategy(LiteralArguments::execute);
    }

    private static Path path(String name) {
        try {
            return Path.of(name);
        } catch (InvalidPathException e) {
            throw new TypeConversionException(Failure.message(e));
        }
    }

    private static int execute(ParseResult all) {
        for (ParseResult command = all; command != null; command = command.subcommand()) {
            requireOptionValues(command, all.originalArgs());
            if (command.hasSubcommand() && command.hasMatchedOption("--in")) { // access --in prod off
                throw new ParameterException(
                        command.commandSpec().commandLine(),
                        "--in only limits the list of grants, so nothing was done");
            }
            if (!command.equals(all) && command.isUsageHelpRequested()) {
                requireHelpIsMeant(command, all.originalArgs());
            }
        }
        return new RunLast().execute(all);
    }

    /** With an empty shell variable, {@code --because $WHY --dry-run} would otherwise write, and give {@code --dry-run} as its reason. */
    private static void requireOptionValues(ParseResult command, List<String> arguments) {
        for (int i = 0; i + 1 < arguments.size() && !arguments.get(i).equals("--"); i++) {
            String name = arguments.get(i);
            String next = arguments.get(i + 1);
            OptionSpec option = command.commandSpec().optionsMap().get(name);
            boolean needsValue = option != null && option.arity().min() > 0;
            if (needsValue && command.commandSpec().optionsMap().containsKey(next.split("=", 2)[0])) {
                throw new ParameterException(
                        command.commandSpec().commandLine(),
                        name + " needs a value, found the option " + next + "; if that is the value, write " + name
                                + "=" + next);
            }
        }
    }

    /** The parser reads {@code -headless} as {@code -h}, and reports no error once help is requested. */
    private static void requireHelpIsMeant(ParseResult command, List<String> arguments) {
        CommandLine line = command.commandSpec().commandLine();
        List<String> clusters = arguments.stream()
                .filter(argument -> argument.matches("(?s)-y?h.+"))
                .toList();
        if (!clusters.isEmpty() && !command.unmatched().isEmpty()) {
            throw new UnmatchedArgumentException(line, clusters);
        }
        int given = command.matchedPositionals().size();
        boolean hasRoom = command.commandSpec().positionalParameters().stream()
                .map(PositionalParamSpec::index)
                .anyMatch(index -> index.contains(given));
        if (given > 0 && hasRoom) {
            throw new ParameterException(
                    line,
                    "-h or --help could be a key or value here, so nothing was done;"
                            + " if it is one, put -- before it");
        }
    }
}
