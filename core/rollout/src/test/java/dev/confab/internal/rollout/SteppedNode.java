package dev.confab.internal.rollout;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.replica.CandidateFaults;
import dev.confab.internal.replica.CandidateOverlay;
import dev.confab.internal.replica.LayeredViews;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.replica.ReplicaLimits;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.settings.SettingHub;
import dev.confab.internal.state.Applied;
import dev.confab.internal.state.Client;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.Rules;
import dev.confab.internal.state.rollout.RolloutAction;
import dev.confab.internal.state.rollout.RolloutPlan;
import dev.confab.internal.watch.ManualExecutor;
import dev.confab.internal.watch.WatchHub;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A state machine, and the read path of a node that follows it, without threads. */
final class SteppedNode {

    static final PeerId NAME = PeerId.of("n");

    final Client client = Client.foundedWithRules(Rules.NEWEST.version());
    final Replica replica = new Replica(NAME, client.machine.state(), ReplicaLimits.DEFAULT);
    final CandidateOverlay overlay = CandidateOverlay.over(NAME, replica);
    final ManualExecutor workers = new ManualExecutor();
    final ManualExecutor listeners = new ManualExecutor();
    final LayeredViews views = new LayeredViews(overlay::state, Keyring.EMPTY);
    final SettingHub settings = new SettingHub("n", views, revision -> Optional.empty(), workers, listeners, () -> 0);
    final List<String> faults = new ArrayList<>();
    final WatchHub watches;

    SteppedNode() {
        overlay.observe(views);
        watches = WatchHub.over(overlay, replica, listeners, settings.barrier()::whenShown, () -> 0, 100);
        watches.recordIn(settings.listenerRejections());
        views.observe(watches);
        CandidateFaults recorder = (id, fault) -> faults.add(id + " " + fault);
        settings.reportTo(recorder);
        watches.reportTo(recorder);
    }

    /** Decides it, applies it here, and tells the listeners. */
    Applied send(Command command) {
        Applied applied = client.send(command);
        if (applied.commit() != null) {
            replica.offer(applied.commit());
        }
        settle();
        return applied;
    }

    void settle() {
        workers.runAll();
        listeners.runAll();
    }

    void put(String namespace, String key, String value) {
        send(new Command.Update(List.of(), List.of(new Operation.Put(namespace, key, value)), false));
    }

    /** Starts a rollout to all of that audience, and takes its candidates. */
    String take(Audience audience, Operation... operations) {
        String id = "r" + send(start(audience, List.of(operations))).commit().revision();
        overlay.take(id);
        settle();
        return id;
    }

    static Command start(Audience audience, List<Operation> operations) {
        return new Command.StartRollout(
                new RolloutPlan(audience, List.of(Step.percent(100)), Duration.ofMinutes(1)), operations, false);
    }

    void control(String id, RolloutAction action) {
        send(Command.ControlRollout.byHand(id, action));
    }
}
