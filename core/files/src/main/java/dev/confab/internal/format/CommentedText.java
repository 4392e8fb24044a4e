package dev.confab.internal.format;

import dev.confab.internal.format.CommentLine.Kind;
import dev.confab.internal.state.KeyGroups;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The lines of a text and their comments; decides which of them describe a key. Lines count from 1. Confined to one thread. */
final class CommentedText {

    /** A licence, or the date that {@code Properties.store} writes. */
    private static final Pattern FILE_HEADER =
            Pattern.compile("(?i:copyright (?:\\(c\\)|©|\\d{4})|licensed (?:under|to) )"
                    + "|SPDX-License-Identifier|^\\w{3} \\w{3} \\d\\d [\\d:]{8} \\S+ \\d{4}$");

    private final String text;
    private final int[] starts;
    private final @Nullable CommentLine[] comments;
    private final BitSet taken = new BitSet();

    CommentedText(String text) {
        this.text = text;
        this.starts = IntStream.rangeClosed(0, text.length())
                .filter(index -> index == 0 || endsLine(text, index - 1))
                .toArray();
        this.comments = new CommentLine[starts.length + 2];
    }

    private static boolean endsLine(String text, int index) {
        return text.charAt(index) == '\n' || (text.charAt(index) == '\r' && !text.startsWith("\n", index + 1));
    }

    int lineOf(int index) {
        int found = Arrays.binarySearch(starts, index);
        return found >= 0 ? found + 1 : -found - 1;
    }

    /** Returns the text from that index to the end of its line. */
    String restOfLine(int index) {
        int end = index;
        while (end < text.length() && text.charAt(end) != '\n' && text.charAt(end) != '\r') {
            end++;
        }
        return text.substring(index, end);
    }

    /** Adds the comment that begins at that index. Call it in file order. */
    void add(int index, String written) {
        int line = lineOf(index);
        int column = index - starts[line - 1];
        comments[line] = CommentLine.of(written, column, column == indent(line), comments[line - 1]);
    }

    /** Returns the prose above and beside that line, unless another key has taken it. */
    List<String> take(int line, String key) {
        List<Integer> lines = new ArrayList<>(above(line, key));
        lines.addAll(beside(line));
        lines.removeIf(taken::get);
        lines.forEach(taken::set);
        return lines.stream().map(each -> comment(each).text()).toList();
    }

    List<Integer> settingLines() {
        return IntStream.rangeClosed(1, starts.length)
                .filter(line -> is(line, Kind.SETTING))
                .boxed()
                .toList();
    }

    /** The first line of each run of prose and titles that was not taken. */
    List<Integer> otherLines() {
        List<Integer> first = new ArrayList<>();
        boolean isCounted = false;
        for (int line = 1; line <= starts.length; line++) {
            CommentLine comment = comments[line];
            if (comment == null || comment.kind() == Kind.SETTING || taken.get(line)) {
                isCounted = false;
            } else if (!(isCounted && comment.isAlone())
                    && comment.text().codePoints().anyMatch(Character::isLetterOrDigit)) {
                first.add(line);
                isCounted = true;
            }
        }
        return first;
    }

    /** Prose above another setting that is commented out describes that setting, so the search ends there. */
    private List<Integer> above(int line, String key) {
        Deque<Integer> prose = new ArrayDeque<>();
        int top = topOfComment(line);
        for (int at = line - 1; at >= top; at--) {
            if (is(at, Kind.PROSE)) {
                prose.addFirst(at);
            } else if (comment(at)
                    .settingName()
                    .filter(name -> isNameOf(name, key))
                    .isEmpty()) {
                break;
            }
        }
        boolean isHeader = prose.stream()
                .anyMatch(at -> FILE_HEADER.matcher(comment(at).text()).find());
        return isHeader ? List.of() : List.copyOf(prose);
    }

    /** Comments that follow a value and are indented more than this line belong to that value. */
    private int topOfComment(int line) {
        int top = line;
        while (isAlone(top - 1)) {
            top--;
        }
        boolean followsValue = top > 1 && !restOfLine(starts[top - 2]).isBlank();
        int indent = indent(line);
        while (followsValue && top < line && comment(top).column() > indent + 1) {
            top++;
        }
        return top;
    }

    /** With the lines that continue it in the same column. */
    private List<Integer> beside(int line) {
        if (!is(line, Kind.PROSE) || isAlone(line)) {
            return List.of();
        }
        int end = line + 1;
        while (isAlone(end)
                && is(end, Kind.PROSE)
                && comment(end).column() == comment(line).column()) {
            end++;
        }
        return IntStream.range(line, end).boxed().toList();
    }

    private static boolean isNameOf(String name, String key) {
        return ("." + KeyGroups.uniform(key)).endsWith("." + KeyGroups.uniform(name));
    }

    private int indent(int line) {
        int index = starts[line - 1];
        while (index < text.length() && " \t\f".indexOf(text.charAt(index)) >= 0) {
            index++;
        }
        return index - starts[line - 1];
    }

    private boolean is(int line, Kind kind) {
        return comments[line] != null && comment(line).kind() == kind;
    }

    private boolean isAlone(int line) {
        return comments[line] != null && comment(line).isAlone();
    }

    private CommentLine comment(int line) {
        return Objects.requireNonNull(comments[line]);
    }
}
