package dev.confab.internal.settings;

import dev.confab.internal.flags.FlagRules;
import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.replica.Layers;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.ClusterSettings;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.PersistentMap;
import dev.confab.internal.state.State;
import dev.confab.model.VersionedValue;
import dev.confab.settings.Flag;
import dev.confab.settings.Flags;
import dev.confab.settings.Setting;
import java.util.HashMap;
import java.util.Map;

/** Flags that are read from a map, as a node reads them from a namespace. Immutable. */
public final class FixedFlags implements Flags {

    private static final String NAMESPACE = "flags";

    private final LayeredValues values;

    public FixedFlags(Map<String, String> texts) {
        Map<String, VersionedValue> versioned = new HashMap<>();
        texts.forEach((key, text) -> versioned.put(key, new VersionedValue(text, 0, 0)));
        PersistentMap.Edit<Namespace> one = PersistentMap.<Namespace>empty().edit();
        one.put(NAMESPACE, Namespace.of(versioned));
        State state = new State(State.EMPTY.head(), State.EMPTY.time(), ClusterSettings.UNFOUNDED, one.build(), 0);
        this.values = LayeredValues.of(Layers.of(NAMESPACE), Keyring.EMPTY, state);
    }

    @Override
    public <T> Flag<T> flag(String name, Class<T> type, T fallback) {
        Resolution<FlagRules<T>> rules =
                new FlagDefinition<>(name, TypeDecoder.of(type)).make(new EffectiveTexts(values));
        if (rules instanceof Resolution.Failed<FlagRules<T>> failed) {
            throw new IllegalArgumentException(failed.faults().get(0).toString());
        }
        return rules instanceof Resolution.Made<FlagRules<T>> made
                ? FlagAccess.FLAG.get().of(Setting.of(made.value()))
                : Flag.of(fallback);
    }
}
