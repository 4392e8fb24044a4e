package dev.confab.cli.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.format.ConfigFormat;
import dev.confab.internal.format.PropertiesWriter;
import dev.confab.internal.format.YamlWriter;
import dev.confab.internal.json.Json;
import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.schema.Schema;
import dev.confab.internal.schema.Spellings;
import dev.confab.internal.settings.ResolvedText;
import dev.confab.schema.KeyRule;
import dev.confab.schema.ValueKind;
import dev.confab.sealing.SealedException;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What one file is to hold at one revision. Used once. */
final class FileContent {
    /** Numbers that survive a round trip through a double, and print without an exponent. */
    private static final Pattern CANONICAL_NUMBER =
            Pattern.compile("(?=.{1,15}$)(?!-0$|-?0\\.0{6})-?(0|[1-9][0-9]*)(\\.[0-9]*[1-9])?");

    private final LayeredValues values;
    private final List<Schema> schemas;
    private final Set<String> keysRead = new HashSet<>();
    private @Nullable String secretKey;

    FileContent(LayeredValues values) {
        this.values = values;
        this.schemas =
                values.namespaces().stream().map(values.state()::schemaOf).toList();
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
                tree.add(key, quoteAll || found.isSecret() ? found.text() : typed(key, found.text()));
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

    /** The rule of the highest layer that names a type counts. */
    private Object typed(String key, String text) {
        if (text.isEmpty() && schemas.stream().anyMatch(schema -> schema.listRuleFor(key) != null)) {
            return List.of();
        }
        ValueKind kind = schemas.stream()
                .flatMap(schema -> schema.rulesFor(key, Spellings.ALL).stream())
                .filter(rule -> !rule.target().endsWith(Schema.WHOLE_LIST))
                .map(KeyRule::type)
                .min(Comparator.comparing(ValueKind.STRING::equals))
                .orElseGet(() -> guess(text));
        if (!kind.accepts(text)) {
            throw new RejectedException(key, "expected " + kind.expected() + ", as the schema of a layer says");
        }
        return switch (kind) {
            case BOOLEAN -> Boolean.valueOf(text.trim());
            case INTEGER, DECIMAL -> new BigDecimal(text.trim());
            default -> text;
        };
    }

    private static ValueKind guess(String text) {
        if (text.equals("true") || text.equals("false")) {
            return ValueKind.BOOLEAN;
        }
        return CANONICAL_NUMBER.matcher(text).matches() ? ValueKind.DECIMAL : ValueKind.STRING;
    }
}
