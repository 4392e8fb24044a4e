package dev.confab.cli.read;

import dev.confab.cli.Secrets;
import dev.confab.cli.TextChange;
import dev.confab.internal.api.message.HistoryMessages.ChangeView;
import dev.confab.internal.text.Escapes;
import dev.confab.internal.text.ShellLine;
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

    static HistoryRow ofValue(String namespace, long revision, ChangeView change, Secrets secrets) {
        if (!TextChange.isShownByLine(change, secrets)) {
            return of(secrets.sentence(change.key(), change.before(), change.after()));
        }
        String verb = change.before().isEmpty() ? "added" : change.after().isEmpty() ? "removed" : "changed";
        String command = ShellLine.of("confab diff", namespace, Long.toString(revision - 1), Long.toString(revision));
        return new HistoryRow(change.key() + ": (" + verb + ")", () -> excerpt(TextChange.of(change), command));
    }

    HistoryRow withNamespace(String namespace) {
        return new HistoryRow(namespace + " " + sentence, details);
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
