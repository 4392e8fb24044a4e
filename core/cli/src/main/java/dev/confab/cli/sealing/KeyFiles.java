package dev.confab.cli.sealing;

import dev.confab.cli.Secrets;
import dev.confab.cli.client.ApiRequest;
import dev.confab.cli.client.ClusterClient;
import dev.confab.internal.api.message.HistoryMessages.ChangeView;
import dev.confab.internal.api.message.HistoryMessages.CommitPage;
import dev.confab.sealing.PublicSealKey;
import dev.confab.sealing.SealKey;
import dev.confab.sealing.SealedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The private keys that the user gave. Each file is read once, so it may be a pipe. Immutable. */
public record KeyFiles(Map<Path, SealKey> keys) {

    private static final int PAGE_COMMITS = 1000;

    /** A key and a prefix that it belongs to. */
    public record Fit(String prefix, SealKey key) {}

    /**
     * Reads the private keys in those files.
     *
     * @throws IllegalArgumentException if a file holds no private key
     */
    public static KeyFiles read(List<Path> files) {
        Map<Path, SealKey> keys = new LinkedHashMap<>();
        files.forEach(file -> keys.computeIfAbsent(file, SealKey::pem));
        return new KeyFiles(keys);
    }

    Optional<SealKey> find(String id) {
        return keys.values().stream().filter(key -> key.id().equals(id)).findFirst();
    }

    /** Returns the plaintext of a value that is stored in a sealed namespace; the stored text if none of these keys opens it. */
    public String open(String namespace, String key, String stored) {
        try {
            return PublicSealKey.idOf(stored)
                    .flatMap(this::find)
                    .map(own -> own.open(namespace, key, stored))
                    .orElse(stored);
        } catch (SealedException e) {
            return stored;
        }
    }

    /**
     * Finds the prefixes that are or were sealed to each key.
     *
     * @throws IllegalArgumentException if a key fits no prefix
     */
    public List<Fit> fit(ClusterClient cluster) {
        List<Fit> fits = new ArrayList<>();
        keys.forEach((file, key) -> {
            List<String> prefixes =
                    prefixes(cluster, key, (namespace, values) -> isUsed(key, values.values().stream()));
            if (prefixes.isEmpty()) {
                cluster.awaitHistory();
                prefixes = prefixes(cluster, key, (namespace, values) -> isInHistory(cluster, key, namespace));
            }
            if (prefixes.isEmpty()) {
                throw misfit(cluster, file, key);
            }
            prefixes.forEach(prefix -> fits.add(new Fit(prefix, key)));
        });
        return fits;
    }

    private static List<String> prefixes(
            ClusterClient cluster, SealKey key, BiPredicate<String, Map<String, String>> usesKey) {
        Set<String> prefixes = new TreeSet<>();
        cluster.seals().forEach((prefix, sealedTo) -> {
            if (sealedTo.equals(key.publicKey())) {
                prefixes.add(prefix);
            } else {
                cluster.forEachNamespace(prefix, (namespace, contents) -> {
                    if (!prefixes.contains(prefix) && usesKey.test(namespace, contents.values())) {
                        prefixes.add(prefix);
                    }
                });
            }
        });
        return List.copyOf(prefixes);
    }

    private static boolean isInHistory(ClusterClient cluster, SealKey key, String namespace) {
        for (Optional<Long> upTo = Optional.of(cluster.head().revision()); upTo.isPresent(); ) {
            CommitPage page = cluster.send(
                    ApiRequest.inNamespace("GET", "history", namespace)
                            .with("last", PAGE_COMMITS)
                            .withIfKnown("pageBytes", ClusterClient.PAGE_BYTES)
                            .with("upTo", upTo.get()),
                    CommitPage.class);
            if (isUsed(
                    key,
                    page.commits().stream()
                            .flatMap(commit -> commit.changes().stream())
                            .flatMap(change -> change.before().stream()))) {
                return true;
            }
            upTo = page.next();
        }
        return false;
    }

    private static boolean isUsed(SealKey key, Stream<String> values) {
        return values.flatMap(value -> PublicSealKey.idOf(value).stream()).anyMatch(key.id()::equals);
    }

    private static IllegalArgumentException misfit(ClusterClient cluster, Path file, SealKey key) {
        String why = cluster.seals().isEmpty()
                ? "the cluster has none that you may read"
                : "no prefix, present value or earlier value has its id (confab sealing lists the ids)";
        return new IllegalArgumentException("the key " + key.id() + " in " + file + " fits no sealed prefix: " + why
                + "; take it out of --key-file, CONFAB_KEY_FILE or confab.key-file; nothing was done");
    }

    /** Returns the change with the plaintext of the values that these keys open. */
    public ChangeView open(String namespace, Secrets secrets, ChangeView change) {
        UnaryOperator<String> open =
                stored -> secrets.isSealed(stored) ? open(namespace, change.key(), stored) : stored;
        return new ChangeView(
                change.key(), change.before().map(open), change.after().map(open));
    }
}
