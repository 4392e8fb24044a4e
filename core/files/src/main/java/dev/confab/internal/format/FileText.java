package dev.confab.internal.format;

import dev.confab.format.ConfigFormatException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The text of a file: UTF-8, or what its byte order mark says. ISO-8859-1, in which Java reads properties, is taken only with a
 * warning: the bytes do not tell it from other code pages, and a wrong guess would go unnoticed.
 */
public final class FileText {

    /** The charsets of byte order marks. They are names, because a native image has no UTF-32 by default. */
    private static final Map<String, String> MARKS = Map.of(
            "0000feff", "UTF-32BE", "fffe0000", "UTF-32LE", "efbbbf", "UTF-8", "feff", "UTF-16BE", "fffe", "UTF-16LE");

    private FileText() {}

    /** @throws ConfigFormatException if the bytes are no text, with the place of the first that is none */
    public static String decode(String name, byte[] bytes) {
        if (charsetOfMark(bytes)
                .filter(charset -> !Charset.isSupported(charset))
                .isPresent()) {
            throw failure(
                    name,
                    Position.START,
                    "expected UTF-8, found UTF-32, which this native image lacks; save it as UTF-8");
        }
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
        return charsetOfMark(bytes).isPresent();
    }

    private static boolean isWide(byte[] bytes) {
        return bytes.length > 1 && (bytes[0] == 0 || bytes[1] == 0);
    }

    private static Charset charset(byte[] bytes) {
        return charsetOfMark(bytes).map(Charset::forName).orElse(StandardCharsets.UTF_8);
    }

    private static ConfigFormatException failure(String name, Position at, String reason) {
        return ConfigFormatExceptionAccess.EXCEPTION.get().create(name, at, reason);
    }

    /** The encoding that the first bytes name. The longer marks count first: one of UTF-16 begins one of UTF-32. */
    private static Optional<String> charsetOfMark(byte[] bytes) {
        return IntStream.of(4, 3, 2)
                .mapToObj(length -> HexFormat.of().formatHex(bytes, 0, Math.min(length, bytes.length)))
                .flatMap(start -> Stream.ofNullable(MARKS.get(start)))
                .findFirst();
    }
}
