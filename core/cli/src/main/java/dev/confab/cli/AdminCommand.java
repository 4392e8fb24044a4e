package dev.confab.cli;

import dev.confab.Author;
import dev.confab.cli.client.ClusterClient;
import dev.confab.internal.json.Members;

/** A command that administers the cluster for the user: with their token if they have one, else with the certificate. Used once. */
abstract class AdminCommand extends MemberCommand {
    /** Makes the change and returns its JSON. A write through the node instead of this author would not carry the token. */
    abstract Members change(Author author);

    @Override
    protected final boolean isWriting() {
        return true;
    }

    /** It reads nothing. */
    @Override
    protected final boolean needsSync() {
        return false;
    }

    @Override
    protected final Report run(ClusterClient cluster) {
        return Report.done("done\n", change(cluster.member().orElseThrow().author()));
    }
}
