package dev.confab.cli;

import java.util.Optional;

/** A command that the HTTP API has no operation for, so that it must join the cluster. Used once. */
abstract class MemberCommand extends ClusterCommand {

    @Override
    protected final Optional<String> url() {
        if (program().settings().urlWithoutAlternative().isPresent()) {
            throw new IllegalArgumentException(spec().qualifiedName()
                    + " does not work through --url; run it as a member, with --seeds or --discovery");
        }
        return Optional.empty();
    }
}
