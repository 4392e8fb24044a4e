package dev.confab.internal.node;

import dev.confab.access.AccessMode;
import dev.confab.internal.concurrent.Attachments;
import dev.confab.internal.state.State;
import dev.confab.internal.state.access.Grants;
import dev.confab.internal.state.rollout.InterruptedRollouts;
import java.time.Instant;
import java.util.List;

/**
 * What the results of a restore and of a recovery say beside their components. Immutable.
 *
 * @param text the end of the result's description
 */
public record RecoveryResults(
        InterruptedRollouts rollouts,
        AccessMode accessMode,
        Instant asOf,
        List<String> permissionChanges,
        String text) {

    private static final Attachments<Record, RecoveryResults> ATTACHED = new Attachments<>(
            new RecoveryResults(InterruptedRollouts.NONE, AccessMode.OFF, Instant.EPOCH, List.of(), ""));

    public static RecoveryResults of(Record result) {
        return ATTACHED.of(result);
    }

    static void attach(Record result, State kept, List<String> permissionChanges, String account) {
        InterruptedRollouts rollouts = InterruptedRollouts.in(kept);
        String text = "; " + account + rollouts.describe();
        ATTACHED.attach(
                result, new RecoveryResults(rollouts, Grants.of(kept).mode(), kept.time(), permissionChanges, text));
    }
}
