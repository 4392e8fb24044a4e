package dev.confab.internal.journal;

import dev.confab.internal.disk.Renames;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Files of the log that release 0.1.0 of November 2026 named with the digits of the machine's language: Arabic, Persian, Nepali.
 *
 * <p>They get their present names here. The head of a file says which that is, since a process with another charset cannot read the
 * old name. If there are also files with present names, a log was begun anew after the language had changed: then the old ones get
 * the suffix {@link #SUFFIX}, and {@link DuplicateLogs} chooses.
 *
 * <p>On a machine with such a language each file also keeps a second name (a hard link) for a return to that release.
 */
final class LocalizedFileNames {

    static final String SUFFIX = ".other";

    private LocalizedFileNames() {}

    /** Before a directory is read. */
    static void settle(Path directory) throws IOException {
        Map<Path, String> names = find(directory);
        if (areAliases(directory, names)) {
            for (Path alias : names.keySet()) {
                Files.delete(alias);
            }
        } else {
            boolean isSecond =
                    hasOther(directory) || names.values().stream().anyMatch(name -> isTaken(directory, name));
            for (Map.Entry<Path, String> file : names.entrySet()) {
                Renames.move(file.getKey(), directory.resolve(file.getValue() + (isSecond ? SUFFIX : "")));
            }
        }
        if (isForeign(SegmentFileName.of(0))) {
            try (Stream<Path> files = Files.list(directory)) {
                files.map(file -> file.getFileName().toString()).forEach(name -> alias(directory, name));
            }
        }
    }

    private static boolean areAliases(Path directory, Map<Path, String> names) throws IOException {
        for (Map.Entry<Path, String> file : names.entrySet()) {
            Path present = directory.resolve(file.getValue());
            if (!Files.exists(present) || !Files.isSameFile(file.getKey(), present)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isTaken(Path directory, String name) {
        return Stream.of("", Segments.DAMAGED).anyMatch(suffix -> Files.exists(directory.resolve(name + suffix)));
    }

    /** Whether an earlier start was cut off while it renamed: the rest belongs to the files that have the suffix. */
    private static boolean hasOther(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.anyMatch(file -> file.toString().endsWith(SegmentFileName.SUFFIX + SUFFIX));
        }
    }

    private static Map<Path, String> find(Path directory) throws IOException {
        Map<Path, String> names = new TreeMap<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : (Iterable<Path>) files::iterator) {
                String name = file.getFileName().toString();
                SegmentHeader header = name.endsWith(SegmentFileName.SUFFIX) && !isAscii(name) ? header(file) : null;
                if (header != null) {
                    names.put(file, header.fileName());
                }
            }
        }
        return names;
    }

    static boolean isAscii(String name) {
        return StandardCharsets.US_ASCII.newEncoder().canEncode(name);
    }

    private static @Nullable SegmentHeader header(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            ByteBuffer bytes = ByteBuffer.wrap(in.readNBytes(SegmentHeader.BYTES));
            return SegmentHeader.decode(bytes, file.getFileName().toString());
        }
    }

    /** After a file of that name came or went: its second name goes with it. Where the file system has no links, there is none. */
    static void alias(Path directory, String name) {
        if (!SegmentFileName.isOne(name) || !isForeign(name)) {
            return;
        }
        try {
            Path alias = directory.resolve(inThisLanguage(name));
            Files.deleteIfExists(alias);
            if (Files.exists(directory.resolve(name))) {
                Files.createLink(alias, directory.resolve(name));
            }
        } catch (IOException | UnsupportedOperationException | IllegalArgumentException e) {
            // only an earlier release would miss it
        }
    }

    private static boolean isForeign(String name) {
        return !inThisLanguage(name).equals(name);
    }

    private static String inThisLanguage(String name) {
        Locale locale = Locale.getDefault(Locale.Category.FORMAT);
        return String.format(locale, "%019d", SegmentFileName.firstIndex(name)) + SegmentFileName.SUFFIX;
    }
}
