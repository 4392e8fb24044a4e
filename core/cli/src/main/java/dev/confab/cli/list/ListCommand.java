package dev.confab.cli.list;

import dev.confab.cli.ProgramCommand;
import picocli.CommandLine.Command;

@Command(
        description = "Reads and changes a list as a whole.",
        subcommands = {ListGetCommand.class, ListPutCommand.class, ListRemoveCommand.class, ListRenumberCommand.class},
        footer = "  confab list put prod/acme/orders hosts a.example b.example")
public final class ListCommand extends ProgramCommand {

    @Override
    public Integer call() {
        throw new IllegalArgumentException("expected confab list get, put, remove or renumber");
    }
}
