package dev.confab.internal.node;

import dev.confab.internal.concurrent.Attachments;
import dev.confab.internal.state.rollout.InterruptedRollouts;

/** What the results of a restore and of a recovery say beside their components. */
public final class RecoveryResults {

    public static final Attachments<Record, InterruptedRollouts> ROLLOUTS = new Attachments<>(InterruptedRollouts.NONE);

    private RecoveryResults() {}
}
