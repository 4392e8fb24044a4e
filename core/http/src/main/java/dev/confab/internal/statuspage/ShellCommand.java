package dev.confab.internal.statuspage;

import dev.confab.internal.text.Escapes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Commands of the command line, to be copied into a shell. What users wrote is quoted, so that no shell runs it. */
final class ShellCommand {

    static final int KEYS_MAX = 5;
    private static final int CHARS_MAX = 200;

    private ShellCommand() {}

    /**
     * Returns the command that brings back what these keys were at that revision; the whole namespace if they are many, or cannot be
     * written on a line: then the command shows the difference and asks.
     */
    static String rollback(String namespace, List<String> keys, long revision) {
        List<String> words = new ArrayList<>(List.of(namespace));
        if (canName(keys)) {
            words.addAll(keys);
        }
        return command("confab rollback", "--to " + revision, words);
    }

    /** Whether a rollback can name these keys. */
    static boolean canName(List<String> keys) {
        return keys.size() <= KEYS_MAX && keys.stream().allMatch(ShellCommand::isWritable);
    }

    /** What begins with a dash is taken for an option unless two dashes are before it. */
    static boolean needsDashes(List<String> words) {
        return words.stream().anyMatch(word -> word.startsWith("-"));
    }

    static String cancel(String id) {
        return command("confab pending cancel", "", List.of(id));
    }

    private static boolean isWritable(String text) {
        return text.length() <= CHARS_MAX && text.chars().allMatch(Escapes::isVisible);
    }

    private static String command(String command, String options, List<String> words) {
        String quoted = words.stream().map(ShellCommand::quoted).collect(Collectors.joining(" "));
        Stream<String> parts =
                needsDashes(words) ? Stream.of(command, options, "--", quoted) : Stream.of(command, quoted, options);
        return parts.filter(part -> !part.isEmpty()).collect(Collectors.joining(" "));
    }

    /** PowerShell expands a leading {@code @}, and zsh a leading {@code =}. */
    private static String quoted(String word) {
        return word.matches("(?![@=])[A-Za-z0-9_./:@%+,=-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
