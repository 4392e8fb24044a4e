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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The private keys that the user gave. Each file is read once, so it may be a pipe. Thread-safe. */
public final class KeyFiles {

    private static final int PAGE_COMMITS = 1000;

    private final Map<Path, SealKey> keys;
    private final Set<String> usedIds = ConcurrentHashMap.newKeySet();

    public KeyFiles(Map<Path, SealKey> keys) {
        this.keys = keys;
    }

    public Map<Path, SealKey> keys() {
        return keys;
    }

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

    public Optional<SealKey> find(String id) {
        return keys.values().stream().filter(key -> key.id().equals(id)).findFirst();
    }

    /** Returns the plaintext of a value that is stored in a sealed namespace; the stored text if none of these keys opens it. */
    public String open(String namespace, String key, String stored) {
        try {
            return PublicSealKey.idOf(stored)
                    .flatMap(this::find)
                    .map(own -> {
                        usedIds.add(own.id());
                        return own.open(namespace, key, stored);
                    })
                    .orElse(stored);
        } catch (SealedException e) {
            return stored;
        }
    }

    /** Returns the error for a key that has decrypted nothing, and whose id no prefix or value has. A key that only a label needs is known only by its use. */
    public Optional<IllegalArgumentException> unknownKey(ClusterClient cluster) {
        return keys.entrySet().stream()
                .filter(file -> !usedIds.contains(file.getValue().id()) && !isKnown(cluster, file.getValue()))
                .findFirst()
                .map(file -> misfit(cluster, file.getKey(), file.getValue()));
    }

    private static boolean isKnown(ClusterClient cluster, SealKey key) {
        if (cluster.seals().containsValue(key.publicKey())
                || isInAnyNamespace(cluster, (namespace, values) -> isKeyOfAny(key, values.values().stream()))) {
            return true;
        }
        if (cluster.sealsWithPending().stream()
                .anyMatch(seal -> seal.pending().orElse(Map.of()).containsKey(key.id()))) {
            return true;
        }
        cluster.awaitHistory();
        return isInAnyNamespace(cluster, (namespace, values) -> isInHistory(cluster, key, namespace));
    }

    private static boolean isInAnyNamespace(ClusterClient cluster, BiPredicate<String, Map<String, String>> usesKey) {
        AtomicBoolean isFound = new AtomicBoolean();
        for (String prefix : cluster.sealedPrefixes()) {
            cluster.forEachNamespace(
                    prefix,
                    (namespace, contents) -> isFound.set(isFound.get() || usesKey.test(namespace, contents.values())));
        }
        return isFound.get();
    }

    private static boolean isInHistory(ClusterClient cluster, SealKey key, String namespace) {
        for (Optional<Long> upTo = Optional.of(cluster.head().revision()); upTo.isPresent(); ) {
            CommitPage page = cluster.send(
                    ApiRequest.inNamespace("GET", "history", namespace)
                            .with("last", PAGE_COMMITS)
                            .with("pageBytes", ClusterClient.PAGE_BYTES)
                            .with("upTo", upTo.get()),
                    CommitPage.class);
            if (isKeyOfAny(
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

    private static boolean isKeyOfAny(SealKey key, Stream<String> values) {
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
