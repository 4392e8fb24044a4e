package dev.confab.internal.format;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.Event.ID;
import org.snakeyaml.engine.v2.events.ScalarEvent;

/**
 * Finds the comments of a YAML file in the gaps between its scalars. The engine's {@code setParseComments} is not used: it changes the
 * parser's grammar, which then refuses some valid files. Used once.
 *
 * <p>A line belongs to its first key. A parent stands for its list or its only key; other parents stand for none. A list inside a
 * list is not shown by its name, so its first scalar takes the comment.
 */
final class YamlComments {

    private final String text;
    private final YamlEvents events;
    private final CommentedText comments;
    private final SortedMap<Integer, @Nullable String> keysByLine = new TreeMap<>();

    /** All comments before this index are found. */
    private int searched;

    private YamlComments(SourceText source, CommentedText comments) {
        this.text = source.text();
        this.events = new YamlEvents(source);
        this.comments = comments;
    }

    /** Adds the comments to {@code into}, and returns the lines of each document's keys. The documents must be those of the source. */
    static Map<Document, List<KeyLine>> read(SourceText source, List<Document> documents, CommentedText into) {
        return new YamlComments(source, into).read(documents.iterator());
    }

    private Map<Document, List<KeyLine>> read(Iterator<Document> documents) {
        Map<Document, List<KeyLine>> lines = new HashMap<>();
        for (Event event = events.next(); event.getEventId() != ID.StreamEnd; event = events.next()) {
            if (event.getEventId() == ID.MappingStart) {
                mapping("");
                lines.put(documents.next(), takeKeyLines());
            }
        }
        searchUpTo(text.length());
        return lines;
    }

    private List<KeyLine> takeKeyLines() {
        List<KeyLine> lines = new ArrayList<>();
        keysByLine.forEach((line, key) -> {
            if (key != null) {
                lines.add(new KeyLine(key, line));
            }
        });
        keysByLine.clear();
        return lines;
    }

    /** Reads a node, and returns the key that it stands for. */
    private @Nullable String node(Event event, String path) {
        if (event.getEventId() == ID.MappingStart) {
            return mapping(path);
        } else if (event.getEventId() == ID.SequenceStart) {
            return sequence(path);
        }
        claim(comments.lineOf(events.start(event)), path);
        pass(event);
        if (!isBlockScalar(event)) {
            claim(comments.lineOf(events.end(event)), path);
        }
        return path;
    }

    private @Nullable String mapping(String path) {
        String only = path;
        int size = 0;
        for (Event name = events.next(); name.getEventId() != ID.MappingEnd; name = events.next()) {
            int line = comments.lineOf(events.start(name));
            boolean isFirstOfLine = claim(line, null);
            pass(name);
            String written = name instanceof ScalarEvent scalar ? scalar.getValue() : "*";
            only = node(events.next(), Flattener.join(path, written));
            if (isFirstOfLine) {
                keysByLine.put(line, only);
            }
            size++;
        }
        return size <= 1 ? only : null;
    }

    private @Nullable String sequence(String path) {
        String first = path;
        int size = 0;
        boolean hasOnlyScalars = true;
        for (Event item = events.next(); item.getEventId() != ID.SequenceEnd; item = events.next()) {
            String key = node(item, Flattener.join(path, "[" + size + "]"));
            first = size++ == 0 ? key : first;
            hasOnlyScalars &= item.getEventId() == ID.Scalar || item.getEventId() == ID.Alias;
        }
        if (!FileComments.isInList(path)) {
            return path;
        }
        return hasOnlyScalars || size == 1 ? first : null;
    }

    /** Returns false if the line has a key already. */
    private boolean claim(int line, @Nullable String key) {
        boolean isFree = !keysByLine.containsKey(line);
        if (isFree) {
            keysByLine.put(line, key);
        }
        return isFree;
    }

    /** Finds the comments before a scalar or an alias, and skips its text. The line of a {@code |} or {@code >} may have a comment. */
    private void pass(Event scalar) {
        int start = events.start(scalar);
        searchUpTo(isBlockScalar(scalar) ? start + comments.restOfLine(start).length() : start);
        searched = Math.max(searched, events.end(scalar));
    }

    private void searchUpTo(int end) {
        while (searched < end) {
            if (text.charAt(searched) == '#' && (searched == 0 || text.charAt(searched - 1) <= ' ')) {
                String comment = comments.restOfLine(searched);
                comments.add(searched, comment);
                searched += comment.length();
            } else {
                searched++;
            }
        }
    }

    private static boolean isBlockScalar(Event event) {
        return event instanceof ScalarEvent scalar
                && (scalar.getScalarStyle() == ScalarStyle.LITERAL || scalar.getScalarStyle() == ScalarStyle.FOLDED);
    }
}
