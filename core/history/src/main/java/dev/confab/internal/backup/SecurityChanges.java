package dev.confab.internal.backup;

import dev.confab.internal.replica.ReplicaObserver;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;

/** Knows the last revision that changed a grant, their mode or a seal, which a restore must not undo. Confined to the node loop. */
final class SecurityChanges implements ReplicaObserver {

    private long revision;

    SecurityChanges(State initial) {
        onJumped(State.EMPTY, initial);
    }

    long revision() {
        return revision;
    }

    @Override
    public void onApplied(State before, Commit commit, State after) {
        if (commit.touches(SecurityChanges::holdsThem)) {
            revision = commit.revision();
        }
    }

    @Override
    public void onJumped(State before, State after) {
        revision = 0;
        after.forEachNamespace((name, namespace) -> {
            if (holdsThem(name)) {
                revision = Math.max(revision, namespace.revision());
            }
        });
    }

    private static boolean holdsThem(String namespace) {
        return SystemNamespaces.isPermissions(namespace) || SystemNamespaces.isSealRecord(namespace);
    }
}
