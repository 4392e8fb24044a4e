package dev.confab.internal.watch;

import dev.confab.internal.replica.LayeredView;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.state.State;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What is listened to in one namespace at one moment, also through layers. Thread-safe. */
public final class WatchUsage {

    private final String namespace;
    private final State state;
    private final List<WatchSubscription> subscriptions;

    WatchUsage(String namespace, State state, List<WatchSubscription> all) {
        this.namespace = namespace;
        this.state = state;
        this.subscriptions = all.stream()
                .filter(each -> each.namespaces().contains(namespace))
                .toList();
    }

    public Set<Selection> selections() {
        return subscriptions.stream().map(WatchSubscription::selection).collect(Collectors.toSet());
    }

    /** The uniform forms of the keys that are listened to in any spelling. */
    public Set<String> uniformKeys() {
        return subscriptions.stream()
                .flatMap(each -> each.uniformKey().stream())
                .collect(Collectors.toSet());
    }

    /** The single keys that are listened to, and that none of the listener's layers has. */
    public Set<String> missing() {
        Set<String> missing = new HashSet<>();
        for (WatchSubscription each : subscriptions) {
            if (each.selection() instanceof Selection.Key one
                    && each.namespaces().stream()
                            .map(state::namespace)
                            .allMatch(layer -> layer.value(one.key()) == null
                                    && each.uniformKey()
                                            .map(layer::spellings)
                                            .orElse(List.of())
                                            .isEmpty())) {
                missing.add(one.key());
            }
        }
        return missing;
    }

    /** Those of the keys whose change reaches a listener. */
    public Set<String> reached(Collection<String> keys) {
        return reached(keys, subscriptions);
    }

    /** Those of the keys whose change reaches a listener on that key or on a prefix of it. */
    public Set<String> named(Collection<String> keys) {
        Selection all = new Selection.Prefix("");
        return reached(
                keys,
                subscriptions.stream()
                        .filter(each -> !each.selection().equals(all))
                        .toList());
    }

    private Set<String> reached(Collection<String> keys, List<WatchSubscription> listeners) {
        NavigableMap<String, String> unreached = new TreeMap<>();
        keys.forEach(key -> unreached.put(key, key));
        Map<String, List<String>> byUniform = keys.stream().collect(Collectors.groupingBy(KeyGroups::uniform));
        for (WatchSubscription each : listeners) {
            each
                    .uniformKey()
                    .map(uniform -> byUniform.getOrDefault(uniform, List.of()))
                    .orElseGet(() -> each.selection().of(unreached))
                    .stream()
                    .filter(key -> !(each.subject() instanceof LayeredView view
                            && view.present().isHidden(namespace, key)))
                    .forEach(unreached::remove);
        }
        return keys.stream().filter(key -> !unreached.containsKey(key)).collect(Collectors.toSet());
    }
}
