package dev.confab.cli.access;

import dev.confab.cli.ClusterCommand;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.internal.api.message.AccessMessages.AccessView;
import java.util.List;
import java.util.Optional;

/** A command for grants or seals. Nodes of 0.3.0 have no routes for them, so it joins if the settings allow both. Used once. */
public abstract class PermissionCommand extends ClusterCommand {

    @Override
    protected final Optional<String> url() {
        return program().settings().urlWithoutAlternative();
    }

    @Override
    protected final List<String> namespaces() {
        return List.of(); // a grant needs no keys, or has them only below its namespace
    }

    @Override
    protected final void requireSupport(ClusterClient cluster) {
        if (cluster.member().isEmpty()
                && cluster.sendIfKnown(ApiRequest.get("access"), AccessView.class)
                        .isEmpty()) {
            throw new IllegalArgumentException(
                    spec().qualifiedName()
                            + " does not work through --url before release 0.4.0; run it as a member, with --seeds or --discovery");
        }
    }
}
