package dev.confab.internal.statuspage;

import dev.confab.internal.history.SealedAudit;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.statuspage.KeyPages.Slice;
import dev.confab.internal.statuspage.StatusReport.Configuration;
import dev.confab.internal.statuspage.StatusReport.KeyValue;
import dev.confab.internal.statuspage.StatusReport.NamespaceKeys;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Picks a page of namespaces and keys out of a state. Immutable.
 *
 * @param hasValues whether values are shown, except for secrets
 */
record ConfigurationReader(State state, KeyPages keyPages, boolean hasValues) {

    /** How many namespaces are on a page. */
    static final int NAMESPACES_MAX = 50;

    /** How many keys of each are there. */
    static final int KEYS_SHOWN = 20;

    /** How many keys are on a page of one namespace. */
    static final int KEYS_MAX = 200;

    /** Lists namespaces whose keys were all removed only if {@code listsEmptyNamespaces}. */
    Configuration read(PageQuery query, boolean listsEmptyNamespaces) {
        List<String> names = state.namespaceNames().stream()
                .filter(name -> !SystemNamespaces.isReserved(name))
                .filter(name -> listsEmptyNamespaces || state.namespace(name).size() > 0)
                .toList();
        String name = query.namespace();
        return name == null ? all(names, query) : one(names.size(), name, query);
    }

    private Configuration all(List<String> names, PageQuery query) {
        Search search = Search.of(names, state::namespace, query.search(), Search.KEYS_MAX);
        long skipped = (long) query.page() * NAMESPACES_MAX;
        List<NamespaceKeys> shown = search.found().stream()
                .skip(skipped)
                .limit(NAMESPACES_MAX)
                .map(name -> keys(
                        name, new Slice(Search.matches(name, query.search()) ? "" : query.search(), 0, KEYS_SHOWN)))
                .toList();
        boolean isLast = skipped + NAMESPACES_MAX >= search.found().size();
        return new Configuration(names.size(), query.page(), isLast, shown, note(search, query));
    }

    private static @Nullable String note(Search search, PageQuery query) {
        if (search.unsearched() > 0) {
            return "A search looks at " + Search.KEYS_MAX + " keys at most. Namespaces whose keys it left out: "
                    + search.unsearched() + ". Open a namespace to search it, or use confab find.";
        }
        return search.found().isEmpty() && !query.search().isEmpty() ? "No namespace or key contains this text." : null;
    }

    private Configuration one(int count, String name, PageQuery query) {
        long skipped = (long) query.page() * KEYS_MAX;
        NamespaceKeys keys = keys(name, new Slice(query.search(), skipped, KEYS_MAX));
        return new Configuration(count, query.page(), skipped + KEYS_MAX >= keys.listed(), List.of(keys), null);
    }

    private NamespaceKeys keys(String name, Slice slice) {
        Namespace namespace = SystemNamespaces.isReserved(name) ? State.EMPTY.namespace(name) : state.namespace(name);
        KeyPages.Page page = keyPages.page(namespace, slice);
        List<KeyValue> keys = page.keys().stream()
                .map(key -> new KeyValue(Excerpt.of(key), value(name, namespace, key)))
                .toList();
        Integer matches = slice.search().isEmpty() ? null : page.matches();
        return new NamespaceKeys(name, namespace.size(), namespace.revision(), keys, matches);
    }

    private @Nullable String value(String name, Namespace namespace, String key) {
        String value = hasValues ? namespace.value(key) : null;
        if (value != null && state.seals().covers(name)) {
            return SealedAudit.placeholder(value);
        }
        return value == null ? null : Excerpt.ofValue(key, value, Excerpt.CHARS_MAX);
    }
}
