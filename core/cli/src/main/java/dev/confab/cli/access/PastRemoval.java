package dev.confab.cli.access;

import dev.confab.access.Grant;
import dev.confab.cli.ExitCode;
import dev.confab.cli.Report;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.history.AuditChange;
import dev.confab.internal.api.message.HistoryMessages.AuditView;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.text.Escapes;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Tells a repeated removal from a mistyped one, by the history that the user may read. Immutable.
 *
 * @param scope the namespace in or below which it was made
 * @param matches whether a change that removes something is the one looked for
 */
record PastRemoval(String scope, Predicate<AuditChange> matches) {

    static boolean isOfGrant(AuditChange change) {
        return change.what().equals("grant") || change.what().equals("exact-read");
    }

    static boolean isOfQuota(AuditChange change, String prefix) {
        return change.what().equals("quota") && change.namespace().equals(prefix);
    }

    /** Takes the report of a command that has removed nothing, and makes it a failure unless the history shows this removal. */
    Report orNotFound(ClusterClient cluster, Report report, String missing) {
        if (isInHistory(cluster)) {
            return report;
        }
        cluster.program().complain(Escapes.line("not found: " + missing));
        return new Report(ExitCode.REFUSED, "", report.complaint(), report.json());
    }

    private boolean isInHistory(ClusterClient cluster) {
        ApiRequest request = ApiRequest.get("history")
                .withText("in", scope.equals(Grant.EVERYTHING) ? null : scope)
                .with("last", 1_000)
                .with("pageBytes", ClusterClient.PAGE_BYTES);
        try {
            cluster.awaitHistory();
            for (Optional<Long> next = Optional.of(cluster.lastHead().revision()); next.isPresent(); ) {
                AuditView page = cluster.send(request.with("upTo", next.get()), AuditView.class);
                if (page.commits().stream()
                        .flatMap(commit -> commit.changes().stream())
                        .anyMatch(change -> change.after().isEmpty() && matches.test(change))) {
                    return true;
                }
                next = page.next();
            }
        } catch (Problem e) {
            cluster.program().warn("it is unknown whether this was removed before: " + e.detail());
        }
        return false;
    }
}
