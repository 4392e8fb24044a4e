package dev.confab.cli;

import dev.confab.Confab;
import dev.confab.ConfigMap;
import dev.confab.history.HistoryPage;
import dev.confab.history.HistoryRange;
import dev.confab.sealing.PublicSealKey;
import dev.confab.sealing.SealKey;
import dev.confab.sealing.SealedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The private keys that the user gave. Each file is read once, so it may be a pipe. Immutable. */
record KeyFiles(Map<Path, SealKey> keys) {

    private static final int PAGE_COMMITS = 1000;

    /** A key and a prefix that it belongs to. */
    record Fit(String prefix, SealKey key) {}

    /** @throws IllegalArgumentException if a file holds no private key */
    static KeyFiles read(List<Path> files) {
        Map<Path, SealKey> keys = new LinkedHashMap<>();
        files.forEach(file -> keys.computeIfAbsent(file, SealKey::pem));
        return new KeyFiles(keys);
    }

    Optional<SealKey> find(String id) {
        return keys.values().stream().filter(key -> key.id().equals(id)).findFirst();
    }

    /** Returns the plaintext of a value that is stored in a sealed namespace; the stored text if none of these keys opens it. */
    String open(String namespace, String key, String stored) {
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
     * @param confab a node without keys, which reads the stored texts
     * @throws IllegalArgumentException if a key fits no prefix
     */
    List<Fit> fit(Confab confab, Duration timeout) {
        List<Fit> fits = new ArrayList<>();
        keys.forEach((file, key) -> {
            List<String> prefixes = prefixes(confab, key, map -> isUsed(key, map.toMap().values().stream()));
            if (prefixes.isEmpty()) {
                confab.awaitHistory(timeout);
                prefixes = prefixes(confab, key, map -> isInHistory(key, map));
            }
            if (prefixes.isEmpty()) {
                throw misfit(confab, file, key);
            }
            prefixes.forEach(prefix -> fits.add(new Fit(prefix, key)));
        });
        return fits;
    }

    private static List<String> prefixes(Confab confab, SealKey key, Predicate<ConfigMap> usesKey) {
        return confab.sealedPrefixes().entrySet().stream()
                .filter(seal -> seal.getValue().equals(key.publicKey())
                        || SealingCommand.maps(confab, seal.getKey()).anyMatch(usesKey))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean isInHistory(SealKey key, ConfigMap map) {
        Optional<HistoryRange> range = Optional.of(HistoryRange.last(PAGE_COMMITS));
        while (range.isPresent()) {
            HistoryPage page = map.history(range.get());
            Stream<String> values = page.commits().stream()
                    .flatMap(commit -> commit.changes().stream())
                    .flatMap(change -> change.oldValue().stream());
            if (isUsed(key, values)) {
                return true;
            }
            range = page.next();
        }
        return false;
    }

    private static boolean isUsed(SealKey key, Stream<String> values) {
        return values.flatMap(value -> PublicSealKey.idOf(value).stream()).anyMatch(key.id()::equals);
    }

    private static IllegalArgumentException misfit(Confab confab, Path file, SealKey key) {
        String why = confab.sealedPrefixes().isEmpty()
                ? "the cluster has none"
                : "no prefix, present value or earlier value has its id (confab sealing lists the ids)";
        return new IllegalArgumentException("the key " + key.id() + " in " + file + " fits no sealed prefix: " + why
                + "; take it out of --key-file, CONFAB_KEY_FILE or confab.key-file; nothing was done");
    }
}
