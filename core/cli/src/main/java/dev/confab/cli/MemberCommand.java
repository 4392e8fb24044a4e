package dev.confab.cli;

import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.client.MemberEndpoint;
import java.util.Optional;

/** A command that the HTTP API has no operation for, so that it must join the cluster. Used once. */
abstract class MemberCommand extends ClusterCommand {
    /** Reads from the node and writes through the author; a write through the node would not carry the token. */
    abstract Report run(Confab confab, Author author);

    @Override
    protected final Optional<String> url() {
        if (program().settings().urlWithoutAlternative().isPresent()) {
            throw new IllegalArgumentException(spec().qualifiedName()
                    + " does not work through --url; run it as a member, with --seeds or --discovery");
        }
        return Optional.empty();
    }

    @Override
    protected final Report run(ClusterClient cluster) {
        MemberEndpoint member = cluster.member().orElseThrow();
        if (needsHistory()) {
            cluster.awaitHistory();
        }
        return run(member.node(), member.author());
    }

    boolean needsHistory() {
        return false;
    }
}
