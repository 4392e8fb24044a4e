package dev.confab.internal.state.codec;

import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.internal.schema.Ascii;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Reads what {@link FieldWriter} wrote, to the letter: of each sequence of fields there is one text, and any other is refused
 * with a {@link MalformedException}. Not thread-safe.
 */
public final class FieldReader {

    private static final int DIGITS_MAX = 18;

    private final String text;
    private int at;

    public FieldReader(String text) {
        this.text = text;
    }

    public long number() {
        return numberUntil('\n');
    }

    @Nullable
    public String text() {
        if (at < text.length() && text.charAt(at) == '-') {
            at++;
            expect('\n');
            return null;
        }
        long length = numberUntil(':');
        if (length > text.length() - at) {
            throw new MalformedException("a text of " + length + " characters must follow at " + at);
        }
        String value = text.substring(at, at + (int) length);
        at += (int) length;
        expect('\n');
        return value;
    }

    public String requiredText() {
        String value = text();
        if (value == null) {
            throw new MalformedException("a text must be there before " + at);
        }
        return value;
    }

    public void expectEnd() {
        if (at != text.length()) {
            throw new MalformedException("nothing must follow at " + at + " of " + text.length());
        }
    }

    private long numberUntil(char end) {
        int from = at;
        long number = 0;
        while (at < text.length() && Ascii.isDigit(text.charAt(at)) && at - from < DIGITS_MAX) {
            number = number * 10 + (text.charAt(at) - '0');
            at++;
        }
        boolean isPadded = at - from > 1 && text.charAt(from) == '0';
        if (at == from || isPadded) {
            throw new MalformedException("a number must be at " + from + ", without zeros in front");
        }
        expect(end);
        return number;
    }

    private void expect(char expected) {
        if (at >= text.length() || text.charAt(at) != expected) {
            throw new MalformedException(
                    String.format(Locale.ROOT, "U+%04X must be at %d of %d", (int) expected, at, text.length()));
        }
        at++;
    }
}
