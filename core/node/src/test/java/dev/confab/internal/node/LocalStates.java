package dev.confab.internal.node;

import dev.confab.Confab;
import dev.confab.internal.local.LocalState;

/** Gives tests of other packages a node's local state. */
public final class LocalStates {

    private LocalStates() {}

    public static LocalState of(Confab confab) {
        return NodeAccess.CONFAB.get().node(confab).local();
    }
}
