package dev.confab.cli;

import dev.confab.Author;
import dev.confab.internal.json.Json;
import dev.confab.internal.json.Members;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** A command that concerns the vote of one node. */
abstract class VoterCommand extends AdminCommand {

    @Parameters(paramLabel = "NODE", description = "Its name, as status shows it.")
    private String node = "";

    abstract CompletableFuture<Void> begin(Author author, String name);

    @Override
    final Members change(Author author) {
        await(begin(author, node));
        return Json.object("node", node);
    }

    @Command(description = "Makes a node a voter. It needs a data directory.", footer = "  confab promote orders-2")
    static final class Promote extends VoterCommand {

        @Override
        CompletableFuture<Void> begin(Author author, String name) {
            return author.promote(name);
        }
    }

    @Command(
            description = "Makes a voter a follower. Another node replaces it if possible.",
            footer = "  confab demote orders-2")
    static final class Demote extends VoterCommand {

        @Override
        CompletableFuture<Void> begin(Author author, String name) {
            return author.demote(name);
        }
    }

    @Command(description = "Makes another voter the leader.", footer = "  confab transfer-leadership orders-2")
    static final class TransferLeadership extends VoterCommand {

        @Override
        CompletableFuture<Void> begin(Author author, String name) {
            return author.transferLeadership(name);
        }
    }
}
