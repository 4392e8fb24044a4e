package dev.confab.cli.agent;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Nests flat keys as a program that is not Java expects them. An export must read back as the same keys; here brackets go, and keys of
 * several layers meet in one map. Confined to one thread.
 */
final class KeyTree {
    /** Deeper keys stay flat, since readers bound the nesting. */
    private static final int DEPTH_MAX = 30;

    /** Empty brackets are part of a name, as in the {@code match[]} of Prometheus. */
    private static final Pattern STEP =
            Pattern.compile("\\G(?:(?:^|(?!^)\\.)([^.\\[\\]]+(?:\\[])?)|\\.?\\[([^\\]]+)])");

    private final Map<String, KeyTree> children = new LinkedHashMap<>();
    private String key = ""; // of the value, or of the first one below
    private @Nullable Object value;
    private boolean isList;

    void add(String key, Object value) {
        KeyTree node = this;
        for (String step : steps(key)) {
            boolean isInBrackets = step.startsWith("[") && step.endsWith("]");
            node.isList |= node != this && (step.equals("[0]") || step.equals("[1]"));
            node = node.children.computeIfAbsent(
                    isInBrackets ? step.substring(1, step.length() - 1) : step, name -> new KeyTree());
            node.key = node.key.isEmpty() ? key : node.key;
        }
        if (node.value != null) {
            throw duplicateKey(key);
        }
        node.value = value;
    }

    private static List<String> steps(String key) {
        List<String> steps = new ArrayList<>();
        int end = 0;
        for (Matcher step = STEP.matcher(key); steps.size() < DEPTH_MAX && step.find(); end = step.end()) {
            steps.add(step.group(1) != null ? step.group(1) : "[" + step.group(2) + "]");
        }
        return end == key.length() ? steps : List.of("[" + key + "]");
    }

    /** Returns maps, lists and the values, in the order in which they were added. */
    Map<String, Object> toMap() {
        Map<String, Object> map = new LinkedHashMap<>();
        children.forEach((name, child) -> child.putInto(map, name));
        return map;
    }

    /** A name cannot have both a value and a map, so beside {@code a} the key {@code a.b} keeps its dot. */
    private void putInto(Map<String, Object> map, String name) {
        boolean hasValueAndChildren = hasValue() && !children.isEmpty() && !isList;
        if (map.put(name, hasValueAndChildren ? value : toValue()) != null) {
            throw duplicateKey(key);
        } else if (hasValueAndChildren) {
            children.forEach((below, child) -> child.putInto(map, name + "." + below));
        }
    }

    /** An empty map or list of a file is stored as the empty text, and a higher layer may fill it. */
    private boolean hasValue() {
        return value != null && !value.equals("");
    }

    private Object toValue() {
        if (value != null && children.isEmpty()) {
            return value;
        } else if (hasValue()) {
            throw new RejectedException(
                    key, "a list or one of its items has both a value and child keys; remove one of them");
        }
        return isList ? toList() : toMap();
    }

    private List<Object> toList() {
        List<Object> items = new ArrayList<>();
        while (items.size() < children.size()) {
            KeyTree item = children.get(String.valueOf(items.size()));
            if (item == null) {
                throw new RejectedException(
                        key,
                        "its list has no item " + items.size()
                                + "; run confab list renumber, or name the entries of a map with dots");
            }
            items.add(item.toValue());
        }
        return items;
    }

    private static RejectedException duplicateKey(String key) {
        return new RejectedException(key, "another key has the same place in the file; remove one of them");
    }
}
