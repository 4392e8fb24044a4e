package dev.confab.cli;

import dev.confab.Author;
import dev.confab.internal.json.Json;
import dev.confab.internal.json.Members;
import java.util.concurrent.CompletableFuture;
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
}
