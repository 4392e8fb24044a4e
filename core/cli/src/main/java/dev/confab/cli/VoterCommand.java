package dev.confab.cli;

import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.internal.json.Json;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Parameters;

/** A command that concerns the vote of one node. */
abstract class VoterCommand extends AdminCommand {

    @Parameters(paramLabel = "NODE", description = "Its name, as status shows it.")
    private String node = "";

    abstract CompletableFuture<Void> begin(Author author, String name);

    @Override
    final Report run(Confab confab, Author author) {
        await(begin(author, node));
        return Report.done("done\n", Json.object("node", node));
    }
}
