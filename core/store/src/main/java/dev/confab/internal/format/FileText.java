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

/**
 * The text of a file: UTF-8, or what its byte order mark says. Anything else is refused, ISO-8859-1 too, in which Java reads properties:
 * the bytes do not tell it from other code pages, and a wrong guess would go unnoticed.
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
        boolean isUtf8 = charset.equals(StandardCharsets.UTF_8);
        if (isUtf8 && bytes.length > 1 && (bytes[0] == 0 || bytes[1] == 0)) {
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

    /** Returns the bytes of a text in the encoding of another file, with a byte order mark if that has one. */
    public static byte[] encodeLike(byte[] other, String text) {
        Charset charset = charset(other);
        byte[] mark = "\uFEFF".getBytes(charset);
        boolean isMarked = Arrays.equals(other, 0, Math.min(mark.length, other.length), mark, 0, mark.length);
        return (isMarked ? "\uFEFF" + text : text).getBytes(charset);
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
