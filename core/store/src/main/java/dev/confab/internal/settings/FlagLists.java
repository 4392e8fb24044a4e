package dev.confab.internal.settings;

import dev.confab.internal.flags.Placeholder;
import dev.confab.internal.replica.LayeredValues;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Reads the lists of flags as an application does, but for somebody who must not learn every value. Confined to one thread. */
public final class FlagLists {

    private final LayeredValues values;
    private final BiConsumer<String, String> guard;
    private @Nullable RuntimeException refusal;

    /** @param guard gets each key and its text before that is used, also behind further placeholders, and throws to refuse it */
    public FlagLists(LayeredValues values, BiConsumer<String, String> guard) {
        this.values = values;
        this.guard = guard;
    }

    /** Whether no layer has the list, and it has no default. Reads no value. */
    public boolean isMissing(Placeholder list) {
        EffectiveTexts texts = new EffectiveTexts(values);
        return list.fallback().isEmpty()
                && texts.spellings(list.key()).isEmpty()
                && texts.below(list.key()).isEmpty();
    }

    /**
     * Returns the items, or throws the guard's first refusal.
     *
     * @throws IllegalArgumentException if an application would reject the list
     */
    public List<String> items(Placeholder list) {
        refusal = null;
        try {
            return FlagDefinition.items(list, new EffectiveTexts(values, this::check));
        } catch (IllegalArgumentException e) {
            throw refusal == null ? e : refusal;
        }
    }

    /** The reader of lists takes any exception for a fault of one item, and goes on. */
    private void check(String key, String text) {
        if (refusal != null) {
            throw refusal;
        }
        try {
            guard.accept(key, text);
        } catch (RuntimeException e) {
            refusal = e;
            throw e;
        }
    }
}
