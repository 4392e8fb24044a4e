package dev.confab.cli;

import dev.confab.internal.text.Escapes;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes a text of several lines safe to print on a terminal. */
public final class TerminalText {

    private static final Pattern WITHOUT_LAYOUT = Pattern.compile("[^\n\t]+");

    private TerminalText() {}

    /** As {@link Escapes#line}, but keeps line feeds and tabs. */
    public static String escape(String text) {
        return WITHOUT_LAYOUT.matcher(text).replaceAll(part -> Matcher.quoteReplacement(Escapes.line(part.group())));
    }
}
