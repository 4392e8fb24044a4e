package dev.confab.internal.history;

import dev.confab.access.Grant;
import dev.confab.history.AuditChange;
import dev.confab.internal.state.ClusterSettings;
import dev.confab.internal.state.Limits;
import dev.confab.model.Limit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** What a commit did to the cluster's limits and the version of its rules, for the audit. A commit has only the new settings. Pure. */
final class SettingsChanges {

    private SettingsChanges() {}

    /** Returns what differs, or all settings if the history no longer has the earlier ones. */
    static List<AuditChange> between(Optional<ClusterSettings> before, ClusterSettings after) {
        List<AuditChange> changes = new ArrayList<>();
        changes.add(change("rules", "", before, after, ClusterSettings::version));
        for (Limit limit : Limits.SETTABLE) {
            changes.add(change(
                    "limit",
                    limit.name(),
                    before,
                    after,
                    settings -> settings.limits().max(limit)));
        }
        changes.removeIf(change -> change.before().equals(change.after()));
        return changes;
    }

    static AuditChange refused(Limit limit) {
        return new AuditChange("limit", Grant.EVERYTHING, limit.name(), Optional.empty(), Optional.empty());
    }

    private static AuditChange change(
            String what,
            String key,
            Optional<ClusterSettings> before,
            ClusterSettings after,
            ToLongFunction<ClusterSettings> number) {
        return new AuditChange(
                what,
                Grant.EVERYTHING,
                key,
                before.map(settings -> Long.toString(number.applyAsLong(settings))),
                Optional.of(Long.toString(number.applyAsLong(after))));
    }
}
