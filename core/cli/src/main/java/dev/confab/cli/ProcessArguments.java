package dev.confab.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Repairs the arguments of the process. The JVM decodes them by the locale and replaces every byte that does not fit: in the POSIX locale,
 * all that is not ASCII. Linux keeps the original bytes, and these are read as UTF-8.
 */
final class ProcessArguments {

    private static final char REPLACEMENT = '\uFFFD';

    private ProcessArguments() {}

    /**
     * Returns the arguments as they were typed.
     *
     * @throws IllegalArgumentException if one cannot be decoded
     */
    static String[] repair(String[] decoded) {
        return Arrays.stream(decoded).anyMatch(ProcessArguments::isDamaged) ? repair(decoded, commandLine()) : decoded;
    }

    /** As the other; the command line holds the arguments of the JVM and of the program, each ended by a zero byte. */
    static String[] repair(String[] decoded, byte[] commandLine) {
        List<String> words = List.of(new String(commandLine, StandardCharsets.ISO_8859_1).split("\0", -1));
        int first = words.size() - 1 - decoded.length;
        String[] typed = decoded.clone();
        for (int i = 0; i < typed.length; i++) {
            if (isDamaged(decoded[i])) {
                // They differ if the launcher took the arguments from a file.
                if (first < 0 || !ascii(words.get(first + i)).equals(ascii(decoded[i]))) {
                    throw undecodable(i);
                }
                typed[i] = utf8(i, words.get(first + i));
            }
        }
        return typed;
    }

    private static boolean isDamaged(String argument) {
        return argument.indexOf(REPLACEMENT) >= 0;
    }

    private static byte[] commandLine() {
        try {
            return Files.readAllBytes(Path.of("/proc/self/cmdline"));
        } catch (IOException e) {
            return new byte[0]; // not Linux
        }
    }

    private static String ascii(String text) {
        return text.replaceAll("\\P{ASCII}", "");
    }

    private static String utf8(int index, String bytes) {
        return TextInput.utf8(bytes.getBytes(StandardCharsets.ISO_8859_1)).orElseThrow(() -> undecodable(index));
    }

    private static IllegalArgumentException undecodable(int index) {
        return new IllegalArgumentException("argument " + (index + 1) + " cannot be decoded; nothing was done."
                + " Write it in UTF-8 and set LC_ALL=C.UTF-8, or give a value with --file");
    }
}
