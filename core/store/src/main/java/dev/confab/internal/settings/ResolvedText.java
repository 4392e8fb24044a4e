package dev.confab.internal.settings;

import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.state.KeyGroups;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * The text of one key as a setting would read it. Immutable.
 *
 * @param isSecret whether a sealed value is in it
 */
public record ResolvedText(String text, boolean isSecret) {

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
            String text = resolvePlaceholders ? texts.text(spelled) : values.readable(spelled);
            return new ResolvedText(
                    Objects.requireNonNull(text),
                    values.sealedNamespaceOf(spelled) != null || texts.secrets().firstSecret() != null);
        } finally {
            keysRead.add(KeyGroups.uniform(key));
            keysRead.addAll(texts.asked().keys());
        }
    }

    /** Without the text. */
    @Override
    public String toString() {
        return "ResolvedText";
    }
}
