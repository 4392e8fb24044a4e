package dev.confab.internal.statuspage;

import dev.confab.internal.text.Escapes;
import dev.confab.internal.text.ShellLine;
import java.util.ArrayList;
import java.util.List;

/** Commands of the command line that the status page offers. */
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
        return ShellLine.of("confab rollback", "--to " + revision, words);
    }

    /** Whether a rollback can name these keys. */
    static boolean canName(List<String> keys) {
        return keys.size() <= KEYS_MAX && keys.stream().allMatch(ShellCommand::isWritable);
    }

    static String cancel(String id) {
        return ShellLine.of("confab pending cancel", id);
    }

    private static boolean isWritable(String text) {
        return text.length() <= CHARS_MAX && text.chars().allMatch(Escapes::isVisible);
    }
}
