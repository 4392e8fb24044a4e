package dev.confab.internal.node;

import dev.confab.internal.access.ApiAccess;
import java.time.Duration;

/** What the integration of a framework needs of {@code Confab}. Internals must not name its package, so its types are objects here. */
public interface NodeAccess {

    ApiAccess<NodeAccess> CONFAB = ApiAccess.to("dev.confab.Confab");

    /** As {@code Confab.start(options)}, but the application counts as starting until its bean container says otherwise. */
    Object startForBeans(Object options);

    Instance instance(Object confab);

    Duration writeDeadline(Object confab);

    /** As {@link Instance#node}, which a client refuses. */
    default Node node(Object confab) {
        return instance(confab).node();
    }
}
