package dev.confab.internal.state.rollout;

import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.model.Condition;
import dev.confab.model.VersionedValue;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The values of one open rollout that differ from the stable ones, as a node shows them. They have version 0, which no stable value has:
 * a compare-and-set cannot mistake one for a later write, and watches do not report its promotion. Thread-safe.
 */
public final class Candidates {

    private final String rollout;
    private final Map<String, InNamespace> byNamespace;
    private final @Nullable RequestFilter filter;

    private record InNamespace(Map<String, @Nullable VersionedValue> values, NavigableSet<String> uniformKeys) {

        static final InNamespace NONE = new InNamespace(Collections.emptyMap(), Collections.emptyNavigableSet());

        static InNamespace of(State stable, String namespace) {
            long revision =
                    stable.namespace(SystemNamespaces.candidates(namespace)).revision();
            InNamespace found = new InNamespace(new HashMap<>(), new TreeSet<>());
            Rollouts.candidates(stable, namespace).forEach((key, value) -> {
                if (!Objects.equals(value, stable.namespace(namespace).value(key))) {
                    found.values.put(key, value == null ? null : new VersionedValue(value, Condition.ABSENT, revision));
                    found.uniformKeys.add(KeyGroups.uniform(key));
                }
            });
            return found;
        }
    }

    private Candidates(RolloutRecord rollout, Map<String, InNamespace> byNamespace) {
        this.rollout = rollout.id();
        this.byNamespace = byNamespace;
        this.filter = rollout.isForRequests() ? new RequestFilter(rollout) : null;
    }

    /** Reads them. They hold until the rollout ends, because a write of one of their keys ends it. */
    public static Candidates of(State stable, RolloutRecord rollout) {
        return new Candidates(
                rollout,
                rollout.namespaces().stream()
                        .collect(Collectors.toMap(name -> name, name -> InNamespace.of(stable, name))));
    }

    /** Returns them at a later record of their rollout: this object, unless more requests see them. */
    public Candidates at(RolloutRecord later) {
        return filter == null || filter.step() == later.progress().step() ? this : new Candidates(later, byNamespace);
    }

    /** The id of their rollout. */
    public String rollout() {
        return rollout;
    }

    /** Whether all reads of the node see them, and not only some requests. */
    public boolean isForNode() {
        return filter == null;
    }

    /** Which requests see them; only if they are not for the node. */
    public RequestFilter filter() {
        return Objects.requireNonNull(filter, "filter");
    }

    /** The present step if a request has seen them during it, else 0. */
    public int servedStep() {
        return filter != null && filter.hasAdmitted() ? filter.step() : 0;
    }

    public Set<String> namespaces() {
        return byNamespace.keySet();
    }

    /** Those in that namespace by key; null for a removal. */
    public Map<String, @Nullable VersionedValue> valuesIn(String namespace) {
        return byNamespace.getOrDefault(namespace, InNamespace.NONE).values();
    }

    /** Whether a candidate in one of these namespaces gives the key that value. A removal may uncover any value of a lower layer. */
    public boolean has(List<String> namespaces, String key, Optional<String> value) {
        return namespaces.stream()
                .map(this::valuesIn)
                .filter(values -> values.containsKey(key))
                .map(values -> Optional.ofNullable(values.get(key)).map(VersionedValue::value))
                .anyMatch(candidate -> candidate.isEmpty() || candidate.equals(value));
    }

    /** Their keys in that namespace, in {@linkplain KeyGroups#uniform uniform} form. */
    public NavigableSet<String> uniformKeysIn(String namespace) {
        return byNamespace.getOrDefault(namespace, InNamespace.NONE).uniformKeys();
    }

    /** The keys that any of those has in any of these namespaces. */
    public static Set<String> keys(List<Candidates> all, List<String> namespaces) {
        Set<String> keys = new HashSet<>();
        all.forEach(candidates ->
                namespaces.forEach(name -> keys.addAll(candidates.valuesIn(name).keySet())));
        return keys;
    }

    public static List<Candidates> forNode(List<Candidates> all) {
        return all.isEmpty() ? all : all.stream().filter(Candidates::isForNode).toList();
    }

    /** Those that only one of two shown states has. */
    public static List<Candidates> changed(State before, State after) {
        List<Candidates> old = before.candidates();
        List<Candidates> now = after.candidates();
        return old.equals(now)
                ? List.of()
                : Stream.concat(old.stream(), now.stream())
                        .filter(each -> old.contains(each) != now.contains(each))
                        .toList();
    }
}
