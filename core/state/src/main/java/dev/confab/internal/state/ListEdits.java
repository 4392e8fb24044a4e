package dev.confab.internal.state;

import dev.confab.internal.schema.Schema;
import dev.confab.internal.text.ShellLine;
import dev.confab.model.VersionedValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Warns if a write turns a text into list items, makes a temporary list permanent, or leaves a mix after its expiry. Pure.
 *
 * @param revision that of the write; the states may also have later commits
 */
public record ListEdits(State before, State after, long revision, String namespace) {

    /** For a write that names those keys, and takes effect at that time. */
    public List<String> warnings(Collection<String> named, Instant time) {
        if (SystemNamespaces.isExpiry(namespace)) {
            return new ListEdits(before, after, revision, SystemNamespaces.subject(namespace))
                    .ofTemporary(named, time, true);
        }
        return SystemNamespaces.isReserved(namespace)
                ? List.of()
                : Stream.concat(ofReplacedTexts(named), ofTemporary(named, time, false).stream())
                        .toList();
    }

    /** An empty text is an empty list, which has nothing to lose. */
    private Stream<String> ofReplacedTexts(Collection<String> named) {
        Namespace old = before.namespace(namespace);
        Namespace now = after.namespace(namespace);
        List<String> items = named.stream()
                .filter(key -> key.contains("[0]") && now.value(key) != null)
                .toList();
        Map<String, List<String>> itemsByList = new HashMap<>();
        for (String item : items) {
            ListKeys.indexes(item)
                    .forEach(index -> itemsByList
                            .computeIfAbsent(KeyGroups.uniform(index.list()), any -> new ArrayList<>())
                            .add(item));
        }
        return roots(items)
                .flatMap(root -> old.related(root).stream())
                .filter(key -> now.value(key) == null && !"".equals(old.value(key)))
                .filter(key -> itemsByList.containsKey(KeyGroups.uniform(key)))
                .map(key -> "this write turns the text " + key + " in " + namespace + " into items, which no"
                        + " placeholder reads, as in a @Value; if an application needs the text: "
                        + rollback(key, now, itemsByList.getOrDefault(KeyGroups.uniform(key), List.of())));
    }

    /** The temporary lists that become permanent, unless by a cancellation, or will become a mix of two lists. */
    private List<String> ofTemporary(Collection<String> named, Instant time, boolean isCancellation) {
        List<String> warnings = new ArrayList<>();
        temporaryLists(named).forEach((list, keys) -> {
            List<Instant> planned = expiryTimes(before, keys);
            List<Instant> left = expiryTimes(after, keys);
            boolean endsAsPlanned = (left.size() <= 1 || planned.containsAll(left))
                    && keys.stream()
                            .allMatch(
                                    key -> Objects.equals(valueAfterExpiry(before, key), valueAfterExpiry(after, key)));
            if (endsAsPlanned || planned.stream().noneMatch(time::isBefore) || isMadeTemporaryLater(keys)) {
                return;
            }
            if (!left.isEmpty()) {
                keys.removeIf(key -> expiries(after).value(key) == null);
                warnings.add("this write does not expire together with the temporary list " + list + " in " + namespace
                        + ", so a mix of two lists is left after the expiry; to keep the list as it is: "
                        + ShellLine.of("confab pending cancel", namespace + ":" + keys.get(0)));
            } else if (!isCancellation) {
                warnings.add("this write makes the temporary list " + list + " in " + namespace
                        + " permanent, so nothing comes back at " + planned.get(0)
                        + "; to bring back the list before it: " + rollback(list, expiries(before), keys));
            }
        });
        return warnings;
    }

    /** Whether a commit that raced with the write, such as a schedule's, has set an expiry of those keys. */
    private boolean isMadeTemporaryLater(List<String> keys) {
        return keys.stream()
                .flatMap(key -> expiries(after).get(key).stream())
                .anyMatch(expiry -> expiry.revision() > revision);
    }

    /** By name, all keys of the named lists that may be temporary. One that has a gap at 0, or is empty, gets a first item to count as a list. */
    private Map<String, List<String>> temporaryLists(Collection<String> named) {
        Set<String> keys = new TreeSet<>();
        named.stream()
                .map(ListKeys::rootOf)
                .distinct()
                .filter(root -> !expiries(before).related(root).isEmpty())
                .forEach(root -> Stream.of(before, after)
                        .flatMap(state -> Stream.of(state.namespace(namespace), expiries(state)))
                        .forEach(place -> keys.addAll(place.related(root))));
        ListShape.of(keys).stream()
                .filter(shape -> shape.looksLikeList(after.namespace(namespace)))
                .forEach(shape -> keys.add(ListKeys.item(shape.name(), 0)));
        named.forEach(key -> keys.add(key.replace(Schema.WHOLE_LIST, "[0]")));
        return ListKeys.grouped(keys);
    }

    private static Stream<String> roots(Collection<String> keys) {
        return keys.stream().map(Namespace::rootOf).distinct();
    }

    /** The times at which those keys end, sorted. */
    private List<Instant> expiryTimes(State state, List<String> keys) {
        return keys.stream()
                .flatMap(key -> expiries(state).get(key).stream())
                .map(entry -> Instant.ofEpochMilli(ScheduleIndex.dueOf(entry)))
                .distinct()
                .sorted()
                .toList();
    }

    /** The value of the key once it is not temporary any more. */
    private @Nullable String valueAfterExpiry(State state, String key) {
        return Expiries.beneath(state, new Operation.Remove(namespace, key));
    }

    private Namespace expiries(State state) {
        return state.namespace(SystemNamespaces.expiry(namespace));
    }

    /** The command that returns to before the first write of those keys. */
    private String rollback(String list, Namespace written, List<String> keys) {
        long first = keys.stream()
                .flatMap(key -> written.get(key).stream())
                .mapToLong(VersionedValue::revision)
                .min()
                .orElse(after.revision());
        return ShellLine.of("confab rollback", namespace) + ShellLine.of(" --list", list) + " --to " + (first - 1);
    }
}
