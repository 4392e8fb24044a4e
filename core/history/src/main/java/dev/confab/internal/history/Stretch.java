package dev.confab.internal.history;

/** The commits after one revision and up to another, all of which are in that index. Confined to the history's lock. */
record Stretch(HistoryIndex index, long after, long upTo) {

    boolean has(long revision) {
        return revision > after && revision <= upTo;
    }
}
