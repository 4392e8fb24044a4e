package dev.confab.cli.migrate;

import dev.confab.cli.sealing.KeyFiles;
import dev.confab.sealing.PublicSealKey;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * A layer that several applications read. Immutable.
 *
 * @param values in the clear, as far as they are known
 * @param assumed the keys whose sealed values were not opened, and are taken to be those of the old server
 */
record SharedLayer(String namespace, Map<String, String> values, boolean isSealed, Set<String> assumed) {

    static SharedLayer plain(String namespace, Map<String, String> values) {
        return new SharedLayer(namespace, values, /* isSealed= */ false, Set.of());
    }

    static SharedLayer sealed(String namespace, Map<String, String> values) {
        return new SharedLayer(namespace, values, /* isSealed= */ true, Set.of());
    }

    /**
     * Returns a layer that the directory has.
     *
     * @param served what the old server has for that layer today
     */
    static SharedLayer stored(String namespace, Map<String, String> stored, Map<String, String> served, KeyFiles keys) {
        Map<String, String> values = new LinkedHashMap<>();
        Set<String> assumed = new HashSet<>();
        stored.forEach((key, text) -> {
            String opened = keys.open(namespace, key, text);
            if (isCiphertext(opened) && served.containsKey(key)) {
                assumed.add(key);
            }
            values.put(key, isCiphertext(opened) ? served.getOrDefault(key, text) : opened);
        });
        return new SharedLayer(
                namespace, values, stored.values().stream().anyMatch(SharedLayer::isCiphertext), assumed);
    }

    boolean has(String key, String value) {
        return value.equals(values.get(key));
    }

    private static boolean isCiphertext(String text) {
        return PublicSealKey.idOf(text).isPresent();
    }
}
