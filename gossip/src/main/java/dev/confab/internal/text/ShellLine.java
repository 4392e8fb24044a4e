package dev.confab.internal.text;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A command to be copied into a shell. What users wrote is quoted, so that no shell runs it. */
public final class ShellLine {

    private ShellLine() {}

    public static String of(String command, String... words) {
        return of(command, "", List.of(words));
    }

    public static String of(String command, String options, List<String> words) {
        String quoted = words.stream().map(ShellLine::quoted).collect(Collectors.joining(" "));
        Stream<String> parts =
                needsDashes(words) ? Stream.of(command, options, "--", quoted) : Stream.of(command, quoted, options);
        return parts.filter(part -> !part.isEmpty()).collect(Collectors.joining(" "));
    }

    /** What begins with a dash is taken for an option unless two dashes are before it. */
    public static boolean needsDashes(List<String> words) {
        return words.stream().anyMatch(word -> word.startsWith("-"));
    }

    /** PowerShell expands a leading {@code @}, and zsh a leading {@code =}. */
    private static String quoted(String word) {
        return word.matches("(?![@=])[A-Za-z0-9_./:@%+,=-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
