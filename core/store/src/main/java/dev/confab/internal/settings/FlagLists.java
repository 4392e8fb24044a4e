package dev.confab.internal.settings;

import dev.confab.internal.flags.Placeholder;
import dev.confab.internal.replica.LayeredValues;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Reads the lists of flags as an application does, but for somebody who must not learn every value. Confined to one thread. */
public final class FlagLists {

    private static final TypeDecoder<List<String>> LIST = TypeDecoder.listOf(TypeDecoder.of(String.class));

    private final LayeredValues values;
    private final BiConsumer<String, String> guard;
    private @Nullable RuntimeException refusal;

    /** @param guard gets each key and its text before that is used, also behind further placeholders, and throws to refuse it */
    public FlagLists(LayeredValues values, BiConsumer<String, String> guard) {
        this.values = values;
        this.guard = guard;
    }

    /**
     * Returns the items, or throws the guard's first refusal. Empty if no layer has the list, and it has no default.
     *
     * @throws IllegalArgumentException if an application could not read it
     */
    public Optional<List<String>> items(Placeholder list) {
        refusal = null;
        Resolution<List<String>> items =
                KeyDefinition.makeOfParts(list.key(), LIST.part(), new EffectiveTexts(values, this::check));
        if (refusal != null) {
            throw refusal;
        } else if (items instanceof Resolution.Failed<List<String>> failed) {
            throw new IllegalArgumentException(
                    "its list cannot be read: " + failed.faults().get(0));
        }
        return items instanceof Resolution.Made<List<String>> made
                ? Optional.of(made.value())
                : list.fallback().map(LIST::decode);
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
