package dev.confab.cli.node;

import dev.confab.cli.Table;
import dev.confab.cli.access.GrantScope;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.internal.api.message.AccessMessages.QuotaList;
import dev.confab.internal.api.message.AccessMessages.QuotaView;
import dev.confab.internal.api.message.NamespaceStatusView;
import dev.confab.internal.api.message.RolloutMessages.RolloutNotice;
import dev.confab.internal.api.message.RolloutMessages.RolloutView;
import dev.confab.internal.api.message.UptakeView.Verdict;
import dev.confab.internal.json.Json;
import dev.confab.internal.text.Escapes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What {@code status NAMESPACE} shows. Immutable. */
record NamespaceReport(NamespaceStatusView status, List<RolloutNotice> rollouts, List<QuotaView> quotas) {

    /** Takes the node's wait for word from its peers, as the API writes it. */
    static NamespaceReport ask(ClusterClient cluster, String namespace, String wait) {
        NamespaceStatusView status = cluster.send(
                ApiRequest.inNamespace("GET", "status", namespace)
                        .with("wait", wait)
                        .with("masked", true),
                NamespaceStatusView.class);
        List<RolloutNotice> rollouts = cluster.openRollouts().stream()
                .filter(rollout -> rollout.namespaces().stream()
                        .anyMatch(name -> status.layers().contains(name) || GrantScope.covers(namespace, name)))
                .map(RolloutView::notice)
                .toList();
        List<QuotaView> quotas = cluster.send(ApiRequest.get("quotas"), QuotaList.class).quotas().stream()
                .filter(quota -> GrantScope.covers(quota.prefix(), namespace))
                .toList();
        return new NamespaceReport(status, rollouts, quotas);
    }

    /** As for {@code --wait}, only a rejection is a failure. */
    boolean hasRejections() {
        return status.findings().stream().anyMatch(finding -> finding.verdict() == Verdict.REJECTED);
    }

    Map<String, Object> json() {
        Map<String, Object> json = new LinkedHashMap<>(Json.copyOf(status));
        json.put("rollouts", rollouts);
        json.put("quotas", quotas);
        return json;
    }

    String text() {
        String title = Escapes.line(status.namespace())
                + (status.revision() == 0 ? "" : ": its layers last changed at revision " + status.revision());
        return title + "\n" + instances() + findings() + "\n" + Escapes.lines(lines().stream());
    }

    private String instances() {
        if (status.instances().isEmpty()) {
            return "no running instance has reported that it reads this namespace\n";
        }
        Table table = new Table("INSTANCE", "NAMESPACE", "STATE", "REVISION");
        status.instances()
                .forEach(one -> table.row(
                        one.name(),
                        String.join(", ", one.namespaces()),
                        one.state(),
                        one.revision().map(String::valueOf).orElse("?")));
        return "\n" + table;
    }

    private String findings() {
        Table table = new Table("KEY", "INSTANCE", "STATE", "DETAILS");
        status.findings()
                .forEach(one -> table.rowWithWholeEnd(
                        one.key(), one.instance(), one.row().state(), one.detail()));
        return status.findings().isEmpty() ? "" : "\n" + table;
    }

    private List<String> lines() {
        List<String> lines = new ArrayList<>();
        status.notes().forEach(note -> lines.add(note.text()));
        rollouts.forEach(one -> lines.add("rollout " + one.id() + " in " + String.join(", ", one.namespaces()) + " by "
                + one.author() + ": " + one.progress()));
        quotas.forEach(quota -> lines.add("quota of " + quota.prefix() + ": " + use(quota)));
        return lines;
    }

    private static String use(QuotaView quota) {
        return quota.max().entrySet().stream()
                .map(max -> max.getKey() + " " + quota.used().getOrDefault(max.getKey(), 0L) + " of " + max.getValue())
                .collect(Collectors.joining(", "));
    }
}
