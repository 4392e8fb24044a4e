package dev.confab.cli;

import dev.confab.Author;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

@Command(
        description = "Makes a node a voter. It needs a data directory.",
        footer = {"", "Example:", "  confab promote orders-2"})
final class PromoteCommand extends VoterCommand {

    @Override
    CompletableFuture<Void> begin(Author author, String name) {
        return author.promote(name);
    }
}
