package dev.confab.internal.journal;

import java.util.Locale;

/** How the files of the log are named: the index of the first record in 19 digits, then {@code .log}. */
final class SegmentFileName {

    static final String SUFFIX = ".log";

    private static final int DIGITS = 19;

    private SegmentFileName() {}

    static String of(long firstIndex) {
        return String.format(Locale.ROOT, "%0" + DIGITS + "d%s", firstIndex, SUFFIX);
    }

    static boolean isOne(String name) {
        return name.length() == DIGITS + SUFFIX.length()
                && name.endsWith(SUFFIX)
                && name.chars().limit(DIGITS).allMatch(digit -> digit >= '0' && digit <= '9');
    }

    static long firstIndex(String fileName) {
        return Long.parseLong(fileName.substring(0, DIGITS));
    }
}
