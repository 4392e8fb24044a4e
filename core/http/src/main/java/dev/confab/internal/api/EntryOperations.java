package dev.confab.internal.api;

import dev.confab.access.Right;
import dev.confab.internal.api.message.BrowseMessages.EntryPage;
import dev.confab.internal.api.message.BrowseMessages.EntryView;
import dev.confab.internal.api.message.BrowseMessages.KeyReaders;
import dev.confab.internal.api.message.BrowseMessages.UsageView;
import dev.confab.internal.api.message.Problem;
import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.replica.Layers;
import dev.confab.internal.schema.Spellings;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.state.KeyOrder;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.ScheduledKeys;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.usage.UsageSurvey;
import dev.confab.model.VersionedValue;
import dev.confab.rollout.Usage;
import dev.confab.schema.Rule;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A page of what an application sees, and who reads it. Layers that the caller may not read are left out and named. */
final class EntryOperations {

    private static final int PAGE_KEYS = 50;
    private static final int VALUE_CHARS_MAX = 1_000;

    private EntryOperations() {}

    static Record entries(Call call) {
        State state = call.state();
        String own = call.readableNamespace();
        List<String> layers = readableLayers(call);
        NamePage keys = keys(call, layers);
        LayeredValues values = merge(state, layers, keys.page());
        Layers all = LayerReads.layers(call);
        List<String> readable = all.namespaces().stream().filter(call::mayRead).toList();
        List<String> shown = keys.page().stream()
                .filter(key -> key.equals(values.counting(key)))
                .toList();
        List<String> lists = lists(state, values, keys.page());
        LayerDescriptions descriptions = new LayerDescriptions(readable, state::schemaOf);
        return new EntryPage(
                call.position().toString(),
                state.namespace(own).size(),
                LayerReads.guarded(call, all).stream()
                        .filter(name -> !readable.contains(name))
                        .toList(),
                readable.stream().filter(state.seals()::covers).toList(),
                readable.stream()
                        .filter(name ->
                                call.caller().denial(state, Right.SCHEMA, name).isEmpty())
                        .toList(),
                shown.stream().map(key -> entry(call, layers, values, key)).toList(),
                lists,
                Stream.concat(shown.stream(), lists.stream())
                        .distinct()
                        .flatMap(name -> descriptions.of(name).stream())
                        .toList(),
                keys.next());
    }

    /** The first item of a list may be on another page. */
    private static List<String> lists(State state, LayeredValues values, List<String> keys) {
        List<String> related = keys.stream()
                .filter(key -> key.contains("[") && key.equals(values.counting(key)))
                .map(key -> Map.entry(Objects.requireNonNull(values.layerNameOf(key)), Namespace.rootOf(key)))
                .distinct()
                .flatMap(root -> state.namespace(root.getKey()).related(root.getValue()).stream())
                .toList();
        return List.copyOf(ListOperations.concerned(keys, keys, related).keySet());
    }

    /** The readers of a shared layer are other tenants too, so without the right to read below it only the namespace's own applications are named. */
    static Record usage(Call call) {
        if (call.query().is("own")) {
            return usageOfOwnKeys(call);
        }
        List<String> layers = readableLayers(call);
        return usage(call, layers, keys(call, layers).page());
    }

    /** Not in pages, since each would ask all nodes again. */
    private static UsageView usageOfOwnKeys(Call call) {
        String namespace = call.readableNamespace();
        if (Stream.of("filter", "after", "layer")
                .anyMatch(name -> !call.query().all(name).isEmpty())) {
            throw new IllegalArgumentException(
                    "own gives all keys of the namespace; leave out filter, after and layer");
        } else if (!call.maySeeReadersOf(namespace)) {
            throw new Problem(Problem.Type.DENIED, "you may not read all namespaces that inherit from " + namespace);
        }
        return usage(
                call,
                List.of(namespace),
                call.state().namespace(namespace).values().sortedKeys());
    }

    private static UsageView usage(Call call, List<String> layers, List<String> keys) {
        Set<String> ownApplications = new HashSet<>();
        List<KeyReaders> found = new ArrayList<>();
        long silent = 0;
        // If the caller may not see the readers of some layer, all keys are needed to find its own applications.
        Predicate<String> isWanted =
                layers.stream().allMatch(call::maySeeReadersOf) ? new HashSet<>(keys)::contains : key -> true;
        for (String layer : layers) {
            call.reserveEntries(call.state().namespace(layer).size());
            Usage usage = call.node().surveys().usage(layer, isWanted).join();
            if (call.maySeeReadersOf(layer)) {
                List.of(usage.readers(), usage.missing())
                        .forEach(byKey -> byKey.values().forEach(ownApplications::addAll));
            }
            for (String key : keys) {
                List<String> readers = usage.readers().getOrDefault(key, List.of()).stream()
                        .filter(ownApplications::contains)
                        .toList();
                if (!readers.isEmpty()) {
                    List<String> onlyWatching = readers.stream()
                            .filter(reader -> UsageSurvey.isOnlyWatching(usage, key, reader))
                            .toList();
                    found.add(new KeyReaders(layer, key, readers, onlyWatching));
                }
            }
            silent = Math.max(silent, usage.silent().size());
        }
        return new UsageView(found, silent);
    }

    private static List<String> readableLayers(Call call) {
        String own = call.readableNamespace();
        return LayerReads.layers(call).namespaces().stream()
                .filter(name ->
                        name.equals(own) || (call.state().namespace(name).size() > 0 && call.mayRead(name)))
                .toList();
    }

    private static NamePage keys(Call call, List<String> layers) {
        String part = call.query().find("filter").orElse("").toLowerCase(Locale.ROOT);
        NamePage keys = new NamePage(call, PAGE_KEYS, KeyOrder.BY_TEXT_AND_INDEX);
        for (String layer : layers) {
            call.state().namespace(layer).values().forEachKey(key -> {
                if (part.isEmpty() || key.toLowerCase(Locale.ROOT).contains(part)) {
                    keys.add(key);
                }
            });
        }
        return keys;
    }

    /** Merges only those keys, with their other spellings and the rest of their lists. */
    private static LayeredValues merge(State state, List<String> layers, List<String> keys) {
        List<String> contested = keys.stream()
                .map(Namespace::rootOf)
                .distinct()
                .filter(root -> isInSeveral(state, layers, root))
                .toList();
        Map<String, Namespace> parts = new HashMap<>();
        for (String layer : layers) {
            Namespace whole = state.namespace(layer);
            Map<String, VersionedValue> part = new HashMap<>();
            Stream<String> related = contested.stream().flatMap(root -> whole.related(root).stream());
            Stream.concat(keys.stream(), related)
                    .forEach(key -> whole.get(key).ifPresent(value -> part.put(key, value)));
            parts.put(layer, Namespace.of(part));
        }
        return LayeredValues.of(new Layers(List.of(), layers), Keyring.EMPTY, state.showing(State.EMPTY, parts));
    }

    /** The largest layer is asked last, and only if another has the root, since it builds an index for the answer. */
    private static boolean isInSeveral(State state, List<String> layers, String root) {
        List<Namespace> bySize = layers.stream()
                .map(state::namespace)
                .sorted(Comparator.comparingInt(Namespace::size))
                .toList();
        Predicate<Namespace> hasRoot = layer -> !layer.related(root).isEmpty();
        return bySize.stream().limit(layers.size() - 1L).anyMatch(hasRoot)
                && bySize.stream().filter(hasRoot).limit(2).count() > 1;
    }

    /** A value is masked before it is cut, since half a password is not recognized. */
    private static EntryView entry(Call call, List<String> layers, LayeredValues values, String key) {
        String layer = Objects.requireNonNull(values.layerNameOf(key));
        VersionedValue stored = call.state().namespace(layer).get(key).orElseThrow();
        String value = call.shown(layer, key, stored.value());
        List<String> overridden = layers.stream()
                .filter(name -> !name.equals(layer)
                        && call.state().namespace(name).spellings(KeyGroups.uniform(key)).stream()
                                .anyMatch(other -> key.equals(values.counting(other))))
                .toList();
        Optional<String> rule = call.state().schemaOf(layer).rulesFor(key, Spellings.ALL).stream()
                .sorted(Comparator.comparing(Rule::target))
                .map(Rule::text)
                .reduce((first, next) -> first + "; " + next);
        return new EntryView(
                key,
                value.substring(0, Math.min(value.length(), VALUE_CHARS_MAX)),
                value.length() > VALUE_CHARS_MAX,
                layer,
                overridden,
                call.authorship(stored.revision()),
                rule,
                call.state().namespace(SystemNamespaces.expiry(layer)).value(key) != null,
                firstDue(call.state(), layers.subList(0, layers.indexOf(layer) + 1), key));
    }

    /** When a scheduled change next concerns the key in one of those layers. */
    private static Optional<Instant> firstDue(State state, List<String> layers, String key) {
        return layers.stream()
                .flatMap(layer -> ScheduledKeys.of(state, layer, List.of(key)))
                .map(edit -> edit.schedule().due())
                .min(Comparator.naturalOrder());
    }
}
