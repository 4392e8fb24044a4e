package dev.confab.cli;

import dev.confab.Author;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

@Command(
        description = "Takes its vote from a node; another gets it if one can.",
        footer = {"", "Example:", "  confab demote orders-2"})
final class DemoteCommand extends VoterCommand {

    @Override
    CompletableFuture<Void> begin(Author author, String name) {
        return author.demote(name);
    }
}
