package dev.confab.cli;

import dev.confab.Author;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

@Command(
        description = "Gives a node with a data directory a vote.",
        footer = {"", "Example:", "  confab promote orders-2"})
final class PromoteCommand extends VoterCommand {

    @Override
    CompletableFuture<Void> begin(Author author, String name) {
        return author.promote(name);
    }
}
