package dev.confab.rollout;

import dev.confab.internal.state.NameRules;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Who can get the values of a rollout before it is promoted: nodes, or requests within every node. {@link Step}s say how many of them.
 * Immutable.
 */
public final class Audience {

    private static final int LABELS_MAX = 8;
    private static final int LABEL_CHARS_MAX = 256;

    private final boolean isForRequests;
    private final SortedMap<String, String> labels;

    private Audience(boolean isForRequests, SortedMap<String, String> labels) {
        this.isForRequests = isForRequests;
        this.labels = Collections.unmodifiableSortedMap(labels);
    }

    /** All nodes. On one that has the values, all reads and listeners see them. */
    public static Audience nodes() {
        return new Audience(false, new TreeMap<>());
    }

    /** All requests. Only {@link dev.confab.settings.Setting#get(dev.confab.settings.Subject)} sees the values. */
    public static Audience requests() {
        return new Audience(true, new TreeMap<>());
    }

    /**
     * Returns those of this audience that have that label: nodes by their options, requests by their subject.
     *
     * @throws IllegalArgumentException if the name is blank or was given before, if name and value have more than 256 characters, or if
     *     it is the ninth label
     */
    public Audience label(String name, String value) {
        NameRules.requireName(name, "the name of a label");
        NameRules.requireText(value, "the value of a label");
        int chars = name.length() + value.length();
        if (labels.size() == LABELS_MAX || chars > LABEL_CHARS_MAX) {
            throw new IllegalArgumentException("an audience must have at most " + LABELS_MAX + " labels of "
                    + LABEL_CHARS_MAX + " characters, this is label " + (labels.size() + 1) + " and has " + chars);
        }
        if (labels.containsKey(name)) {
            throw new IllegalArgumentException(
                    "an audience must name a label once, because all have to match; " + name + " came twice");
        }
        SortedMap<String, String> more = new TreeMap<>(labels);
        more.put(name, value);
        return new Audience(isForRequests, more);
    }

    /** Whether it consists of requests, and not of nodes. */
    public boolean isForRequests() {
        return isForRequests;
    }

    /** The labels, all of which have to match. */
    public SortedMap<String, String> labels() {
        return labels;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Audience that && isForRequests == that.isForRequests && labels.equals(that.labels);
    }

    @Override
    public int hashCode() {
        return Objects.hash(isForRequests, labels);
    }

    /** For instance {@code nodes with stage=canary}. */
    @Override
    public String toString() {
        String kind = isForRequests ? "requests" : "nodes";
        return labels.isEmpty()
                ? kind
                : labels.entrySet().stream()
                        .map(Object::toString)
                        .collect(Collectors.joining(", ", kind + " with ", ""));
    }
}
