package dev.confab.internal.api.message;

import dev.confab.internal.text.NameList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Keys of a namespace that one kind of source hides on the same nodes. Immutable.
 *
 * @param cause such as {@code layer} or {@code variable}
 * @param keys each with the name of what hides it; that is empty for a layer that the caller may not read
 */
public record HiddenView(String namespace, String cause, Map<String, String> keys, List<String> nodes) {

    public HiddenView only(Predicate<String> isKey) {
        Map<String, String> chosen = new TreeMap<>(keys);
        chosen.keySet().removeIf(isKey.negate());
        return new HiddenView(namespace, cause, chosen, nodes);
    }

    /** Returns one sentence for each cause. */
    public static List<String> warnings(List<HiddenView> all) {
        boolean isOneNamespace =
                all.stream().map(HiddenView::namespace).distinct().count() == 1;
        return all.stream()
                .collect(Collectors.groupingBy(HiddenView::cause, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(views -> warning(views, isOneNamespace))
                .toList();
    }

    private static String warning(List<HiddenView> views, boolean isOneNamespace) {
        Set<String> keys = new TreeSet<>();
        Set<String> hiders = new TreeSet<>();
        Set<String> nodes = new TreeSet<>();
        for (HiddenView view : views) {
            view.keys.forEach((key, name) -> {
                keys.add(isOneNamespace ? key : key + " of " + view.namespace);
                hiders.add(name.isEmpty() ? "a layer that you may not read" : "the " + view.cause + " " + name);
            });
            nodes.addAll(view.nodes);
        }
        return NameList.of(keys) + (keys.size() == 1 ? " is" : " are") + " hidden by " + NameList.of(hiders) + " on "
                + nodes.size() + (nodes.size() == 1 ? " node: " : " nodes: ") + NameList.of(nodes);
    }
}
