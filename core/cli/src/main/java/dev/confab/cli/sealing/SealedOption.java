package dev.confab.cli.sealing;

import dev.confab.cli.RefusedException;
import dev.confab.cli.client.ClusterClient;
import dev.confab.internal.api.plan.SealedTexts;
import dev.confab.sealing.PublicSealKey;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** The option {@code --sealed}, and the warning for sealed texts that would be stored where nobody decrypts them. */
public final class SealedOption {

    @Option(names = "--sealed", description = "Write nothing unless the namespace is under a sealed prefix.")
    private boolean isRequired;

    /**
     * Checks the namespace before a value is read. A prefix stays sealed, so the result still holds at the write.
     *
     * @throws RefusedException if the option is given and the namespace is under no sealed prefix
     */
    public void check(ClusterClient cluster, String namespace) {
        if (isRequired && cluster.sealKey(namespace).isEmpty()) {
            throw new RefusedException("nothing was written: " + SealingCommand.notSealed(namespace));
        }
    }

    public static void warnOfSealedTexts(ClusterClient cluster, String namespace, Map<String, String> values) {
        List<String> keys = values.entrySet().stream()
                .filter(entry -> PublicSealKey.idOf(entry.getValue()).isPresent())
                .map(Map.Entry::getKey)
                .toList();
        if (keys.isEmpty()) {
            return;
        }
        if (cluster.sealKey(namespace).isEmpty()) {
            cluster.program()
                    .warn(namespace + " is under no sealed prefix, so applications get the sealed text of "
                            + keys.get(0) + (keys.size() > 1 ? " and " + (keys.size() - 1) + " more" : "")
                            + " without decryption");
        } else {
            new SealedTexts(cluster).moved(Map.of(namespace, values)).forEach(cluster.program()::warnAhead);
        }
    }
}
