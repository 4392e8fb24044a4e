package dev.confab.internal.statuspage;

import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.statuspage.StatusReport.Configuration;
import dev.confab.internal.statuspage.StatusReport.KeyValue;
import dev.confab.internal.statuspage.StatusReport.NamespaceKeys;
import dev.confab.internal.text.Passwords;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Picks a page of namespaces and keys out of a state. Immutable. */
final class ConfigurationReader {

    /** How many namespaces are on a page. */
    static final int NAMESPACES_MAX = 50;

    /** How many keys of each are there. */
    static final int KEYS_SHOWN = 20;

    /** How many keys are on a page of one namespace. */
    static final int KEYS_MAX = 200;

    private final State state;
    private final SortedKeys sortedKeys;
    private final boolean hasValues;

    /** @param hasValues whether values are shown, but for secrets */
    ConfigurationReader(State state, SortedKeys sortedKeys, boolean hasValues) {
        this.state = state;
        this.sortedKeys = sortedKeys;
        this.hasValues = hasValues;
    }

    Configuration read(PageQuery query) {
        List<String> names = state.namespaceNames().stream()
                .filter(name -> !SystemNamespaces.isReserved(name))
                .toList();
        return query.namespace() == null
                ? all(names, query.page())
                : one(names.size(), query.namespace(), query.page());
    }

    private Configuration all(List<String> names, int page) {
        List<NamespaceKeys> shown = names.stream()
                .skip((long) page * NAMESPACES_MAX)
                .limit(NAMESPACES_MAX)
                .map(name -> keys(name, 0, KEYS_SHOWN))
                .toList();
        return new Configuration(names.size(), page, (page + 1L) * NAMESPACES_MAX >= names.size(), shown);
    }

    private Configuration one(int count, String name, int page) {
        NamespaceKeys keys = keys(name, page, KEYS_MAX);
        return new Configuration(count, page, (page + 1L) * KEYS_MAX >= keys.size(), List.of(keys));
    }

    private NamespaceKeys keys(String name, int page, int perPage) {
        Namespace namespace = SystemNamespaces.isReserved(name) ? State.EMPTY.namespace(name) : state.namespace(name);
        List<KeyValue> keys = sortedKeys.page(namespace, page, perPage).stream()
                .map(key -> new KeyValue(Excerpt.of(key), value(namespace, key)))
                .toList();
        return new NamespaceKeys(name, namespace.size(), namespace.revision(), keys);
    }

    private @Nullable String value(Namespace namespace, String key) {
        String value = hasValues ? namespace.value(key) : null;
        return value == null ? null : Excerpt.of(Passwords.shown(key, value));
    }
}
