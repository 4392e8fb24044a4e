package dev.confab.internal.format;

import dev.confab.format.ConfigFormatException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads properties by the rules of {@link java.util.Properties#load(java.io.Reader)}, plus what Spring Boot adds: documents
 * separated by {@code #---}, and {@code name[]=a,b} for lists. {@code Properties} itself cannot do it: it forgets the order and
 * the place of a key, names no line for a bad escape, and drops the comments in which the separators hide. Confined to one thread.
 */
public final class PropertiesReader {

    private final SourceText source;
    private final PropertiesLines lines;
    private final Budget budget;
    private final @Nullable BiConsumer<String, Position> onRepeated;
    private final List<Document> documents = new ArrayList<>();
    private Document document;
    private Position separator = Position.START;

    /** The last separator in the document that does not count, because a comment touches it. */
    private @Nullable Position lostSeparator;

    /** The same, once there are keys on both sides of it. */
    private @Nullable Position joint;

    private PropertiesReader(SourceText source, @Nullable BiConsumer<String, Position> onRepeated) {
        this.source = source;
        this.onRepeated = onRepeated;
        this.lines = new PropertiesLines(source);
        this.budget = new Budget(source);
        this.document = new Document(source);
    }

    public static List<Document> read(SourceText source) {
        return new PropertiesReader(source, null).documents();
    }

    /** As {@link #read}, but the last value of a repeated key wins. A repeated condition is still refused: a separator is missing. */
    static List<Document> readLeniently(SourceText source, BiConsumer<String, Position> onRepeated) {
        return new PropertiesReader(source, onRepeated).documents();
    }

    private List<Document> documents() {
        char lastComment = 0;
        budget.document(Position.START);
        while (lines.hasNext()) {
            if (lines.isComment()) {
                char prefix = lines.peek();
                if (prefix != lastComment && lines.isSeparator()) {
                    separate();
                } else {
                    joinEmpty();
                    if (lines.isSeparator() && !document.isEmpty()) {
                        lostSeparator = lines.at();
                    }
                    lastComment = prefix;
                }
                lines.skip();
            } else {
                lastComment = 0;
                entry();
            }
        }
        finish();
        return documents;
    }

    private void separate() {
        if (!document.isEmpty()) {
            finish();
            budget.document(lines.at());
        }
        document = new Document(source);
        separator = lines.at();
        lostSeparator = null;
        joint = null;
    }

    private void finish() {
        if (joint != null && document.values().keySet().stream().anyMatch(SpringKeys::isCondition)) {
            throw separatesNothing(joint);
        }
        if (!document.isEmpty()) {
            documents.add(document);
        }
    }

    private ConfigFormatException separatesNothing(Position lost) {
        return source.failure(
                lost,
                "expected no comment in the line above or below the separator, found one, with which it separates"
                        + " nothing; what is said in one part would be about both");
    }

    /** As in Spring Boot a comment between a separator and the next key takes the separator back. */
    private void joinEmpty() {
        if (document.isEmpty() && !documents.isEmpty()) {
            document = documents.remove(documents.size() - 1);
            lostSeparator = separator;
        }
    }

    private void entry() {
        Position at = lines.at();
        PropertiesText key = lines.key();
        if (key.isEmpty() && lines.isLineEnd()) {
            lines.skip(); // a blank line
            return;
        }
        if (key.isEmpty()) {
            throw source.failure(at, "expected a key, found none before the separator");
        }
        int start = lines.index();
        PropertiesText value = lines.value();
        Span span = value.isEmpty() && !lines.hasSeparator() ? null : new Span(start, lines.index());
        lines.skip();
        key.endsWithOneOf(CodePoint.FALSE_SPACES)
                .or(() -> value.endsWithOneOf(CodePoint.NO_BREAK_SPACES))
                .ifPresent(found -> {
                    throw source.failure(
                            at,
                            "expected spaces, found " + found
                                    + ", which only looks like one; type it again or escape it");
                });
        value.control().ifPresent(found -> {
            throw source.failure(at, "expected control characters to be escaped, found " + found + " in the value");
        });
        if (key.endsWithPlain("[]")) {
            putList(key.text().substring(0, key.text().length() - 2), value, at);
        } else {
            put(key.text(), value.text(), at, span);
        }
    }

    private void putList(String name, PropertiesText value, Position at) {
        int index = 0;
        for (String element : value.splitAtPlainCommas()) {
            put(name + "[" + index++ + "]", element, at, null);
        }
        document.noteShortcut(name, at, "a list in one line; write " + name + "[0]=, " + name + "[1]= and so on");
    }

    private void put(String key, String value, Position at, @Nullable Span span) {
        budget.key(at);
        joint = lostSeparator;
        if (joint != null && document.values().containsKey(key)) {
            throw separatesNothing(joint);
        }
        source.wellFormed(key, at);
        Scalar scalar = source.scalar(value, at, span);
        if (onRepeated != null && !SpringKeys.isCondition(key) && document.replace(key, scalar)) {
            onRepeated.accept(key, at);
        } else {
            document.put(key, scalar);
        }
    }
}
