package dev.confab.cli.read;

import dev.confab.cli.DiffContext;
import dev.confab.cli.TextChange;
import dev.confab.internal.api.message.HistoryMessages.ChangeView;
import dev.confab.internal.text.Escapes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * One change in the table of {@code history}. Immutable.
 *
 * @param details the lines below the row; computed only if it is shown
 */
record HistoryRow(String sentence, Supplier<List<String>> details) {

    private static final int DIFF_LINES_MAX = 40;
    private static final int DIFF_CHARS_MAX = 8_000;

    static HistoryRow of(String sentence) {
        return new HistoryRow(sentence, List::of);
    }

    /** A text of several lines, of which no line is shown. */
    static HistoryRow ofCount(ChangeView text) {
        return new HistoryRow(title(text), () -> List.of(TextChange.count(text) + "; --lines shows them"));
    }

    /** A text of several lines, with the start of its diff and then the command that shows all. */
    static HistoryRow ofLines(ChangeView text, DiffContext context, String command) {
        return new HistoryRow(title(text), () -> excerpt(TextChange.of(text, context), command));
    }

    HistoryRow withPrefix(String prefix) {
        return new HistoryRow(prefix + " " + sentence, details);
    }

    private static String title(ChangeView text) {
        String verb = text.before().isEmpty() ? "added" : text.after().isEmpty() ? "removed" : "changed";
        return text.key() + ": (" + verb + ")";
    }

    private static List<String> excerpt(TextChange text, String command) {
        List<String> lines = new ArrayList<>();
        int chars = 0;
        for (String line : text.hunks()) {
            chars += line.length();
            if (lines.size() == DIFF_LINES_MAX || chars > DIFF_CHARS_MAX) {
                lines.add("and " + (text.hunks().size() - lines.size()) + " more; to see all lines: "
                        + Escapes.line(command));
                break;
            }
            lines.add(line);
        }
        text.note().ifPresent(note -> lines.add("~" + note));
        return lines;
    }
}
