package dev.confab.internal.format;

/** A line, from 1, whose comments above and beside it describe that key. Immutable. */
record KeyLine(String key, int line) {}
