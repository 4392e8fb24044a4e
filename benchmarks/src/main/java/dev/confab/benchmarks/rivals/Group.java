package dev.confab.benchmarks.rivals;

import java.util.Locale;

/** Rows that are measured together, and that the command line can choose. */
enum Group {
    START,
    CHANGE,
    OUTAGE;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
