package dev.confab.cli;

import dev.confab.Author;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

@Command(
        description = "Makes a voter a follower. Another node replaces it if possible.",
        footer = {"", "Example:", "  confab demote orders-2"})
final class DemoteCommand extends VoterCommand {

    @Override
    CompletableFuture<Void> begin(Author author, String name) {
        return author.demote(name);
    }
}
