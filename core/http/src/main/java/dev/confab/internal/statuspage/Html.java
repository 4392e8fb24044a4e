package dev.confab.internal.statuspage;

import dev.confab.internal.text.Escapes;

/** HTML under construction. All values are written as text, so that none of them can be markup. Confined to one thread. */
final class Html {

    private final StringBuilder out = new StringBuilder(16_384);

    /** Appends markup in which each {@code {}} stands for the next value. */
    Html add(String markup, Object... values) {
        int from = 0;
        for (Object value : values) {
            int at = markup.indexOf("{}", from);
            out.append(markup, from, at);
            appendText(Escapes.line(String.valueOf(value)));
            from = at + 2;
        }
        out.append(markup, from, markup.length()).append('\n');
        return this;
    }

    private void appendText(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '&' -> out.append("&amp;");
                case '<' -> out.append("&lt;");
                case '>' -> out.append("&gt;");
                case '"' -> out.append("&quot;");
                case '\'' -> out.append("&#39;");
                default -> out.append(c);
            }
        }
    }

    @Override
    public String toString() {
        return out.toString();
    }
}
