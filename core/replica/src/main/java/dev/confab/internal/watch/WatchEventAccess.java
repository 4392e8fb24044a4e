package dev.confab.internal.watch;

import dev.confab.internal.access.ApiAccess;
import dev.confab.internal.state.Commit;
import dev.confab.watch.KeyChange;
import dev.confab.watch.WatchEvent;
import java.util.List;

/** Makes each {@link WatchEvent}. */
public interface WatchEventAccess {

    ApiAccess<WatchEventAccess> EVENT = ApiAccess.to(WatchEvent.class);

    WatchEvent ofCommit(String namespace, long epoch, Commit commit, List<KeyChange> changes);

    /**
     * Returns one that stands in for commits.
     *
     * @param isComplete whether the changes are all matching keys that exist
     */
    WatchEvent computed(WatchEvent.Kind kind, boolean isComplete, NamespaceView view, List<KeyChange> changes);
}
