package dev.confab.cli;

import dev.confab.Confab;
import dev.confab.ConfigMap;
import dev.confab.history.Comparison;
import dev.confab.internal.text.Escapes;
import dev.confab.model.VersionedValue;
import dev.confab.rollout.RolloutStatus;
import dev.confab.sealing.PublicSealKey;
import dev.confab.sealing.SealKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        description =
                "Prints a value and a line break. Without KEY, lists the keys; without NAMESPACE, the namespaces.",
        footer = {"", "Example:", "  confab get prod/acme/orders checkout.timeout"})
final class GetCommand extends ClusterCommand {

    @Parameters(index = "0", arity = "0..1", paramLabel = "NAMESPACE", description = "For instance prod/acme/orders.")
    private @Nullable String namespace;

    @Parameters(index = "1", arity = "0..1", paramLabel = "KEY", description = "For instance checkout.timeout.")
    private @Nullable String key;

    @Override
    Report run(Confab confab) {
        if (namespace == null) {
            return namespaces(confab);
        }
        ConfigMap map = confab.map(namespace);
        confab.rollouts().stream()
                .filter(this::hasCandidate)
                .forEach(rollout -> program()
                        .complain("some may have another value: " + Escapes.line(rollout.toString())
                                + "; see confab rollout show " + rollout.id()));
        return key == null ? keys(map, Secrets.of(confab, namespace)) : value(map, key);
    }

    private boolean hasCandidate(RolloutStatus rollout) {
        Comparison changes = rollout.changes().get(namespace);
        return changes != null && (key == null || changes.keys().contains(key));
    }

    private static Report namespaces(Confab confab) {
        Table table = new Table("NAMESPACE", "KEYS");
        List<Map<String, Object>> all = confab.namespaces().stream()
                .map(name -> {
                    int size = confab.map(name).size();
                    if (size > 0) {
                        table.row(name, size);
                    }
                    return Json.object("namespace", name, "keys", size);
                })
                .toList();
        return Report.done(table.toString(), Json.object("namespaces", all));
    }

    private static Report keys(ConfigMap map, Secrets secrets) {
        Table table = new Table("KEY", "VALUE");
        Map<String, String> values = new TreeMap<>(map.toMap());
        values.forEach((key, value) -> table.row(key, secrets.shown(key, value)));
        values.replaceAll(secrets::inJson);
        return Report.done(
                table.toString(),
                Json.object(
                        "namespace",
                        map.name(),
                        "values",
                        values,
                        "hidden",
                        values.keySet().stream().filter(secrets::isHiddenInJson).toList(),
                        "sealed",
                        secrets == Secrets.ALL ? true : null));
    }

    private Report value(ConfigMap map, String key) {
        VersionedValue found =
                map.versioned(key).orElseThrow(() -> new RefusedException(map.name() + " has no key " + key));
        Map<String, Object> json = json(map, key, found);
        Optional<String> keyId = map.isSealed() ? PublicSealKey.idOf(found.value()) : Optional.empty();
        if (keyId.isEmpty()) {
            return Report.done(found.value() + "\n", json);
        }
        json.remove("value"); // a script must find nothing that it could take for the value
        json.putAll(Json.object("sealed", true, "keyId", keyId));
        program().complain(Escapes.line(key + " of " + map.name() + " is sealed " + obstacle(keyId.get())));
        return new Report(ExitCode.REFUSED, "", "", json);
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

    private static Map<String, Object> json(ConfigMap map, String key, VersionedValue found) {
        return Json.object(
                "namespace", map.name(),
                "key", key,
                "value", found.value(),
                "version", found.version(),
                "revision", found.revision());
    }
}
