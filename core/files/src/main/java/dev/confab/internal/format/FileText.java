package dev.confab.internal.format;

import dev.confab.format.ConfigFormatException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The text of a file: UTF-8, or what its byte order mark says. ISO-8859-1, in which Java reads properties, is taken only with a
 * warning: the bytes do not tell it from other code pages, and a wrong guess would go unnoticed.
 */
public final class FileText {

    /** The longer ones count first: a mark of UTF-16 begins one of UTF-32. */
    private static final Map<String, Charset> MARKS = Map.of(
            "0000feff",
            Charset.forName("UTF-32BE"),
            "fffe0000",
            Charset.forName("UTF-32LE"),
            "feff",
            StandardCharsets.UTF_16BE,
            "fffe",
            StandardCharsets.UTF_16LE);

    private FileText() {}

    /** @throws ConfigFormatException if the bytes are no text, with the place of the first that is none */
    public static String decode(String name, byte[] bytes) {
        Charset charset = charset(bytes);
        if (charset.equals(StandardCharsets.UTF_8) && isWide(bytes)) {
            throw failure(
                    name, Position.START, "expected UTF-8, found UTF-16 without a byte order mark; save it as UTF-8");
        }
        CharBuffer text = CharBuffer.allocate(bytes.length);
        CoderResult result = charset.newDecoder().decode(ByteBuffer.wrap(bytes), text, true);
        text.flip();
        if (!result.isError()) {
            return text.toString();
        }
        throw failure(
                name,
                Position.of(text.toString(), text.length()),
                "expected " + charset + ", found bytes that are none here; save it as UTF-8");
    }

    /** As {@link #decode}, but invalid UTF-8 without a byte order mark is read as ISO-8859-1. */
    public static String decodeLeniently(String name, byte[] bytes, Consumer<String> warn) {
        try {
            return decode(name, bytes);
        } catch (ConfigFormatException e) {
            if (isMarked(bytes) || isWide(bytes)) {
                throw e;
            }
            warn.accept(name + ":" + e.line() + ": expected UTF-8, found other bytes, so the whole file is read as"
                    + " ISO-8859-1; if it has another encoding, save it as UTF-8 and import it again");
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }
    }

    /** Returns the bytes of a text in the encoding of another file, with a byte order mark if that has one. */
    public static byte[] encodeLike(byte[] other, String text) {
        return (isMarked(other) ? "\uFEFF" + text : text).getBytes(charset(other));
    }

    private static boolean isMarked(byte[] bytes) {
        byte[] mark = "\uFEFF".getBytes(charset(bytes));
        return Arrays.equals(bytes, 0, Math.min(mark.length, bytes.length), mark, 0, mark.length);
    }

    private static boolean isWide(byte[] bytes) {
        return bytes.length > 1 && (bytes[0] == 0 || bytes[1] == 0);
    }

    private static Charset charset(byte[] bytes) {
        return marked(bytes, 4, marked(bytes, 2, StandardCharsets.UTF_8));
    }

    private static ConfigFormatException failure(String name, Position at, String reason) {
        return ConfigFormatExceptionAccess.EXCEPTION.get().create(name, at, reason);
    }

    /** The encoding that the first bytes name. */
    private static Charset marked(byte[] bytes, int length, Charset otherwise) {
        String start = HexFormat.of().formatHex(bytes, 0, Math.min(length, bytes.length));
        return MARKS.getOrDefault(start, otherwise);
    }
}
