package dev.confab.internal.settings;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The texts that count, by key. A key is asked for in any spelling, and answered with those that are there. */
interface KeyTexts {

    /** Returns the keys that mean that one: more than one where a layer has it in several spellings. */
    List<String> spellings(String key);

    /** Returns the keys below that one, in the order of their files or else sorted; all for an empty one. */
    List<String> below(String key);

    /**
     * Returns the text of exactly that key, with placeholders put in; null where it has none.
     *
     * @throws IllegalArgumentException where they cannot be put in
     */
    @Nullable
    String text(String key);

    /** Key and namespace of a sealed value in the {@link #text} of that key, which was read; null if it has none. */
    @Nullable
    String secretIn(String key);

    /** Likewise, of any text that was read. */
    @Nullable
    String firstSecret();

    /** Whether the key comes from an environment variable without a value, which says something to texts only. */
    boolean isEmptyVariable(String key);

    /** Whether an environment variable is below that key, with an underscore between any two words. */
    boolean hasVariableBelow(String key);

    /** That key is only a second name for another, so it is not reported as missing. */
    void markAsAlias(String key);

    /** The number of the layer that a key comes from, 0 for the highest. */
    int layerOf(String key);

    /** What is at and below that key is one list from now on, and comes from one layer. */
    void takeAsList(String key);
}
