package dev.confab.internal.layers;

import dev.confab.internal.state.NameRules;
import dev.confab.internal.state.SystemNamespaces;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The rules for a list of layers, highest first. It begins with the application's namespace, and has that namespace's parents
 * and {@code global} in their usual order. Any other name in it is an <i>added</i> layer, which brings no parents. Users
 * write {@value #OPTIONAL} before one that need not have a key.
 */
public final class LayerList {

    /** The lowest of the usual layers. */
    public static final String GLOBAL = "global";

    /** How many names a list may have. */
    public static final int NAMES_MAX = 16;

    public static final String OPTIONAL = "optional:";

    private LayerList() {}

    /** The layers of an application that adds none: the namespace, its parents and {@code global}. Checks nothing. */
    public static List<String> usual(String namespace) {
        List<String> names = new ArrayList<>();
        for (int end = namespace.length(); end > 0; end = namespace.lastIndexOf('/', end - 1)) {
            names.add(namespace.substring(0, end));
        }
        if (!names.contains(GLOBAL)) {
            names.add(GLOBAL);
        }
        return Collections.unmodifiableList(names);
    }

    /** The added layers of a list that begins with its namespace. */
    public static List<String> added(List<String> layers) {
        List<String> usual = usual(layers.get(0));
        return layers.stream().filter(name -> !usual.contains(name)).toList();
    }

    /** The added layers that must have had a key. */
    public static List<String> required(List<String> layers, List<String> optional) {
        return added(layers).stream().filter(name -> !optional.contains(name)).toList();
    }

    /** The names that the user has marked as optional, without the mark. */
    public static List<String> optional(List<String> given) {
        return given.stream()
                .filter(name -> name.startsWith(OPTIONAL))
                .map(LayerList::unmarked)
                .toList();
    }

    private static String unmarked(String name) {
        return name.startsWith(OPTIONAL) ? name.substring(OPTIONAL.length()) : name;
    }

    /**
     * Returns the names in that list, without marks.
     *
     * @param what what the user calls the list, such as {@code confab.layers}; messages begin with it
     * @throws IllegalArgumentException if it is no list of layers for that namespace; the message has a correct one, if possible
     */
    public static List<String> require(String what, String namespace, List<String> given) {
        List<String> layers = given.stream().map(LayerList::unmarked).toList();
        if (layers.size() > NAMES_MAX) {
            throw new IllegalArgumentException(what + " may have at most " + NAMES_MAX + " names, has " + layers.size()
                    + ". Merge some of the added layers");
        }
        layers.forEach(name -> requireName(what, name));
        List<String> usual = usual(NameRules.requireNamespace(namespace));
        Optional<String> fault = fault(usual, layers);
        if (fault.isPresent()) {
            throw new IllegalArgumentException(what + " must " + fault.get() + ", was [" + String.join(",", layers)
                    + "]. It is the whole list, highest first. " + advice(corrected(usual, layers)));
        }
        return layers;
    }

    private static void requireName(String what, String name) {
        try {
            SystemNamespaces.requireFree(NameRules.requireNamespace(name));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(what + " has an invalid name: " + e.getMessage(), e);
        }
    }

    private static Optional<String> fault(List<String> usual, List<String> layers) {
        if (layers.indexOf(usual.get(0)) != 0) {
            return Optional.of("begin with the namespace " + usual.get(0));
        }
        if (Set.copyOf(layers).size() < layers.size()) {
            return Optional.of("have each name once");
        }
        return layers.stream().filter(usual::contains).toList().equals(usual)
                ? Optional.empty()
                : Optional.of("have " + String.join(", ", usual) + " in this order");
    }

    private static String advice(List<String> corrected) {
        return corrected.size() <= NAMES_MAX
                ? "A correct list: " + String.join(",", corrected)
                : "With the parents it has " + corrected.size() + " names, and at most " + NAMES_MAX + " are allowed";
    }

    /** Keeps the order of the added layers, and the places of the usual ones if those are in order. */
    private static List<String> corrected(List<String> usual, List<String> layers) {
        List<String> list = new ArrayList<>(new LinkedHashSet<>(layers));
        list.remove(usual.get(0));
        list.add(0, usual.get(0));
        List<String> present = list.stream().filter(usual::contains).toList();
        if (!present.equals(usual.stream().filter(list::contains).toList())) {
            list.removeAll(usual.subList(1, usual.size()));
        }
        for (int i = 1; i < usual.size(); i++) {
            String parent = usual.get(i);
            if (!list.contains(parent)) {
                // A parent loses to the added layers below its path, and beats the others.
                int at = list.indexOf(usual.get(i - 1)) + 1;
                while (at < list.size()
                        && (parent.equals(GLOBAL) || list.get(at).startsWith(parent + "/"))) {
                    at++;
                }
                list.add(at, parent);
            }
        }
        return list;
    }
}
