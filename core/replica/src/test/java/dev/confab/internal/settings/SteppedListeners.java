package dev.confab.internal.settings;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.replica.LayeredViews;
import dev.confab.internal.replica.Layers;
import dev.confab.internal.replica.RecentCommit;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.replica.ReplicaLimits;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.Operation;
import dev.confab.internal.watch.ManualExecutor;
import dev.confab.internal.watch.WatchHub;
import dev.confab.settings.Rejection;
import dev.confab.settings.Setting;
import dev.confab.settings.ValueType;
import dev.confab.testing.CommitHistory;
import java.util.List;

/** The settings and watches of a node, without threads. */
final class SteppedListeners {

    static final Layers LAYERS = new Layers(List.of(), List.of("prod", "global"));

    final CommitHistory history = CommitHistory.founded();
    final Replica replica = new Replica(PeerId.of("n"), history.state(), ReplicaLimits.DEFAULT);
    final LayeredViews views = new LayeredViews(replica::state, Keyring.EMPTY);
    final ManualExecutor tasks = new ManualExecutor();
    final SettingHub settings = new SettingHub(
            "n", views, revision -> replica.commit(revision).map(RecentCommit::commit), tasks, tasks, () -> 0);
    final WatchHub watches;

    SteppedListeners() {
        replica.observe(views);
        watches = WatchHub.over(replica, replica, tasks, settings.barrier()::whenShown, () -> 0, 10);
        watches.recordIn(settings.listenerRejections());
        views.observe(watches);
    }

    /** The key {@code size}, with the fallback 8. */
    Setting<Integer> size() {
        return settings.setting(LAYERS, "size", ValueType.of(Integer.class), 8);
    }

    Commit put(String namespace, String key, String value) {
        return update(new Operation.Put(namespace, key, value));
    }

    Commit remove(String namespace, String key) {
        return update(new Operation.Remove(namespace, key));
    }

    /** Commits, and calls the listeners. */
    Commit update(Operation... operations) {
        Commit commit = history.update(operations);
        replica.offer(commit);
        tasks.runAll();
        return commit;
    }

    List<String> rejectedKeys() {
        return settings.rejected().stream().map(Rejection::key).toList();
    }

    /** Whether a wait for that commit fails. */
    boolean rejects(Commit commit) {
        return settings.listenerRejections()
                .of(commit.revision(), commit.changes())
                .isPresent();
    }
}
