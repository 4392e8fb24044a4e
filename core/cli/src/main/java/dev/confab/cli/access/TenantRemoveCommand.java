package dev.confab.cli.access;

import dev.confab.LayeredMap;
import dev.confab.access.AccessMode;
import dev.confab.access.ExactRead;
import dev.confab.access.Grant;
import dev.confab.cli.ExitCode;
import dev.confab.cli.RefusedException;
import dev.confab.cli.Report;
import dev.confab.cli.access.Revocations.Step;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.cli.write.Approval;
import dev.confab.cli.write.WriteOptions;
import dev.confab.internal.api.message.AccessMessages.QuotaList;
import dev.confab.internal.api.message.AccessMessages.QuotaView;
import dev.confab.internal.api.message.AccessMessages.TokenFileList;
import dev.confab.internal.api.message.ClientTokenMessages;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.api.message.ValueMessages.ListedNamespace;
import dev.confab.internal.json.Json;
import dev.confab.internal.text.Escapes;
import dev.confab.internal.text.NameList;
import dev.confab.internal.write.ClientSealing;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "remove",
        description =
                "Shows and then removes a tenant's grants, client tokens and quotas. It keeps the values, and is safe to repeat.",
        footer = "  confab tenant remove prod/acme")
final class TenantRemoveCommand extends PermissionCommand {

    @Parameters(paramLabel = "PREFIX", description = "As given to tenant add.")
    private String prefix = "";

    @Option(
            names = "--proposals",
            paramLabel = "ROOT",
            description = "The value of confab.http-api.proposals; proposals by default.")
    private String proposalsRoot = "proposals";

    @Mixin
    private Approval approval = new Approval();

    @Mixin
    private WriteOptions writeOptions = new WriteOptions();

    @Override
    protected boolean isDecrypting() {
        return false;
    }

    @Override
    protected Report run(ClusterClient cluster) {
        ClientSealing.requirePrefix(prefix);
        ClientSealing.requirePrefix(proposalsRoot);
        requireSeeingAllGrants(cluster);
        TenantRemoval removal = plan(cluster);
        List<String> withValues = withValues(cluster);
        List<QuotaView> quotas = quotas(cluster, removal);
        List<String> files = tokenFiles(cluster);
        List<String> unused = quotas.stream()
                .filter(quota -> files.isEmpty()
                        && !hasOngoing(quota)
                        && withValues.stream().noneMatch(name -> GrantScope.covers(quota.prefix(), name)))
                .map(QuotaView::prefix)
                .toList();
        List<String> steps = Stream.concat(
                        removal.steps().stream().map(step -> "revoke " + step.text()),
                        unused.stream().map(quota -> "remove the quota of " + quota))
                .toList();
        confirm(steps);

        Revocations revocations = new Revocations(cluster, writeOptions);
        revocations.revokeAll(removal.steps());
        List<String> granted = plan(cluster).steps().stream().map(Step::text).toList();
        List<String> left = Stream.concat(granted.stream(), files.stream()).toList();
        if (left.isEmpty()) {
            unused.forEach(
                    quota -> cluster.exchange(writeOptions.addTo(ApiRequest.inNamespace("DELETE", "quotas", quota))));
        }
        List<String> notes = notes(cluster, removal, withValues);
        quotas.stream()
                .filter(TenantRemoveCommand::hasOngoing)
                .forEach(
                        quota -> notes.add(
                                "kept: the quota of " + quota.prefix()
                                        + ", for its pending changes or rollouts; end them (see confab pending and confab rollout), and run this command again"));
        granted.forEach(step -> notes.add("remains: " + step + GrantTexts.GRANTED_MEANWHILE));
        files.forEach(file -> notes.add("remains: " + file + "; the quota stays until you remove it from"
                + " confab.http-api.tokens or the clients file, and run this command again"));
        String done = steps.isEmpty() ? "nothing to remove\n" : Escapes.line(prefix) + " is removed\n";
        Report report = new Report(
                        left.isEmpty() ? ExitCode.DONE : ExitCode.REFUSED,
                        left.isEmpty() ? done : "",
                        Escapes.lines(Stream.concat(notes.stream(), revocations.ongoing())),
                        Json.object(
                                "prefix", prefix,
                                "steps", steps,
                                "left", left,
                                "keptReads", removal.keptReads(),
                                "namespaces", withValues))
                .with("", revocations.ongoingJson());
        if (!steps.isEmpty() || !quotas.isEmpty() || !left.isEmpty()) {
            return report;
        }
        return new PastRemoval(
                        Grant.EVERYTHING,
                        change -> PastRemoval.isOfQuota(change, prefix)
                                || (change.key().equals(ClientTokenMessages.group(prefix))
                                        && change.namespace().equals(LayeredMap.GLOBAL)))
                .orNotFound(cluster, report, "the tenant " + prefix + "; see confab quota for the tenants");
    }

    /** Warns of the nodes that do not name theirs. */
    private List<String> tokenFiles(ClusterClient cluster) {
        ApiRequest request =
                ApiRequest.get("token-files").withEach("in", List.of(prefix, proposalsRoot + "/" + prefix));
        String advice = "; make sure that the tenant is in no confab.http-api.tokens and no clients file";
        try {
            TokenFileList list = cluster.send(request, TokenFileList.class);
            if (!list.silent().isEmpty()) {
                program().warn("no answer about token files from " + NameList.of(list.silent()) + advice + " there");
            }
            return list.files();
        } catch (RefusedException e) { // the node may lack the route
            program().warn("cannot ask for token files: " + e.getMessage() + advice);
            return List.of();
        }
    }

    /** Otherwise it would take a shared layer from a principal that needs it for a grant out of sight. */
    private void requireSeeingAllGrants(ClusterClient cluster) {
        try {
            cluster.permission(ClientTokenMessages.group(prefix), Grant.EVERYTHING);
        } catch (Problem e) {
            if (e.type() == Problem.Type.DENIED) {
                throw new RefusedException(
                        "removing a tenant needs ADMIN on everything; ask an administrator of the cluster. Nothing was written");
            }
            throw e;
        }
    }

    private TenantRemoval plan(ClusterClient cluster) {
        return new TenantRemoval(prefix, proposalsRoot + "/" + prefix, cluster.access());
    }

    private List<QuotaView> quotas(ClusterClient cluster, TenantRemoval removal) {
        List<QuotaView> quotas = cluster.send(ApiRequest.get("quotas"), QuotaList.class).quotas().stream()
                .filter(quota -> removal.includes(quota.prefix()))
                .toList();
        requireTenant(removal, quotas);
        return quotas;
    }

    /** Refuses a shared layer or a parent of tenants, whose removal would take the access of others. */
    private void requireTenant(TenantRemoval removal, List<QuotaView> quotas) {
        List<String> inner =
                removal.tenants().filter(name -> !name.equals(prefix)).toList();
        boolean isTenant = !prefix.equals(LayeredMap.GLOBAL)
                && Stream.concat(removal.tenants(), quotas.stream().map(QuotaView::prefix))
                        .anyMatch(prefix::equals);
        if (!inner.isEmpty()) {
            throw new RefusedException("expected one tenant, but " + Escapes.line(prefix) + " contains "
                    + Escapes.line(NameList.of(inner)) + "; name one of those. Nothing was written");
        } else if (!isTenant && !(removal.steps().isEmpty() && quotas.isEmpty())) {
            throw new RefusedException(
                    "expected a prefix that confab tenant add has set up, found " + Escapes.line(prefix)
                            + "; see confab quota for the tenants, or use confab access revoke. Nothing was written");
        }
    }

    private List<String> withValues(ClusterClient cluster) {
        return Stream.of(prefix, proposalsRoot + "/" + prefix)
                .flatMap(name -> cluster.namespaces(name).stream())
                .filter(namespace -> namespace.keys() > 0)
                .map(ListedNamespace::namespace)
                .toList();
    }

    /** Schedules and rollouts may still write values. */
    private static boolean hasOngoing(QuotaView quota) {
        return Stream.of("pending", "rollouts").anyMatch(bound -> quota.used().getOrDefault(bound, 0L) > 0);
    }

    private void confirm(List<String> steps) {
        if (!steps.isEmpty()) {
            steps.forEach(step -> program().complain(Escapes.line(step)));
            approval.confirm(program().console(), "this removes the tenant " + Escapes.line(prefix), "Do that?");
        }
    }

    private List<String> notes(ClusterClient cluster, TenantRemoval removal, List<String> withValues) {
        List<String> notes = new ArrayList<>();
        removal.remaining().forEach(step -> notes.add("still applies there: " + step.text()));
        for (ExactRead read : removal.keptReads()) {
            notes.add("kept for another grant: " + read);
        }
        if (!withValues.isEmpty()) {
            notes.add("kept, with any quota: the values of " + NameList.of(withValues)
                    + "; to remove them, run confab remove NAMESPACE --all-keys for each, and then this command again");
        }
        if (removal.hasCertificates()) {
            notes.add(GrantTexts.MEMBERS_READ);
        }
        if (cluster.access().mode() != AccessMode.ENFORCING) {
            notes.add(GrantTexts.NOT_ENFORCED);
        }
        return notes;
    }
}
