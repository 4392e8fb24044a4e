package dev.confab.internal.node;

import dev.confab.internal.access.ApiAccess;
import dev.confab.internal.replica.Layers;

/** Reaches what is behind a {@code ConfigView}, which this package must not name. */
public interface ViewAccess {

    ApiAccess<ViewAccess> VIEW = ApiAccess.to("dev.confab.ConfigView");

    /** The node or client of a view, and the layers that it reads. */
    record Parts(Instance instance, Layers layers) {}

    Parts of(Object view);
}
