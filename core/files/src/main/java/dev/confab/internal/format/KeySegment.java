package dev.confab.internal.format;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A step of a key: a name, or an index, for which the name is empty. Names sort before indices, indices by number. Immutable. */
record KeySegment(String name, int index) implements Comparable<KeySegment> {

    /** Deeper keys stay flat: readers, ours too, bound the nesting. */
    static final int PATH_SEGMENTS_MAX = 30;

    private static final int INDEX_NONE = -1;
    private static final Pattern SEGMENT =
            Pattern.compile("(?<dot>\\.?)(?<name>[^.\\[\\]]+)|\\[(?<index>0|[1-9][0-9]{0,5})]");
    private static final Comparator<KeySegment> ORDER =
            Comparator.comparingInt(KeySegment::index).thenComparing(KeySegment::name);

    static KeySegment named(String name) {
        return new KeySegment(name, INDEX_NONE);
    }

    /** The steps of {@code key}, if joining them gives {@code key} again. */
    static Optional<List<KeySegment>> path(String key) {
        List<KeySegment> path = new ArrayList<>();
        Matcher matcher = SEGMENT.matcher(key);
        int end = 0;
        while (end < key.length() && path.size() <= PATH_SEGMENTS_MAX) {
            if (!matcher.find() || matcher.start() != end) {
                return Optional.empty();
            }
            Optional<KeySegment> segment = segment(matcher, path.isEmpty());
            if (segment.isEmpty()) {
                return Optional.empty();
            }
            path.add(segment.get());
            end = matcher.end();
        }
        return path.size() > PATH_SEGMENTS_MAX ? Optional.empty() : Optional.of(path);
    }

    private static Optional<KeySegment> segment(Matcher matcher, boolean isFirst) {
        String name = matcher.group("name");
        if (name == null) {
            int index = Integer.parseInt(matcher.group("index"));
            return isFirst ? Optional.empty() : Optional.of(new KeySegment("", index));
        }
        boolean hasDot = !matcher.group("dot").isEmpty();
        // A blank name would vanish when it is joined with what follows.
        return hasDot == isFirst || name.isBlank() ? Optional.empty() : Optional.of(named(name));
    }

    boolean isIndex() {
        return index != INDEX_NONE;
    }

    /** The text to append to a flat name. */
    String suffix() {
        return isIndex() ? "[" + index + "]" : "." + name;
    }

    @Override
    public int compareTo(KeySegment other) {
        return ORDER.compare(this, other);
    }
}
