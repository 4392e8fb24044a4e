package dev.confab.internal.settings;

import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.state.FlagIndex;
import dev.confab.internal.state.KeyGroups;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The text of one key as a setting would read it. Immutable.
 *
 * @param isSecret whether a sealed value is in it
 */
public record ResolvedText(String text, boolean isSecret) {

    /** Only a condition can name a list. Rules with a mistake elsewhere match too. */
    private static final Pattern CONDITION = Pattern.compile("(?i)\\bif[\\s\"][^=]{1,1000}+=");

    /**
     * Reads that key, in any spelling.
     *
     * @param resolvePlaceholders whether placeholders and their escapes are resolved
     * @param keysRead takes the keys on which the result or the failure depends, in uniform spelling
     * @throws IllegalArgumentException if the key or one that it names has no value; the message quotes no secret
     * @throws dev.confab.sealing.SealedException if this node cannot decrypt it
     */
    public static ResolvedText of(LayeredValues values, String key, boolean resolvePlaceholders, Set<String> keysRead) {
        EffectiveTexts texts = new EffectiveTexts(values);
        try {
            List<String> spellings = values.values().value(key) != null ? List.of(key) : texts.spellings(key);
            if (spellings.isEmpty()) {
                throw new IllegalArgumentException("no layer has this key; check its name, or put it");
            }
            String spelled = spellings.get(0);
            String text = resolvePlaceholders ? resolved(spelled, texts) : values.readable(spelled);
            return new ResolvedText(
                    Objects.requireNonNull(text),
                    values.sealedNamespaceOf(spelled) != null || texts.secrets().firstSecret() != null);
        } finally {
            keysRead.add(KeyGroups.uniform(key));
            keysRead.addAll(texts.asked().keys());
        }
    }

    /** The placeholders of a flag's rules name lists, which a text cannot always hold. Such rules stay as they are. */
    private static @Nullable String resolved(String key, EffectiveTexts texts) {
        try {
            return texts.text(key);
        } catch (IllegalArgumentException e) {
            if (FlagIndex.isBelowFlags(key)
                    && CONDITION.matcher(texts.unresolved(key)).find()) {
                return texts.unresolved(key);
            }
            throw e;
        }
    }

    /** Without the text. */
    @Override
    public String toString() {
        return "ResolvedText";
    }
}
