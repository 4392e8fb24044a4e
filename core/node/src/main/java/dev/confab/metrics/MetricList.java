package dev.confab.metrics;

import dev.confab.gossip.membership.MemberState;
import dev.confab.internal.concurrent.CallTotals;
import dev.confab.internal.gossip.transport.Rejections;
import dev.confab.internal.gossip.transport.tls.Expiry;
import dev.confab.internal.health.ClientPolls;
import dev.confab.internal.health.ExpiringTokens;
import dev.confab.internal.node.Instance;
import dev.confab.internal.node.Node;
import dev.confab.internal.voters.Location;
import dev.confab.internal.write.WriteTotals;
import dev.confab.metrics.Metric.Sample;
import dev.confab.rollout.RolloutPhase;
import dev.confab.runtime.Connection;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.function.ToDoubleFunction;

/** All metrics of a node: what they are called and what they mean. Values that take a calculation come from {@link InstanceValues} and {@link NodeValues}. */
final class MetricList {

    private final List<Metric> metrics = new ArrayList<>();

    private MetricList() {}

    /** A client has only the first two groups. */
    static List<Metric> of(Instance instance) {
        MetricList list = new MetricList();
        list.addView(instance, new InstanceValues(instance));
        list.addApplication(instance, new InstanceValues(instance));
        instance.asNode().ifPresent(node -> {
            NodeValues values = new NodeValues(node);
            list.addAgreement(node, values);
            list.addSpread(node, values);
            list.addWrites(node.writes().totals());
            list.addConfiguration(node, values);
            list.addProblems(values);
            list.addBackups(node, values);
            list.addCertificates(values);
            list.addClients(
                    node.nodeHealth().api().polls(), node.nodeHealth().api().expiringTokens());
        });
        return List.copyOf(list.metrics);
    }

    private void addView(Instance instance, InstanceValues values) {
        Sample info = new Sample(values.info(), () -> 1);
        metrics.add(new Metric(
                "confab_info", Metric.Type.GAUGE, "Always 1; the labels say which node this is.", List.of(info)));
        gauge(
                "confab_revision",
                "Revision of this node's view.",
                () -> instance.reads().position().revision());
        gauge(
                "confab_view_age_seconds",
                "How old this node's view is at most; +Inf before anybody has confirmed it.",
                values::viewAgeSeconds);
        addEach(
                "confab_connection",
                Metric.Type.GAUGE,
                "Connection state of this node: 1 for the current state.",
                "state",
                Connection.values(),
                state -> number(instance.health().connection() == state));
        gauge(
                "confab_disk_failing",
                "Whether this node could not write to its disk, or needed files were deleted.",
                () -> number(instance.health().isDiskFailing()));
        gauge(
                "confab_impaired",
                "Whether this node is healing after a shortage, has a stalled thread, or has failed for good.",
                () -> number(instance.health().isImpaired()));
    }

    private void addApplication(Instance instance, InstanceValues values) {
        summary(
                "confab_listener_seconds",
                "How long listeners of keys, namespaces, layers and settings took.",
                () -> values.ofListeners(CallTotals::count),
                () -> values.ofListeners(CallTotals::nanos));
        counter(
                "confab_listener_failures_total",
                "How often a listener threw, or its executor rejected the call.",
                () -> values.ofListeners(CallTotals::failures));
        gauge(
                "confab_rejected_values",
                "Values that settings, listeners or Spring beans currently reject.",
                () -> instance.reads().settings().rejected().size());
        gauge(
                "confab_undecryptable_values",
                "Sealed values that this node cannot decrypt although it has a key for their prefix.",
                instance.reads()::unopenedCount);
        gauge(
                "confab_pending_restart_keys",
                "Changed keys for which beans, or the programs of an agent, need a restart.",
                values::pendingRestartKeys);
    }

    private void addAgreement(Node node, NodeValues values) {
        gauge("confab_voters", "Voters that are alive; 0 on nodes that do not vote.", values::livingVoters);
        gauge(
                "confab_voters_wanted",
                "How many voters there should be; 0 on nodes that do not vote.",
                values::wantedVoters);
        gauge(
                "confab_leader_known",
                "Whether this voter knows who leads; 0 on nodes that do not vote.",
                () -> number(values.isLeaderKnown()));
        addEach(
                "confab_survives_loss",
                Metric.Type.GAUGE,
                "Whether writes survive the loss of any one such place; 0 without that label, and on nodes that do not vote.",
                "level",
                Location.Level.values(),
                level -> number(values.survives(level)));
        counter("confab_leader_changes_total", "How often the leader changed.", node::leaderChanges);
    }

    private void addSpread(Node node, NodeValues values) {
        addEach(
                "confab_members",
                Metric.Type.GAUGE,
                "Nodes that this one knows, itself included; those that are gone stay for a day.",
                "state",
                MemberState.values(),
                values::members);
        gauge(
                "confab_peer_lag_revisions",
                "Revisions by which the slowest living peer lagged behind this node at their last contact.",
                values::peerLag);
        counter(
                "confab_commits_applied_total",
                "Commits that this node applied; those in a snapshot do not count.",
                node.replica()::appliedCommits);
    }

    private void addWrites(WriteTotals writes) {
        addEach(
                "confab_writes_total",
                Metric.Type.COUNTER,
                "Writes of this node, by outcome.",
                "outcome",
                WriteTotals.Result.values(),
                writes::count);
        summary(
                "confab_write_seconds",
                "How long writes of this node took, until they were visible here or had failed.",
                () -> writes.calls().count(),
                () -> writes.calls().nanos());
    }

    private void addConfiguration(Node node, NodeValues values) {
        addEach(
                "confab_rollouts",
                Metric.Type.GAUGE,
                "Open rollouts, and the last hundred ended ones.",
                "phase",
                RolloutPhase.values(),
                values::rollouts);
        counter(
                "confab_rollout_aborts_total",
                "Rollouts of the cluster that were aborted since this node first caught up.",
                node.alertCounts()::rolloutAborts);
        counter(
                "confab_dropped_schedules_total",
                "Scheduled changes of the cluster that were dropped since this node first caught up.",
                node.alertCounts()::droppedSchedules);
        gauge(
                "confab_quotas_nearly_used",
                "Bounds of quotas on bytes, daily-bytes or namespaces of which 80 % or more are used.",
                values::nearlyUsedQuotas);
        gauge(
                "confab_store_bytes",
                "Bytes of all keys and values.",
                () -> node.replica().state().bytes());
    }

    private void addProblems(NodeValues values) {
        gauge(
                "confab_pending_overdue_seconds",
                "For how long the first scheduled change, or the end of a temporary value, is overdue.",
                values::overdueSeconds);
        addEach(
                "confab_rejected_datagrams_total",
                Metric.Type.COUNTER,
                "Datagrams and connections that this node rejected.",
                "reason",
                Rejections.Reason.values(),
                values::rejections);
    }

    private void addBackups(Node node, NodeValues values) {
        gauge(
                "confab_backup_age_seconds",
                "Age of the newest automatic backup, which grows while nothing changes; +Inf if there is none.",
                values::backupAgeSeconds);
        gauge(
                "confab_backup_lag_seconds",
                "For how long changes have waited for an automatic backup; 0 while the newest one is current.",
                values::backupLagSeconds);
        gauge(
                "confab_backup_failing",
                "Whether this node has a problem with automatic backups.",
                () -> number(node.areBackupsFailing()));
    }

    private void addCertificates(NodeValues values) {
        metrics.add(new Metric(
                "confab_certificate_expiry_seconds",
                Metric.Type.GAUGE,
                "Time until this node's certificate, the first of its authorities, or the HTTP API's certificate expires; +Inf without TLS.",
                List.of(
                        new Sample(Map.of("kind", "node"), () -> values.secondsUntil(Expiry::ofCertificate)),
                        new Sample(Map.of("kind", "authority"), () -> values.secondsUntil(Expiry::ofAuthorities)),
                        new Sample(Map.of("kind", "api"), values::secondsUntilApiExpiry))));
        gauge(
                "confab_certificate_expiring",
                "Whether the node's or the API's certificate, or an authority, has under 14 days and under a tenth of its lifetime left.",
                () -> number(values.isCertificateExpiring()));
        gauge(
                "confab_certificate_renewal_failing",
                "Whether the node's or the API's TLS files have changed and cannot be used.",
                () -> number(values.isRenewalFailing()));
    }

    private void addClients(ClientPolls polls, ExpiringTokens ends) {
        gauge("confab_clients", "Clients that are waiting for a change at this node.", polls::open);
        addEach(
                "confab_client_refusals_total",
                Metric.Type.COUNTER,
                "Polls of clients that this node refused with 401 or 403.",
                "reason",
                ClientPolls.Refusal.values(),
                polls::refused);
        gauge(
                "confab_client_token_expiry_seconds",
                "Time until the first client token in use at this node expires; +Inf if none does within 14 days.",
                () -> ends.shortest().map(left -> (double) left.toSeconds()).orElse(Double.POSITIVE_INFINITY));
    }

    private static double number(boolean fact) {
        return fact ? 1 : 0;
    }

    private void gauge(String name, String help, DoubleSupplier reader) {
        metrics.add(new Metric(name, Metric.Type.GAUGE, help, List.of(new Sample(Map.of(), reader))));
    }

    private void counter(String name, String help, DoubleSupplier reader) {
        metrics.add(new Metric(name, Metric.Type.COUNTER, help, List.of(new Sample(Map.of(), reader))));
    }

    private void summary(String name, String help, DoubleSupplier count, DoubleSupplier nanos) {
        Sample sum = new Sample(Map.of(), () -> nanos.getAsDouble() / 1e9);
        metrics.add(new Metric(name, Metric.Type.SUMMARY, help, List.of(new Sample(Map.of(), count), sum)));
    }

    /** All values of a label are there from the start, so that the first event is an increase for whoever looks at rates. */
    private <E extends Enum<E>> void addEach(
            String name, Metric.Type type, String help, String label, E[] values, ToDoubleFunction<E> reader) {
        List<Sample> samples = Arrays.stream(values)
                .map(value -> new Sample(
                        Map.of(label, value.name().toLowerCase(Locale.ROOT)), () -> reader.applyAsDouble(value)))
                .toList();
        metrics.add(new Metric(name, type, help, samples));
    }
}
