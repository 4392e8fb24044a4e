package dev.confab.internal.history;

import dev.confab.history.HistoryRange;
import dev.confab.internal.concurrent.Attachments;
import java.util.List;
import java.util.stream.Collectors;

/** Keeps the holes of pages, since released records cannot get another component. Thread-safe. */
public final class Holes {

    private static final Attachments<Record, List<HistoryRange>> OF_PAGES = new Attachments<>(List.of());

    private Holes() {}

    static <P extends Record> P attach(P page, List<HistoryRange> holes) {
        if (!holes.isEmpty()) {
            OF_PAGES.attach(page, holes);
        }
        return page;
    }

    public static List<HistoryRange> of(Record page) {
        return OF_PAGES.of(page);
    }

    /** As in {@code revisions 4 to 9 and 12 to 12}. */
    public static String describe(List<HistoryRange> holes) {
        return holes.stream()
                .map(hole -> (hole.after() + 1) + " to " + hole.upTo())
                .collect(Collectors.joining(" and ", "revisions ", ""));
    }
}
