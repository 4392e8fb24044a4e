package dev.confab.format;

import dev.confab.internal.format.FileText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads configuration files from disk. Thread-safe; every method blocks on the disk. */
public final class ConfigFile {

    private ConfigFile() {}

    /** Reads {@code file} in the format of its extension; see {@link #read(Path, ConfigFormat, String...)}. */
    public static Map<String, String> read(Path file, String... profiles) {
        return read(file, ConfigFormat.of(file), profiles);
    }

    /**
     * As {@link #read(Path, ConfigFormat, FormatLimits, String...)}, in the format of its extension, for a file that is to take the place of what is there.
     *
     * @throws ConfigFormatException also if the file has no key for these profiles: it may have been cut off
     */
    public static Map<String, String> readNonEmpty(Path file, FormatLimits limits, String... profiles) {
        Map<String, String> values = read(file, ConfigFormat.of(file), limits, profiles);
        if (values.isEmpty()) {
            throw new ConfigFormatException(
                    String.valueOf(file.getFileName()),
                    null,
                    "expected at least one key" + (profiles.length == 0 ? "" : " for the profiles " + List.of(profiles))
                            + ", found none: it would remove all that is there");
        }
        return values;
    }

    /** Reads {@code file} under {@link FormatLimits#DEFAULTS}; see {@link #read(Path, ConfigFormat, FormatLimits, String...)}. */
    public static Map<String, String> read(Path file, ConfigFormat format, String... profiles) {
        return read(file, format, FormatLimits.DEFAULTS, profiles);
    }

    /**
     * Reads {@code file} as a flat map in file order. It is UTF-8, or what its byte order mark says.
     *
     * @param profiles the active profiles; none means {@code default}, as in Spring
     * @throws ConfigFormatException as {@link ConfigFormat#parse}, and if the file is in another encoding
     * @throws UncheckedIOException if the file is missing or cannot be read
     */
    public static Map<String, String> read(Path file, ConfigFormat format, FormatLimits limits, String... profiles) {
        return parse(String.valueOf(file.getFileName()), bytes(file, limits), format, limits, profiles);
    }

    /**
     * Reads the bytes of a file that were read before, as {@link #read(Path, ConfigFormat, FormatLimits, String...)}.
     *
     * @param name the name of the file in messages
     */
    public static Map<String, String> parse(
            String name, byte[] bytes, ConfigFormat format, FormatLimits limits, String... profiles) {
        return format.parse(name, FileText.decode(name, bytes), new LinkedHashSet<>(List.of(profiles)), limits);
    }

    /**
     * The profiles that a file names in the condition of a document or as a group, sorted. No other profile selects anything in it.
     *
     * @param name the name of the file in messages
     * @throws ConfigFormatException if the bytes are not of that format
     */
    public static Set<String> profiles(String name, byte[] bytes, ConfigFormat format, FormatLimits limits) {
        return format.profiles(name, FileText.decode(name, bytes), limits);
    }

    /**
     * The bytes of {@code file}.
     *
     * @throws ConfigFormatException if there are more than {@link FormatLimits#fileBytesMax}
     * @throws UncheckedIOException if the file is missing or cannot be read
     */
    public static byte[] bytes(Path file, FormatLimits limits) {
        String name = String.valueOf(file.getFileName());
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(limits.fileBytesMax() + 1);
            if (bytes.length > limits.fileBytesMax()) {
                throw new ConfigFormatException(
                        name,
                        null,
                        "expected at most " + limits.fileBytesMax() + " bytes (fileBytesMax), found "
                                + Math.max(bytes.length, Files.size(file)));
            }
            return bytes;
        } catch (IOException e) {
            throw new UncheckedIOException("file must be readable, was " + file.toAbsolutePath() + " (" + e + ")", e);
        }
    }
}
