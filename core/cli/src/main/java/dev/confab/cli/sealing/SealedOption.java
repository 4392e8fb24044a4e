package dev.confab.cli.sealing;

import dev.confab.cli.ConfabCommand;
import dev.confab.cli.RefusedException;
import dev.confab.cli.Secrets;
import dev.confab.cli.client.ClusterClient;
import dev.confab.internal.text.Escapes;
import dev.confab.sealing.PublicSealKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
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

    public static void warnOfSealedTexts(
            ConfabCommand program, ClusterClient cluster, String namespace, Map<String, String> values) {
        List<String> keys = values.entrySet().stream()
                .filter(entry -> PublicSealKey.idOf(entry.getValue()).isPresent())
                .map(Map.Entry::getKey)
                .toList();
        if (keys.isEmpty()) {
            return;
        }
        if (cluster.sealKey(namespace).isEmpty()) {
            program.warn(namespace + " is under no sealed prefix, so applications get the sealed text of " + keys.get(0)
                    + (keys.size() > 1 ? " and " + (keys.size() - 1) + " more" : "") + " without decryption");
            return;
        }
        String text = values.getOrDefault(keys.get(0), "");
        List<String> others = new ArrayList<>();
        cluster.seals()
                .keySet()
                .forEach(prefix -> cluster.forEachNamespace(prefix, (other, contents) -> {
                    if (!other.equals(namespace) && contents.values().containsValue(text.strip())) {
                        others.add(other);
                    }
                }));
        if (!others.isEmpty()) {
            program.warn("the sealed text of " + keys.get(0) + " is a copy from " + others.get(0)
                    + ", and opens only in the namespace that it was made for; write its plaintext instead");
        }
    }

    /** For values that come from a repository. Throws a {@link RefusedException} if one is plaintext for a sealed namespace. */
    public static void refusePlaintext(
            ClusterClient cluster, String namespace, Map<String, ? extends @Nullable String> values) {
        List<String> plain = new ArrayList<>();
        values.forEach((key, value) -> {
            if (value != null && !Secrets.ALL.isSealed(value)) {
                plain.add(key);
            }
        });
        if (!plain.isEmpty() && cluster.sealKey(namespace).isPresent()) {
            throw new RefusedException(Escapes.line(namespace + " is sealed, but its file has plaintext for "
                    + plain.get(0) + (plain.size() > 1 ? " and " + (plain.size() - 1) + " more" : "")
                    + "; encrypt it with: confab seal " + namespace
                    + " --values FILE. If it was pushed, change the secret"));
        }
    }
}
