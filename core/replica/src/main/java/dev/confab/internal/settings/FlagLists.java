package dev.confab.internal.settings;

import dev.confab.internal.flags.Placeholder;
import dev.confab.internal.replica.LayeredValues;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Reads the lists that flags name. An instance reads them for a caller who may not see every value, and is confined to one thread. */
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
     * Returns the items as a list setting reads them, in either form.
     *
     * @throws IllegalArgumentException if the list is missing or broken
     */
    static List<String> read(Placeholder list, EffectiveTexts texts) {
        Resolution<List<String>> items = KeyDefinition.makeOfParts(list.key(), LIST.part(), texts);
        if (items instanceof Resolution.Made<List<String>> made) {
            return made.value();
        } else if (items instanceof Resolution.Failed<List<String>> failed) {
            throw new BrokenListException(failed);
        }
        return list.fallback().map(LIST::decode).orElseThrow(() -> new MissingListException(list.key()));
    }

    /** As {@link #read}, but throws the guard's first refusal if there is one. */
    public List<String> items(Placeholder list) {
        refusal = null;
        try {
            return read(list, new EffectiveTexts(values, this::check));
        } catch (IllegalArgumentException e) {
            throw refusal != null ? refusal : e;
        }
    }

    /** Keeps the refusal, because the list reader turns any exception into a fault of one item and continues. */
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

    /** No layer has the list, and its placeholder has no default. */
    public static final class MissingListException extends IllegalArgumentException {

        private static final long serialVersionUID = 1L;

        private final String key;

        private MissingListException(String key) {
            super("its list " + key + " has no value; set that key, or write ${" + key
                    + ":} for a list that may be missing");
            this.key = key;
        }

        public String key() {
            return key;
        }
    }

    /** The list's own keys are at fault. */
    static final class BrokenListException extends IllegalArgumentException {

        private static final long serialVersionUID = 1L;

        private final transient Resolution.Failed<?> failed;

        private BrokenListException(Resolution.Failed<?> failed) {
            super("its list cannot be read: " + failed.faults().get(0));
            this.failed = failed;
        }

        Resolution.Failed<?> failed() {
            return failed;
        }
    }
}
