package dev.confab.internal.checks;

import dev.confab.internal.findings.Code;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.quota.NearlyUsedQuota;
import java.time.Instant;
import java.util.List;

/** Warns a writer of the quotas above its namespaces that are nearly used up. Whoever has a grant under a prefix may see its quota. */
final class QuotaWarnings implements Check {

    /** It is asked again after the commit. */
    @Override
    public Reach reach(State state, Command command, Instant now) {
        return Reach.warnsIf(!of(state, command, now).isEmpty());
    }

    @Override
    public List<Found> find(Trial trial) {
        return trial.isCommitted()
                ? Found.warnings(Code.QUOTA, of(trial.after(), trial.command(), trial.now()).stream())
                : List.of();
    }

    /** Takes a state that includes the command's commit. Costs one lookup in a cluster without quotas. */
    private static List<String> of(State after, Command command, Instant now) {
        boolean hasQuotas = after.namespace(SystemNamespaces.QUOTA_USE).size() > 0
                || Edits.touches(command, SystemNamespaces::isQuota);
        return hasQuotas
                ? NearlyUsedQuota.covering(
                                after,
                                Edits.concerned(command, after).distinct().toList(),
                                now)
                        .stream()
                        .map(NearlyUsedQuota::toString)
                        .toList()
                : List.of();
    }
}
