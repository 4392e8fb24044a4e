package dev.confab.internal.format;

/** The characters of a {@link SourceText} that spell a value, with its quotes, escapes and tag. The end is exclusive. Immutable. */
record Span(int start, int end) {}
