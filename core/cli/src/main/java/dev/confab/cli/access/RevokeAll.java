package dev.confab.cli.access;

import dev.confab.access.AccessMode;
import dev.confab.access.Grant;
import dev.confab.access.Right;
import dev.confab.cli.ExitCode;
import dev.confab.cli.Report;
import dev.confab.cli.access.Revocations.Step;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.write.Approval;
import dev.confab.cli.write.WriteOptions;
import dev.confab.internal.api.message.AccessMessages.AccessView;
import dev.confab.internal.api.message.AccessMessages.HolderView;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.json.Json;
import dev.confab.internal.text.Escapes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Takes all grants and exact reads from one principal, and says what is left. Used once. */
final class RevokeAll {

    private final ClusterClient cluster;
    private final AccessView access;
    private final HolderView holder;

    RevokeAll(ClusterClient cluster, String principal) {
        this.cluster = cluster;
        this.access = cluster.send(ApiRequest.get("access").withText("principal", principal), AccessView.class);
        this.holder = access.holder().orElseThrow();
    }

    Report run(Approval approval, WriteOptions options) {
        List<Step> steps = steps();
        if (!steps.isEmpty()) {
            preview(steps);
            approval.confirm(
                    cluster.program().console(),
                    "this revokes all grants of " + Escapes.line(holder.principal()),
                    "Revoke them?");
        }
        MadeTokens tokens = MadeTokens.of(cluster, holder.principal(), Grant.EVERYTHING);
        Revocations revocations = new Revocations(cluster, options);
        revocations.revokeAllowed(steps);
        Report report = report(steps, revocations, tokens);
        if (!steps.isEmpty() || report.exitCode() != ExitCode.DONE) {
            return report;
        }
        return new PastRemoval(
                        Grant.EVERYTHING,
                        change -> PastRemoval.isOfGrant(change) && change.key().equals(holder.principal()))
                .orNotFound(cluster, report, "a grant of " + holder.principal() + "; see confab access for the grants");
    }

    /** The principal may be the user or one of their groups. So each ADMIN goes after all that it covers. */
    private List<Step> steps() {
        List<Grant> last = administered().stream()
                .sorted(Comparator.comparing((Grant grant) -> grant.namespace().equals(Grant.EVERYTHING))
                        .thenComparingInt(grant -> -grant.namespace().length()))
                .toList();
        List<String> granted = access.grants().stream().map(Grant::namespace).toList();
        return Stream.of(
                        access.exactReads().stream()
                                .filter(read -> !granted.contains(read.namespace()))
                                .map(Step::of),
                        access.grants().stream()
                                .filter(grant -> grant.right() != Right.ADMIN)
                                .map(Step::of),
                        last.stream().map(Step::of))
                .flatMap(steps -> steps)
                .toList();
    }

    private List<Grant> administered() {
        return access.grants().stream()
                .filter(grant -> grant.right() == Right.ADMIN)
                .toList();
    }

    private void preview(List<Step> steps) {
        steps.forEach(step -> cluster.program().complain(Escapes.line("revoke " + step.text())));
        for (Grant grant : administered()) {
            try {
                cluster.advice(grant.principal(), grant.namespace())
                        .lastAdministrator()
                        .ifPresent(cluster.program()::warn);
            } catch (Problem e) {
                if (e.type() != Problem.Type.DENIED) { // else the revocation reports it
                    throw e;
                }
            }
        }
    }

    private Report report(List<Step> steps, Revocations revocations, MadeTokens tokens) {
        List<String> remaining = new ArrayList<>();
        revocations.denied().forEach(step -> remaining.add(step.text() + "; an administrator there must revoke it"));
        stepsNow().stream()
                .filter(step -> !revocations.denied().contains(step))
                .forEach(step -> remaining.add(step.text() + GrantTexts.GRANTED_MEANWHILE));
        if (holder.hasOtherGrants()) {
            remaining.add(
                    "grants in namespaces that you do not administer; an administrator of the cluster must revoke them");
        }
        if (holder.voter()) {
            remaining.add("a voter's certificate administers everything");
        }
        List<String> revoked = steps.stream()
                .filter(step -> !revocations.denied().contains(step))
                .map(Step::text)
                .toList();
        Stream<String> notes = Stream.of(
                        remaining.stream().map(text -> "remains: " + text),
                        tokens.lines(),
                        revocations.ongoing(),
                        otherWaysIn().stream())
                .flatMap(lines -> lines);
        Report report = new Report(
                        remaining.isEmpty() ? ExitCode.DONE : ExitCode.REFUSED,
                        steps.isEmpty()
                                ? "nothing to revoke\n"
                                : "revoked " + revoked.size() + " of " + steps.size() + "\n",
                        Escapes.lines(notes),
                        Json.object("principal", holder.principal(), "revoked", revoked, "left", remaining))
                .with("", tokens.json())
                .with("", revocations.ongoingJson());
        return revocations.lastWrite().map(report::withNoticesOf).orElse(report);
    }

    /** Empty for a user who has just given up the right to ask. */
    private List<Step> stepsNow() {
        try {
            return new RevokeAll(cluster, holder.principal()).steps();
        } catch (Problem e) {
            if (e.type() != Problem.Type.DENIED) {
                throw e;
            }
            return List.of();
        }
    }

    private List<String> otherWaysIn() {
        List<String> notes = new ArrayList<>();
        if (holder.principal().startsWith("cert:")) {
            notes.add(GrantTexts.MEMBERS_READ);
        } else if (holder.principal().startsWith("user")) {
            notes.add(
                    "the groups in a user's token keep their grants; remove the user from those at the identity provider");
        }
        if (access.mode() != AccessMode.ENFORCING) {
            notes.add(GrantTexts.NOT_ENFORCED);
        }
        return notes;
    }
}
