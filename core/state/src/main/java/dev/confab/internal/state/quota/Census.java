package dev.confab.internal.state.quota;

import dev.confab.access.Quota;
import dev.confab.access.Quota.Resource;
import dev.confab.internal.state.Change;
import dev.confab.internal.state.NameRules;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.PersistentMap;
import dev.confab.internal.state.Rules;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.access.Grants;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The quotas of a state, what each prefix stores, and how many namespaces are empty. It is derived from the state: counted once, and then carried
 * from commit to commit. While there is any quota it counts every prefix, so that a new quota needs no recount. Immutable once it is returned.
 */
public final class Census {

    /** What a namespace without keys counts as. It keeps its versions, for compare-and-set and for older followers. */
    public static final int EMPTIED_BYTES = 1024;

    /** What a quota adds for each key: its removal always passes, and takes room in the history. */
    private static final long KEY_BYTES = 512;

    private final NavigableMap<String, Quota> quotas;
    private PersistentMap<long[]> stored;
    private long emptied;

    private Census(NavigableMap<String, Quota> quotas, PersistentMap<long[]> stored, long emptied) {
        this.quotas = quotas;
        this.stored = stored;
        this.emptied = emptied;
    }

    /** Goes through all namespaces; {@link State#census} keeps the result. */
    public static Census count(State state) {
        Census census = new Census(Collections.unmodifiableNavigableMap(Quotas.read(state)), PersistentMap.empty(), 0);
        state.forEachNamespace((name, namespace) -> {
            census.addNamespace(state, name, 1);
            if (Subjects.isShared(name)) {
                namespace.keys().forEach(key -> census.addEntry(state, name, key, 1));
            }
        });
        return census;
    }

    /** Returns the census after those changes by namespace; null if it must be counted again. */
    public @Nullable Census after(State before, State after, Map<String, List<Change>> changes) {
        NavigableMap<String, Quota> changedQuotas = Quotas.after(quotas, after, changes.keySet());
        if (quotas.isEmpty() != changedQuotas.isEmpty()) {
            return null;
        }
        Census next = new Census(changedQuotas, stored, emptied);
        for (Map.Entry<String, List<Change>> changed : changes.entrySet()) {
            String name = changed.getKey();
            next.addNamespace(before, name, -1);
            next.addNamespace(after, name, 1);
            if (Subjects.isShared(name)) {
                changed.getValue().stream().map(Change::key).distinct().forEach(key -> {
                    next.addEntry(before, name, key, -1);
                    next.addEntry(after, name, key, 1);
                });
            }
        }
        return next;
    }

    public NavigableMap<String, Quota> quotas() {
        return quotas;
    }

    /** How many namespaces have had keys, and have none now or only notes on rollouts or an order. */
    public long emptied() {
        return emptied;
    }

    /** What a prefix with a quota uses at that time. */
    public static Map<Resource, Long> use(State state, String prefix, Instant time) {
        Census census = state.census();
        Map<Resource, Long> use = new EnumMap<>(Resource.class);
        for (Resource resource : Resource.values()) {
            use.put(resource, census.stored(prefix, resource));
        }
        use.put(Resource.DAILY_BYTES, Quotas.written(state, prefix, census.quota(prefix), time));
        return use;
    }

    Quota quota(String prefix) {
        return Objects.requireNonNull(quotas.get(prefix));
    }

    @SuppressWarnings("EnumOrdinal") // never stored
    long stored(String prefix, Resource resource) {
        long[] amounts = stored.get(prefix);
        return amounts == null ? 0 : amounts[resource.ordinal()];
    }

    /** The outermost prefix with a quota that covers that namespace; empty if there is none. */
    public String tenantOf(String namespace) {
        return Grants.scopesOf(namespace).stream()
                .filter(quotas::containsKey)
                .findFirst()
                .orElse("");
    }

    /** The prefixes with a quota that cover one of those namespaces. */
    Set<String> owners(Collection<String> namespaces) {
        return namespaces.stream()
                .flatMap(name -> Grants.scopesOf(name).stream())
                .filter(quotas::containsKey)
                .collect(Collectors.toSet());
    }

    private static Set<String> prefixes(Collection<String> namespaces) {
        Set<String> prefixes = new HashSet<>();
        namespaces.forEach(name -> prefixes.addAll(Grants.scopesOf(name)));
        return prefixes;
    }

    private void addNamespace(State state, String name, long sign) {
        Namespace namespace = state.namespace(name);
        if (namespace.revision() == 0) {
            return;
        }
        // Nobody can remove notes, and an order is a part of its namespace.
        boolean isOrder = state.settings().version() >= Rules.ORDER && SystemNamespaces.isOrder(name);
        boolean counts = namespace.size() > 0 && !SystemNamespaces.isRolloutNotes(name) && !isOrder;
        emptied += counts ? 0 : sign;
        if (quotas.isEmpty() || Subjects.isShared(name)) {
            return;
        }
        Set<String> owners = prefixes(Subjects.of(state, name));
        add(owners, Resource.NAMESPACES, counts ? sign : 0);
        add(owners, Resource.BYTES, sign * Math.max(EMPTIED_BYTES, namespace.bytes() + (KEY_BYTES * namespace.size())));
        if (SystemNamespaces.isPending(name)) {
            add(owners, Resource.PENDING, sign * namespace.size());
        } else if (SystemNamespaces.labelled(name) != null) {
            add(owners, Resource.LABELS, sign * namespace.size());
        } else if (SystemNamespaces.isAccess(name) || SystemNamespaces.isExactReads(name)) {
            add(owners, Resource.GRANTS, sign * namespace.size());
        }
    }

    private void addEntry(State state, String name, String key, long sign) {
        String value = state.namespace(name).value(key);
        if (value == null || quotas.isEmpty() || Subjects.outlivesRollout(name)) {
            return;
        }
        Set<String> owners = prefixes(Subjects.ofEntry(state, name, key));
        if (name.equals(SystemNamespaces.ROLLOUTS)) {
            add(owners, Resource.ROLLOUTS, sign);
        } else {
            add(
                    owners,
                    Resource.BYTES,
                    sign * Math.max(EMPTIED_BYTES, NameRules.utf8Bytes(key) + NameRules.utf8Bytes(value)));
            add(owners, Resource.PENDING, name.equals(SystemNamespaces.SCHEDULED) ? sign : 0);
        }
    }

    @SuppressWarnings("EnumOrdinal") // never stored
    private void add(Set<String> owners, Resource resource, long amount) {
        if (amount == 0) {
            return;
        }
        PersistentMap.Edit<long[]> edit = stored.edit();
        for (String prefix : owners) {
            long[] amounts = Objects.requireNonNullElseGet(stored.get(prefix), () -> new long[Resource.values().length])
                    .clone();
            amounts[resource.ordinal()] += amount;
            edit.put(prefix, amounts);
        }
        stored = edit.build();
    }
}
