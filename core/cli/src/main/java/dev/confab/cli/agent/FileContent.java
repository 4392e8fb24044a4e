package dev.confab.cli.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.settings.ResolvedText;
import dev.confab.sealing.SealedException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What one file is to hold at one revision. Used once. */
final class FileContent {
    private final FileOptions options;
    private final LayeredValues values;
    private final ValueTypes types;
    private final Set<String> keysRead = new HashSet<>();
    private @Nullable String secretKey;
    private @Nullable String untypedSecretKey;

    FileContent(FileOptions options, LayeredValues values, ValueTypes types) {
        this.options = options;
        this.values = values;
        this.types = types;
    }

    /** @throws RejectedException if the key has no value that this node can use */
    byte[] ofKey(String key) {
        return read(key, options.resolve()).text().getBytes(UTF_8);
    }

    /** @throws RejectedException if any key has no value that this node can use */
    byte[] ofAll(FileFormat format) {
        Map<String, Object> byName = new LinkedHashMap<>();
        Map<String, String> keysByName = new HashMap<>();
        for (String key : chosenKeys()) {
            String name = Objects.requireNonNull(options.withoutPrefix(key));
            if (keysByName.put(name, key) != null) {
                throw new RejectedException(
                        key, "another key differs only in the prefix's spelling; remove one of them");
            } else if (options.prefix() != null && name.startsWith("[0]")) {
                throw new RejectedException(key, "--prefix must name a map, but names a list; give a shorter one");
            }
            ResolvedText found = read(key, !options.keepPlaceholders());
            byName.put(name, format.hasTypes() && !options.quote() ? typed(key, found) : found.text());
        }
        try {
            return format.write(byName).getBytes(UTF_8);
        } catch (RejectedException e) {
            throw new RejectedException(keysByName.get(e.key), String.valueOf(e.getMessage()));
        }
    }

    /** A mistyped name must not empty a file. */
    private List<String> chosenKeys() {
        List<String> all = values.keysInOrder();
        List<String> chosen =
                all.stream().filter(key -> options.withoutPrefix(key) != null).toList();
        if (all.stream().allMatch(key -> values.layerOf(key) > 0)) {
            throw new RejectedException(
                    null, "the namespace " + values.namespaces().get(0) + " has no keys; check its name, or put one");
        } else if (chosen.isEmpty()) {
            throw new RejectedException(null, "no key is below " + options.prefix() + "; check --prefix, or put one");
        }
        return chosen;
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

    /** Such a key that was written as text for lack of a type rule; null if there is none. */
    @Nullable
    String untypedSecretKey() {
        return untypedSecretKey;
    }

    private ResolvedText read(String key, boolean resolvePlaceholders) {
        ResolvedText found;
        try {
            found = ResolvedText.of(values, key, resolvePlaceholders, keysRead);
        } catch (SealedException e) {
            throw new RejectedException(key, String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException e) {
            RejectedException unresolved = new RejectedException(key, String.valueOf(e.getMessage()));
            throw options.key() != null
                    ? unresolved
                    : unresolved.with("if that is intended, give the agent --layers, --prefix or --keep-placeholders");
        }
        secretKey = found.isSecret() ? key : secretKey;
        return found;
    }

    private Object typed(String key, ResolvedText found) {
        if (found.isSecret()) {
            untypedSecretKey = types.ruleOf(key).isEmpty() ? key : untypedSecretKey;
            return types.byRuleOnly(key, found.text());
        }
        return options.keepPlaceholders() && found.text().contains("${") ? found.text() : types.of(key, found.text());
    }
}
