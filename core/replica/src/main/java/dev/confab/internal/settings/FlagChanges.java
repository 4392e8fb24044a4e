package dev.confab.internal.settings;

import dev.confab.internal.flags.FlagText;
import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.replica.LayeredView;
import dev.confab.internal.state.KeyGroups;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out which flags of some layers have other rules or lists than before, whether anybody reads them or not. It is neither a
 * setting nor a listener, since these would make all flags count as read. One thread at a time; never the node loop.
 */
public final class FlagChanges {

    private final SettingHub hub;
    private final LayeredView view;
    private Map<String, Inputs> byKey;

    /** The keys that a flag depends on, and the texts that were there. */
    private record Inputs(Resolution.Asked asked, Map<String, String> texts) {

        static Inputs of(String key, LayeredValues values) {
            FlagDefinition<String> definition =
                    new FlagDefinition<>(FlagText.nameOf(key), TypeDecoder.of(String.class));
            Resolution.Asked asked = ResolvedValue.once(definition, values).asked();
            return new Inputs(asked, textsAt(asked, values));
        }

        /** Does not parse the rules. */
        boolean isCurrent(LayeredValues values) {
            return texts.equals(textsAt(asked, values));
        }

        private static Map<String, String> textsAt(Resolution.Asked asked, LayeredValues values) {
            Map<String, String> texts = new HashMap<>();
            Stream.concat(
                            asked.keys().stream().map(values.values()::spellings),
                            asked.prefixes().stream()
                                    .flatMap(prefix -> values.values().keysLike(prefix).values().stream()))
                    .flatMap(List::stream)
                    .forEach(key -> texts.put(key, String.valueOf(values.value(key))));
            return texts;
        }
    }

    /** Begins with the present values. */
    public FlagChanges(SettingHub hub, LayeredView view) {
        this.hub = hub;
        this.view = view;
        this.byKey = inputs(view.present(), Map.of());
    }

    /** Returns the sorted names of the flags that were added, removed or changed since the last call. Waits until flags and settings show them. */
    public List<String> take() {
        Map<String, Inputs> before = byKey;
        Map<String, Inputs> now = inputs(view.present(), before);
        SortedSet<String> keys = Stream.concat(before.keySet().stream(), now.keySet().stream())
                .filter(key -> before.get(key) == null || !before.get(key).equals(now.get(key)))
                .collect(Collectors.toCollection(TreeSet::new));
        if (!keys.isEmpty()) {
            hub.blockingWait().await();
        }
        byKey = now;
        return keys.stream().map(FlagText::nameOf).toList();
    }

    private static Map<String, Inputs> inputs(LayeredValues values, Map<String, Inputs> before) {
        Map<String, Inputs> inputs = new HashMap<>();
        values.values().keysLike(KeyGroups.uniform(FlagText.PREFIX)).values().stream()
                .flatMap(List::stream)
                .filter(key -> FlagText.isName(FlagText.nameOf(key)))
                .forEach(key -> {
                    Inputs known = before.get(key);
                    inputs.put(key, known != null && known.isCurrent(values) ? known : Inputs.of(key, values));
                });
        return inputs;
    }
}
