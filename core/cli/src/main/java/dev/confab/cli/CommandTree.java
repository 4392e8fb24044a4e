package dev.confab.cli;

import dev.confab.cli.access.AccessCommand;
import dev.confab.cli.access.ClientCommand;
import dev.confab.cli.access.LimitsCommand;
import dev.confab.cli.access.QuotaCommand;
import dev.confab.cli.access.TenantCommand;
import dev.confab.cli.agent.AgentCommand;
import dev.confab.cli.flag.FlagCommand;
import dev.confab.cli.git.ApplyCommand;
import dev.confab.cli.git.ExportCommand;
import dev.confab.cli.git.PlanCommand;
import dev.confab.cli.list.ListCommand;
import dev.confab.cli.migrate.MigrateCommand;
import dev.confab.cli.node.NodeCommand;
import dev.confab.cli.node.StatusCommand;
import dev.confab.cli.notify.NotifyCommand;
import dev.confab.cli.read.DiffCommand;
import dev.confab.cli.read.ExplainCommand;
import dev.confab.cli.read.FindCommand;
import dev.confab.cli.read.GetCommand;
import dev.confab.cli.read.HistoryCommand;
import dev.confab.cli.read.WatchCommand;
import dev.confab.cli.rollout.RolloutCommand;
import dev.confab.cli.rollout.RolloutStartCommand;
import dev.confab.cli.sealing.SealCommand;
import dev.confab.cli.sealing.SealingCommand;
import dev.confab.cli.setup.InitCommand;
import dev.confab.cli.setup.IssueCommand;
import dev.confab.cli.write.ImportCommand;
import dev.confab.cli.write.LabelCommand;
import dev.confab.cli.write.PendingCommand;
import dev.confab.cli.write.PutCommand;
import dev.confab.cli.write.RemoveCommand;
import dev.confab.cli.write.RollbackCommand;
import dev.confab.cli.write.SchemaCommand;
import dev.confab.cli.write.ValueCommand;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** All commands, how their help looks, and what is said of a line that is none. */
final class CommandTree {

    private static final int HELP_WIDTH = 120;

    /** The heading of each group of {@link #commands}, by its first command. */
    private static final Map<String, String> HEADINGS = Map.of(
            "get", "Read values",
            "put", "Change values",
            "history", "Review and undo changes",
            "import", "Work with files and Git",
            "access", "Manage access and secrets",
            "init", "Run the cluster",
            "backup", "Back up and recover",
            "help", "Get help");

    private CommandTree() {}

    private static Map<String, Supplier<ProgramCommand>> commands() {
        Map<String, Supplier<ProgramCommand>> commands = new LinkedHashMap<>(); // as the help lists them
        commands.put("get", GetCommand::new);
        commands.put("explain", ExplainCommand::new);
        commands.put("find", FindCommand::new);
        commands.put("watch", WatchCommand::new);
        commands.put("notify", NotifyCommand::new);
        commands.put("put", PutCommand::new);
        commands.put("remove", RemoveCommand::new);
        commands.put("list", ListCommand::new);
        commands.put("flag", FlagCommand::new);
        commands.put("rollout", RolloutCommand::new);
        commands.put("pending", PendingCommand::new);
        commands.put("schema", SchemaCommand::new);
        commands.put("history", HistoryCommand::new);
        commands.put("diff", DiffCommand::new);
        commands.put("rollback", RollbackCommand::new);
        commands.put("label", LabelCommand::new);
        commands.put("import", ImportCommand::new);
        commands.put("export", ExportCommand::new);
        commands.put("plan", PlanCommand::new);
        commands.put("apply", ApplyCommand::new);
        commands.put("migrate", MigrateCommand::new);
        commands.put("access", AccessCommand::new);
        commands.put("tenant", TenantCommand::new);
        commands.put("client", ClientCommand::new);
        commands.put("quota", QuotaCommand::new);
        commands.put("seal", SealCommand::new);
        commands.put("sealing", SealingCommand::new);
        commands.put("init", InitCommand::new);
        commands.put("issue", IssueCommand::new);
        commands.put("node", NodeCommand::new);
        commands.put("agent", AgentCommand::new);
        commands.put("status", StatusCommand::new);
        commands.put("limits", LimitsCommand::new);
        commands.put("promote", VoterCommand.Promote::new);
        commands.put("demote", VoterCommand.Demote::new);
        commands.put("transfer-leadership", VoterCommand.TransferLeadership::new);
        commands.put("upgrade-rules", UpgradeRulesCommand::new);
        commands.put("backup", BackupCommand::new);
        commands.put("backups", BackupsCommand::new);
        commands.put("restore", RestoreCommand::new);
        commands.put("recover", RecoverCommand::new);
        commands.put("help", HelpCommand::new);
        return commands;
    }

    /** Builds only the commands that the arguments name, which saves a quarter of a second. Builds all if they name none or ask for help. */
    static CommandLine of(ConfabCommand program, Console console, List<String> arguments) {
        CommandLine all = new CommandLine(program);
        Map<String, Supplier<ProgramCommand>> commands = commands();
        if (!Collections.disjoint(commands.keySet(), arguments)
                && Collections.disjoint(List.of("help", "--help", "-h"), arguments)) {
            commands.keySet().retainAll(arguments);
        }
        commands.forEach((name, command) -> all.addSubcommand(name, command.get()));
        arrangeHelp(all);
        listCommandsFirst(all);
        if (!console.isTerminal()) { // in Git Bash, picocli takes even a pipe for a terminal
            all.setColorScheme(Help.defaultColorScheme(Help.Ansi.OFF));
        }
        return all.setOut(writer(console.out()))
                .setErr(writer(console.err()))
                .setAllowSubcommandsAsOptionParameters(true) // a cluster or a file may be named help
                .setCaseInsensitiveEnumValuesAllowed(true)
                .registerConverter(Duration.class, new DurationConverter())
                .setParameterExceptionHandler((failure, line) -> complain(console, failure))
                .setExecutionExceptionHandler((failure, command, parsed) -> {
                    console.err().print(Failure.masked(Failure.text(failure)) + "\n");
                    return Failure.exitCode(failure);
                });
    }

    private static PrintWriter writer(PrintStream stream) {
        return new PrintWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8), true);
    }

    private static int complain(Console console, ParameterException failure) {
        String command = failure.getCommandLine().getCommandSpec().qualifiedName();
        console.err().print(Failure.masked(message(failure)) + "; see " + command + " --help\n");
        return ExitCode.WRONG_CALL;
    }

    private static String message(ParameterException failure) {
        if (failure instanceof UnmatchedArgumentException unmatched) {
            String first = unmatched.getUnmatched().get(0);
            if (first.equals("--token") || first.startsWith("--token=")) {
                return "there is no option --token, since ps would show it: give --token-file FILE or CONFAB_TOKEN";
            }
            Object command = failure.getCommandLine().getCommand();
            if (command instanceof SealCommand) { // the argument may be the secret
                return "an argument or option is unknown; a value is never an argument, since ps would show it";
            }
            boolean takesValues = command instanceof ValueCommand || command instanceof RolloutStartCommand;
            if (takesValues && !first.matches("--[a-z-]+")) { // so may this one
                return unmatched.isUnknownOption()
                        ? "an argument that begins with - is no option; put -- before a value that begins with -"
                        : "there is one argument too many; quote a value with blanks"
                                + (WindowsArguments.IS_WINDOWS ? ", and use --file if it contains * or ?" : "");
            }
            CommandSpec spec = failure.getCommandLine().getCommandSpec();
            if (unmatched.isUnknownOption()) {
                String similar =
                        Suggestions.of(first.split("=", 2)[0], spec.optionsMap().keySet());
                return "there is no option " + first + similar + "; put -- before a value that begins with -";
            }
            Set<String> names = spec.parent() == null
                    ? commands().keySet()
                    : spec.subcommands().keySet();
            return names.isEmpty() || !spec.positionalParameters().isEmpty()
                    ? first + " is one argument too many"
                    : "there is no command " + first + Suggestions.of(first, names);
        }
        return String.valueOf(failure.getMessage());
    }

    private static void arrangeHelp(CommandLine command) {
        UsageMessageSpec usage = command.getCommandSpec().usageMessage();
        usage.width(HELP_WIDTH).abbreviateSynopsis(true).sortOptions(false);
        long examples = Stream.of(usage.footer())
                .filter(line -> line.startsWith("  confab "))
                .count();
        if (examples > 0 && usage.footerHeading().isEmpty()) { // a footer begins with its examples
            usage.footerHeading(examples == 1 ? "%nExample:%n" : "%nExamples:%n");
        }
        command.getSubcommands().values().forEach(subcommand -> {
            arrangeHelp(subcommand);
            subcommand.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, CommandTree::ownOptions);
        });
    }

    private static void listCommandsFirst(CommandLine program) {
        Map<String, IHelpSectionRenderer> sections = program.getHelpSectionMap();
        sections.remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        sections.remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST);
        sections.put(UsageMessageSpec.SECTION_KEY_PARAMETER_LIST, CommandTree::groupedCommands);
    }

    private static String groupedCommands(Help help) {
        StringBuilder text = new StringBuilder();
        help.subcommands().forEach((name, command) -> {
            if (HEADINGS.containsKey(name)) {
                text.append(help.createHeading("%n%s:%n", HEADINGS.get(name)));
            }
            String summary = command.commandSpec().usageMessage().description()[0];
            text.append(String.format(Locale.ROOT, "  %-20s %s%n", name, summary));
        });
        return text.toString();
    }

    /** Those that all commands have are in the program's own help alone. */
    private static String ownOptions(Help help) {
        List<OptionSpec> own = help.commandSpec().options().stream()
                .filter(option -> !option.inherited())
                .toList();
        return help.optionListExcludingGroups(own)
                + help.createHeading("%nFor --json, --timeout and how to connect, see confab --help.%n");
    }
}
