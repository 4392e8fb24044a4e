package dev.confab.access;

import dev.confab.model.Outcome;
import dev.confab.model.Pending;
import java.util.List;

/**
 * What a revocation did, and what it did not end. Schedules and rollouts were checked when they were made, so they go on; they are listed
 * whoever made them, since a group's members are not known. Immutable.
 *
 * @param outcome {@code Unchanged} if the principal had no grant for exactly that namespace
 * @param remaining the principal's grants above and below the namespace
 * @param pending the scheduled changes and temporary values in the namespace and below it
 * @param rollouts the ids of the open rollouts there
 */
public record Revocation(Outcome outcome, List<Grant> remaining, List<Pending> pending, List<String> rollouts) {

    public Revocation {
        remaining = List.copyOf(remaining);
        pending = List.copyOf(pending);
        rollouts = List.copyOf(rollouts);
    }
}
