package dev.confab.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.format.ConfigFormat;
import dev.confab.format.FormatLimits;
import dev.confab.internal.text.UserText;
import dev.confab.model.Limit;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Reads a file or standard input, and stops soon after the limit for what it holds. */
public final class TextInput {

    private static final Path STANDARD_INPUT = Path.of("-");

    /** A byte order mark and a line break are not part of a value. */
    private static final int DROPPED_BYTES_MAX = 5;

    private TextInput() {}

    /**
     * Returns the text of a value, without a byte order mark. A single line loses its line break, which {@code echo} adds. A text of
     * several lines keeps it, since programs such as haproxy, ssh and cron need it. Of two at its end one is dropped, which {@code get} has added.
     *
     * @param requireSize is told the least size in bytes as a large value is read, and throws if the cluster allows no such value
     * @throws IllegalArgumentException if the file is neither UTF-8 nor UTF-16 with a byte order mark
     */
    static String value(Path file, ConfabCommand program, IntConsumer requireSize) {
        String text = UserText.decode(name(file), valueBytes(file, program, requireSize));
        String value = withoutLineBreak(text);
        return value.contains("\n") && !value.endsWith("\n") ? text : value;
    }

    /** Returns the value whose UTF-8 is exactly the file's bytes. */
    static String rawValue(Path file, ConfabCommand program, IntConsumer requireSize) {
        try {
            return UTF_8.newDecoder()
                    .decode(ByteBuffer.wrap(valueBytes(file, program, requireSize)))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException(
                    "a value must be UTF-8 text, " + name(file) + " is not; save it as UTF-8", e);
        }
    }

    private static byte[] valueBytes(Path file, ConfabCommand program, IntConsumer requireSize) {
        int sizeMax = Math.toIntExact(Limit.VALUE_BYTES.byDefault()) + DROPPED_BYTES_MAX;
        return read(file, program.console().in(), sizeMax, size -> requireSize.accept(size - DROPPED_BYTES_MAX));
    }

    /**
     * Returns the bytes of a configuration file; standard input for null or {@code -}.
     *
     * @throws RefusedException if it has more than {@link FormatLimits#fileBytesMax}
     */
    public static byte[] bytes(@Nullable Path file, InputStream in) {
        Path source = file == null ? STANDARD_INPUT : file;
        int sizeMax = FormatLimits.DEFAULTS.fileBytesMax();
        return read(source, in, sizeMax, size -> {
            throw new RefusedException(name(source) + ": expected at most " + sizeMax
                    + " bytes (fileBytesMax), found more; make it smaller or split it");
        });
    }

    /** Returns the given format, or else that of the file's ending. */
    public static ConfigFormat format(Path file, @Nullable ConfigFormat given) {
        return format(file, given, "properties, yaml or json; only confab import reads HOCON and .env files");
    }

    /** The same, for a command whose {@code --format} takes those choices. */
    public static ConfigFormat format(Path file, @Nullable ConfigFormat given, String choices) {
        try {
            return given == null ? ConfigFormat.of(file) : given;
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the format of " + name(file) + " is unknown: give --format " + choices, e);
        }
    }

    public static boolean isStandardInput(Path file) {
        return file.equals(STANDARD_INPUT);
    }

    public static String name(Path file) {
        return isStandardInput(file) ? "standard input" : file.toString();
    }

    /** Beyond {@code sizeMax} it asks before each further piece, which doubles the size. */
    private static byte[] read(Path file, InputStream in, int sizeMax, IntConsumer requireSize) {
        try (InputStream opened = isStandardInput(file) ? null : Files.newInputStream(file)) {
            InputStream source = opened == null ? in : opened;
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            for (int wanted = sizeMax + 1; ; wanted *= 2) {
                bytes.writeBytes(source.readNBytes(wanted - bytes.size()));
                if (bytes.size() < wanted) {
                    return bytes.toByteArray();
                }
                requireSize.accept(wanted);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("file must be readable, was " + file + " (" + e + ")", e);
        }
    }

    static String withoutLineBreak(String text) {
        return text.endsWith("\r\n")
                ? text.substring(0, text.length() - 2)
                : text.endsWith("\n") ? text.substring(0, text.length() - 1) : text;
    }
}
