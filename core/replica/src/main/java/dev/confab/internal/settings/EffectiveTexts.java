package dev.confab.internal.settings;

import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.replica.Layers;
import dev.confab.internal.replica.VariableNames;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.settings.Resolution.Asked;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.state.State;
import dev.confab.model.VersionedValue;
import dev.confab.settings.Origin;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The texts that count in one revision, by key. A key is asked for in any spelling, and answered with those that are there. Remembers
 * what it was asked for. Confined to one attempt.
 */
final class EffectiveTexts {

    private final LayeredValues present;
    private final boolean hasVariables;
    private final Set<String> keys = new LinkedHashSet<>();
    private final Set<String> prefixes = new LinkedHashSet<>();
    private final Set<String> aliases = new HashSet<>();
    private final Set<String> used = new LinkedHashSet<>();
    private final Map<String, String> read = new LinkedHashMap<>();
    private final Set<String> answered = new HashSet<>();
    private final Set<String> replacedItems = new HashSet<>();
    private final SecretReads secrets;
    private final BiConsumer<String, String> guard;

    EffectiveTexts(LayeredValues present) {
        this(present, (key, text) -> {});
    }

    /** @param guard gets each key and its text before that is used, and may throw */
    EffectiveTexts(LayeredValues present, BiConsumer<String, String> guard) {
        this.guard = guard;
        this.present = present;
        this.secrets = new SecretReads(present);
        this.hasVariables = present.layers().hasVariables();
    }

    /** Those of an empty namespace. */
    static EffectiveTexts none() {
        return new EffectiveTexts(LayeredValues.of(Layers.of("none"), Keyring.EMPTY, State.EMPTY));
    }

    /** Returns the keys that mean that one: more than one where a layer has it in several spellings. */
    List<String> spellings(String key) {
        return spellings(key, any -> true);
    }

    /** The same among those that pass a test. */
    List<String> spellings(String key, Predicate<String> test) {
        keys.add(KeyGroups.uniform(key));
        List<String> found = counting(present.keys().spellings(key), test);
        if (found.size() > 1) {
            int highest = highestLayer(found);
            found.removeIf(one -> present.layerOf(one) > highest);
        }
        answered.addAll(found);
        return found;
    }

    /** Returns the keys below that one that pass a test, in the order of their files or else sorted; all for an empty one. */
    List<String> below(String key, Predicate<String> test) {
        prefixes.add(key.isEmpty() ? "" : KeyGroups.uniform(key) + ".");
        return present.inOrder(counting(present.keys().below(key), test));
    }

    private List<String> counting(List<String> found, Predicate<String> test) {
        found.removeIf(key -> replacedItems.contains(key) || !test.test(key));
        return found;
    }

    /** Returns the index in {@code found} at which {@code key} ends, in any spelling. */
    int endOf(String found, String key) {
        int end = isVariable(found) && !key.isEmpty() ? VariableNames.endOf(found, key) : -1;
        return end < 0 ? KeyNames.endOf(found, key) : end;
    }

    /** Whether the text of that key comes from an environment variable. */
    boolean isVariable(String key) {
        return hasVariables && present.isVariable(key);
    }

    /**
     * Returns the text of exactly that key, with placeholders put in; null where it has none.
     *
     * @throws IllegalArgumentException if they cannot be put in
     */
    @Nullable
    String text(String key) {
        return secrets.resolve(key, () -> Placeholders.resolve(key, name -> raw(key, name)));
    }

    /** Returns the text of exactly that key, which has one, with its placeholders as they were written. */
    String unresolved(String key) {
        return Objects.requireNonNull(secrets.resolve(key, () -> raw(key, key)));
    }

    SecretReads secrets() {
        return secrets;
    }

    /** Whether the key comes from an environment variable without a value, which says something to texts only. */
    boolean isEmptyVariable(String key) {
        return isVariable(key) && "".equals(present.values().value(key));
    }

    /** That key is only a second name for another, so it is not reported as missing. */
    void markAsAlias(String key) {
        aliases.add(KeyGroups.uniform(key));
    }

    /** The number of the highest layer that one of these keys comes from, 0 for the highest of all. */
    int highestLayer(Collection<String> found) {
        return found.stream().mapToInt(present::layerOf).min().orElse(Integer.MAX_VALUE);
    }

    /** Those keys are one list from now on, which comes from one layer. */
    void takeAsList(Collection<String> all) {
        int highest = highestLayer(all);
        all.stream().filter(key -> present.layerOf(key) > highest).forEach(replacedItems::add);
    }

    /** The texts that were read so far, by key, in that order. */
    Map<String, String> read() {
        // Each setting keeps this, and most have one key.
        return read.size() <= 1 ? Map.copyOf(read) : Collections.unmodifiableMap(new LinkedHashMap<>(read));
    }

    /** The values that were read, with their versions, in no order. */
    Map<String, VersionedValue> sources() {
        Map<String, VersionedValue> sources = new HashMap<>();
        for (String key : read.keySet()) {
            sources.put(key, Objects.requireNonNull(present.values().lookup(key)));
        }
        return Map.copyOf(sources);
    }

    /** What was asked for so far. */
    Asked asked() {
        return new Asked(keys, prefixes, secrets.fragments(), aliases);
    }

    /** Where the value of a key comes from, which has one. */
    Origin origin(String key) {
        VersionedValue value = present.values().lookup(key);
        return value == null
                ? Origins.ofDefault(key)
                : new Origin(present.layerNameOf(key), key, value.version(), value.revision());
    }

    /** Where the newest of the values that were read comes from. */
    Origin newestOrigin(String name) {
        return used.stream()
                .map(key -> Map.entry(key, present.values().get(key)))
                .filter(entry -> entry.getValue().isPresent())
                .max(Comparator.comparingLong(entry -> entry.getValue().get().revision()))
                .map(entry -> origin(entry.getKey()))
                .orElseGet(() -> Origins.ofDefault(name));
    }

    /** The text of a key as it was written, which is read for that of another, or for itself. */
    private @Nullable String raw(String resolved, String key) {
        if (!answered.contains(key)) {
            keys.add(KeyGroups.uniform(key));
        }
        List<String> found = present.values().value(key) != null ? List.of(key) : spellings(key);
        if (found.isEmpty()) {
            secrets.onMissing(key);
            return null;
        }
        String spelled = found.get(0);
        String text = Objects.requireNonNull(present.values().value(spelled));
        guard.accept(spelled, text);
        secrets.onRead(resolved, spelled, text);
        if (spelled.equals(key)) {
            used.add(key);
        }
        read.put(spelled, text);
        return text;
    }
}
