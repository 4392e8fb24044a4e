package dev.confab.cli.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.format.ConfigFormat;
import dev.confab.internal.format.PropertiesWriter;
import dev.confab.internal.format.YamlWriter;
import dev.confab.internal.json.Json;
import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.settings.ResolvedText;
import dev.confab.sealing.SealedException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What one file is to hold at one revision. Used once. */
final class FileContent {
    private final LayeredValues values;
    private final ValueTypes types;
    private final Set<String> keysRead = new HashSet<>();
    private @Nullable String secretKey;

    FileContent(LayeredValues values) {
        this.values = values;
        this.types = new ValueTypes(values);
    }

    /** @throws RejectedException if the key has no value that this node can use */
    byte[] ofKey(String key, boolean resolvePlaceholders) {
        return read(key, resolvePlaceholders).text().getBytes(UTF_8);
    }

    /** @throws RejectedException if any key has no value that this node can use */
    byte[] ofAll(ConfigFormat format, boolean quoteAll) {
        String own = values.namespaces().get(0);
        List<String> keys = values.keysInOrder();
        if (keys.stream().allMatch(key -> values.layerOf(key) > 0)) {
            throw new RejectedException(null, "the namespace " + own + " has no keys; check its name, or put one");
        }
        Map<String, String> flat = new LinkedHashMap<>();
        KeyTree tree = new KeyTree();
        for (String key : keys) {
            ResolvedText found = read(key, true);
            if (format == ConfigFormat.PROPERTIES) {
                flat.put(key, found.text());
            } else {
                tree.add(key, quoteAll ? found.text() : typed(key, found));
            }
        }
        return (switch (format) {
                    case PROPERTIES -> PropertiesWriter.write(flat);
                    case YAML -> YamlWriter.write(tree.toMap());
                    case JSON -> Json.indented(tree.toMap());
                })
                .getBytes(UTF_8);
    }

    /** The keys that were asked for so far, with a value or without, in uniform spelling. */
    Set<String> keysRead() {
        return keysRead;
    }

    /** A key whose text has a sealed value in it; null if none was read. */
    @Nullable
    String secretKey() {
        return secretKey;
    }

    private ResolvedText read(String key, boolean resolvePlaceholders) {
        ResolvedText found;
        try {
            found = ResolvedText.of(values, key, resolvePlaceholders, keysRead);
        } catch (IllegalArgumentException | SealedException e) {
            throw new RejectedException(key, String.valueOf(e.getMessage()));
        }
        secretKey = found.isSecret() ? key : secretKey;
        return found;
    }

    private Object typed(String key, ResolvedText found) {
        return found.isSecret() ? types.byRuleOnly(key, found.text()) : types.of(key, found.text());
    }
}
