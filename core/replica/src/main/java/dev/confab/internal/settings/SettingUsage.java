package dev.confab.internal.settings;

import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.replica.LayeredView;
import dev.confab.internal.state.Change;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.state.Namespace;
import dev.confab.settings.Rejection;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which keys the settings of a node read, and which of them they reject. Thread-safe; costs time in proportion to the settings. */
public final class SettingUsage {

    private final BindingIndex index;
    private final Rejections rejections;

    SettingUsage(BindingIndex index, Rejections rejections) {
        this.index = index;
        this.rejections = rejections;
    }

    /** Returns a test of whether a change of a key in that namespace reaches a setting. */
    public Predicate<String> reaches(String namespace) {
        List<LayeredView> views = index.viewsOver(namespace);
        return key -> views.stream()
                .anyMatch(view -> !index.in(view, Set.of(key)).isEmpty()
                        && !view.present().isHidden(namespace, key));
    }

    /** The keys that settings over that namespace look for or have read, in {@linkplain KeyGroups#uniform uniform} form. */
    public Set<String> keys(String namespace) {
        return index.reading(namespace).stream()
                .flatMap(binding -> Stream.concat(
                        binding.handle().asked().publicKeys(),
                        binding.keysRead().stream().map(KeyGroups::uniform)))
                .collect(Collectors.toSet());
    }

    /** The keys that settings over that namespace look for, and find in no layer. */
    public Set<String> missing(String namespace) {
        return index.reading(namespace).stream().flatMap(SettingUsage::missing).collect(Collectors.toSet());
    }

    private static Stream<String> missing(Binding<?> binding) {
        LayeredValues values = binding.view().present();
        String name = binding.recipe().name();
        Resolution.Asked asked = binding.handle().asked();
        return asked.publicKeys()
                .filter(key -> !asked.aliases().contains(key))
                .map(key -> key.equals(KeyGroups.uniform(name)) ? name : key)
                .filter(key -> values.values().spellings(KeyGroups.uniform(key)).isEmpty()
                        && values.keys().spellings(key).isEmpty()
                        && !hasBelow(values.values(), KeyGroups.uniform(key)));
    }

    /** In the index of all keys, which is made once: one for each prefix would look through all keys again. */
    private static boolean hasBelow(Namespace values, String uniform) {
        SortedMap<String, List<String>> all = values.keysLike("");
        return Stream.of('.', '[')
                .anyMatch(next ->
                        !all.subMap(uniform + next, uniform + (char) (next + 1)).isEmpty());
    }

    /**
     * The first value of that revision that a setting rejects.
     *
     * @param changes those of the revision, for what has no revision of its own: a removal, a list with a gap, or a record that is
     *     rejected as a whole
     */
    public Optional<Rejection> rejected(long revision, List<Change> changes) {
        Set<Binding<?>> concerned = new HashSet<>();
        changes.stream()
                .collect(Collectors.groupingBy(Change::namespace, Collectors.mapping(Change::key, Collectors.toList())))
                .forEach((namespace, keys) -> concerned(namespace, keys).forEach(concerned::add));
        Set<String> roots =
                changes.stream().map(change -> Namespace.rootOf(change.key())).collect(Collectors.toSet());
        return rejections.first((updater, rejection) -> rejection.revision() == revision
                || concerned.contains(updater.binding())
                        && (updater.binding().view().present().value(rejection.key()) == null
                                || (rejection.key().contains("[")
                                        && roots.contains(Namespace.rootOf(rejection.key())))));
    }

    private Stream<Binding<?>> concerned(String namespace, Collection<String> keys) {
        NavigableSet<String> uniform =
                keys.stream().map(KeyGroups::uniform).collect(Collectors.toCollection(TreeSet::new));
        return index.reading(namespace).stream()
                .filter(binding -> binding.handle().asked().includesAny(uniform));
    }
}
