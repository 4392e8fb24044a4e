package dev.confab.cli.read;

import dev.confab.cli.ClusterCommand;
import dev.confab.cli.ExitCode;
import dev.confab.cli.RefusedException;
import dev.confab.cli.Report;
import dev.confab.cli.Secrets;
import dev.confab.cli.Table;
import dev.confab.cli.TerminalText;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.internal.api.message.HistoryMessages.ChangeView;
import dev.confab.internal.api.message.RolloutMessages.RolloutView;
import dev.confab.internal.api.message.ValueMessages.KeyView;
import dev.confab.internal.api.message.ValueMessages.ListedNamespace;
import dev.confab.internal.api.message.ValueMessages.NamespacePage;
import dev.confab.internal.api.message.ValueMessages.NamespaceView;
import dev.confab.internal.json.Json;
import dev.confab.internal.text.Escapes;
import dev.confab.internal.text.ShellLine;
import dev.confab.sealing.PublicSealKey;
import dev.confab.sealing.SealKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = "Prints a value. Without KEY, lists the keys; without NAMESPACE, the namespaces.",
        footer = {
            "  confab get prod/acme/orders checkout.timeout",
            "  confab get prod/edge haproxy.cfg --raw > haproxy.cfg",
            "",
            "On a terminal, keys are in the application's order, and control characters are escaped without --raw.",
            "With --json, or if input or output is redirected, keys are sorted."
        })
public final class GetCommand extends ClusterCommand {

    @Parameters(index = "0", arity = "0..1", paramLabel = "NAMESPACE", description = "Such as prod/acme/orders.")
    private @Nullable String namespace;

    @Parameters(index = "1", arity = "0..1", paramLabel = "KEY", description = "Such as checkout.timeout.")
    private @Nullable String key;

    @Option(names = "--raw", description = "Add no line break to the value, so that a file or pipe gets it exactly.")
    private boolean isRaw;

    @Mixin
    private final SecretsOption secretsOption = new SecretsOption();

    @Override
    protected void prepare() {
        if (isRaw && key == null) {
            throw new IllegalArgumentException("--raw prints one value; give NAMESPACE and KEY, or leave it out");
        }
    }

    /** None, because a value that is found shows that its namespace exists. */
    @Override
    protected List<String> namespaces() {
        return List.of();
    }

    @Override
    protected Report run(ClusterClient cluster) {
        String name = namespace;
        if (name == null) {
            return namespaces(cluster);
        }
        cluster.openRollouts().stream()
                .filter(this::hasCandidate)
                .forEach(rollout -> program()
                        .complain("some may have another value: " + Escapes.line(rollout.summary())
                                + "; see confab rollout show " + rollout.id()));
        return key == null ? keys(cluster, name) : value(cluster, name, key);
    }

    private boolean hasCandidate(RolloutView rollout) {
        return rollout.differences().stream()
                .anyMatch(diff -> diff.namespace().equals(namespace)
                        && (key == null
                                || diff.changes().stream().map(ChangeView::key).anyMatch(key::equals)));
    }

    private static Report namespaces(ClusterClient cluster) {
        Table table = new Table("NAMESPACE", "KEYS");
        List<ListedNamespace> all =
                cluster.send(ApiRequest.get("namespaces"), NamespacePage.class).namespaces();
        all.stream().filter(each -> each.keys() > 0).forEach(each -> table.row(each.namespace(), each.keys()));
        return Report.done(
                table.toString(),
                Json.object(
                        "namespaces",
                        all.stream()
                                .map(each -> Json.object("namespace", each.namespace(), "keys", each.keys()))
                                .toList()));
    }

    private Report keys(ClusterClient cluster, String name) {
        Table table = new Table("KEY", "VALUE");
        Optional<NamespaceView> found =
                cluster.find(ApiRequest.inNamespace("GET", "namespaces", name), NamespaceView.class);
        if (found.isEmpty()) {
            program().warn(unknown(name));
        }
        Map<String, String> values = program().isTextOnTerminal() ? new LinkedHashMap<>() : new TreeMap<>();
        found.map(NamespaceView::valuesInOrder).ifPresent(values::putAll);
        Secrets secrets = secretsOption.of(found.map(NamespaceView::sealed)
                .orElseGet(() -> cluster.sealKey(name).isPresent()));
        values.forEach((key, stored) -> table.row(
                key,
                secrets.shown(key, secrets == Secrets.ALL ? program().keyFiles().open(name, key, stored) : stored)));
        List<String> hidden = values.entrySet().stream()
                .filter(one -> secrets.hides(one.getKey(), one.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        values.replaceAll(secrets::inJson);
        return Report.done(
                table.toString(),
                Json.object(
                        "namespace",
                        name,
                        "values",
                        values,
                        "hidden",
                        hidden,
                        "sealed",
                        secrets == Secrets.ALL ? true : null));
    }

    private Report value(ClusterClient cluster, String name, String key) {
        KeyView found = Optional.of(key)
                .filter(given -> !given.isEmpty())
                .flatMap(given -> cluster.find(ApiRequest.inNamespace("GET", "keys", name, given), KeyView.class))
                .orElseThrow(() -> noKey(cluster, name, key));
        String value = found.sealed() ? program().keyFiles().open(name, key, found.value()) : found.value();
        Map<String, Object> json = Json.copyOf(new KeyView(name, key, value, found.version(), found.revision(), false));
        Optional<String> keyId = found.sealed() ? PublicSealKey.idOf(value) : Optional.empty();
        if (keyId.isEmpty()) {
            String text = program().isTextOnTerminal() ? TerminalText.escape(value) : value;
            return Report.done(isRaw ? value : text + "\n", json);
        }
        json.remove("value"); // a script must find nothing that it could take for the value
        json.putAll(Json.object("sealed", true, "keyId", keyId));
        program().complain(Escapes.line(key + " of " + name + " is sealed " + obstacle(keyId.get())));
        return new Report(ExitCode.REFUSED, "", "", json);
    }

    private static RefusedException noKey(ClusterClient cluster, String namespace, String key) {
        cluster.warnIfUnknown(namespace);
        return new RefusedException(namespace + " has no key " + key + listAdvice(cluster, namespace, key));
    }

    private static String listAdvice(ClusterClient cluster, String namespace, String key) {
        boolean isList = !key.isEmpty()
                && cluster.list(namespace, key).values().keySet().stream().anyMatch(item -> item.contains("["));
        return isList
                ? ", but a list of that name; to read it: " + ShellLine.of("confab list get", namespace, key)
                : "";
    }

    private String obstacle(String keyId) {
        List<String> given =
                program().keyFiles().keys().values().stream().map(SealKey::id).toList();
        if (given.contains(keyId)) {
            return "for another namespace or key, or is damaged; write the value again";
        }
        String others = given.isEmpty() ? "" : ", and this command has only " + String.join(", ", given);
        return "to the key " + keyId + others + "; give it with --key-file";
    }
}
