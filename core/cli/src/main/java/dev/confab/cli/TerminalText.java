package dev.confab.cli;

import dev.confab.internal.text.Escapes;

/** Makes a text of several lines safe to print on a terminal. */
public final class TerminalText {

    private TerminalText() {}

    /** As {@link Escapes#line}, but keeps line feeds and tabs. */
    public static String escape(String text) {
        StringBuilder escaped = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\n' || c == '\t' || Escapes.isVisible(c)) {
                escaped.append(c);
            } else {
                escaped.append(Escapes.line(String.valueOf(c)));
            }
        }
        return escaped.toString();
    }
}
