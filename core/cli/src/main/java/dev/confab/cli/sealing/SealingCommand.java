package dev.confab.cli.sealing;

import dev.confab.cli.ClusterCommand;
import dev.confab.cli.Report;
import dev.confab.cli.Table;
import dev.confab.cli.client.ClusterClient;
import dev.confab.internal.json.Json;
import dev.confab.sealing.PublicSealKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

@Command(
        description = "Lists the prefixes whose values are encrypted, and their keys. Seals, rotates and reseals.",
        subcommands = {SealingSetCommand.class, SealingResealCommand.class, SealingIdCommand.class},
        footer = "  confab sealing")
public final class SealingCommand extends ClusterCommand {

    public static String notSealed(String namespace) {
        return namespace + " is under no sealed prefix; confab sealing lists them, and confab sealing set seals one";
    }

    /** It counts the stored texts. */
    @Override
    protected boolean isDecrypting() {
        return false;
    }

    @Override
    protected Report run(ClusterClient cluster) {
        Table table = new Table("PREFIX", "KEY", "SEALED", "PLAINTEXT", "ON OLD KEYS");
        List<Map<String, Object>> prefixes = new ArrayList<>();
        StringBuilder advice = new StringBuilder();
        cluster.seals().forEach((prefix, key) -> {
            Counts counts = new Counts(key);
            cluster.forEachNamespace(
                    prefix, (namespace, contents) -> contents.values().values().forEach(counts::add));
            table.row(prefix, key.id(), counts.sealed, counts.plaintext, counts.oldKeysText());
            prefixes.add(Json.object(
                    "prefix", prefix,
                    "keyId", key.id(),
                    "sealed", counts.sealed,
                    "plaintext", counts.plaintext,
                    "oldKeys", counts.oldKeys));
            if (counts.plaintext > 0 || !counts.oldKeys.isEmpty()) {
                advice.append(SealingResealCommand.advice(prefix, !counts.oldKeys.isEmpty()));
            }
        });
        return Report.done(table.toString(), Json.object("prefixes", prefixes)).with(advice.toString(), Map.of());
    }

    /** The present values of a prefix, by how they are stored. */
    private static final class Counts {

        private final PublicSealKey key;
        private final SortedMap<String, Integer> oldKeys = new TreeMap<>();
        private int sealed;
        private int plaintext;

        Counts(PublicSealKey key) {
            this.key = key;
        }

        void add(String stored) {
            Optional<String> id = PublicSealKey.idOf(stored);
            if (id.isEmpty()) {
                plaintext++;
            } else if (id.get().equals(key.id())) {
                sealed++;
            } else {
                oldKeys.merge(id.get(), 1, Integer::sum);
            }
        }

        String oldKeysText() {
            return oldKeys.isEmpty()
                    ? "0"
                    : oldKeys.entrySet().stream()
                            .map(entry -> entry.getValue() + " on " + entry.getKey())
                            .collect(Collectors.joining(", "));
        }
    }
}
