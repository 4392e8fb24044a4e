package dev.confab.cli;

import dev.confab.Author;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

@Command(
        description = "Makes another voter the leader.",
        footer = {"", "Example:", "  confab transfer-leadership orders-2"})
final class TransferLeadershipCommand extends VoterCommand {

    @Override
    CompletableFuture<Void> begin(Author author, String name) {
        return author.transferLeadership(name);
    }
}
