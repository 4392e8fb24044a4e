package dev.confab.cli;

import java.io.File;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds values that may not be what was typed. On Windows, Java's launcher expands wildcards and converts the arguments to the system's
 * code page, and the program cannot see the originals.
 */
public final class WindowsArguments {

    static final boolean IS_WINDOWS = File.separatorChar == '\\';

    /** A character that the code page lacks becomes a question mark or a similar letter. The latter cannot be detected, so any non-ASCII character counts too. */
    private static final Pattern CONVERTED = Pattern.compile("[?\\P{ASCII}]");

    /** Values that no wildcard yields (empty, or ending in a dot, slash, colon or space), and network paths, whose look-up would contact the host. */
    private static final Pattern NOT_LOOKED_UP = Pattern.compile("(?s)|.*[./\\\\: ]|[/\\\\][/\\\\?].*");

    private WindowsArguments() {}

    /** Warns once on Windows. It quotes no value, which may be a secret. */
    public static void warn(ConfabCommand program, List<String> values, String fileOption) {
        if (IS_WINDOWS) {
            warning(values, System.getProperty("sun.jnu.encoding", "ANSI"))
                    .ifPresent(why -> program.warn("a value may not be what you typed: " + why
                            + "; check what is stored, or give it in a UTF-8 file with " + fileOption));
        }
    }

    static Optional<String> warning(List<String> values, String codePage) {
        if (!codePage.equals("UTF-8") && values.stream().anyMatch(CONVERTED.asPredicate())) {
            return Optional.of("Windows replaces characters beyond " + codePage + " with ? or similar letters");
        }
        return values.stream().anyMatch(value -> !NOT_LOOKED_UP.matcher(value).matches() && new File(value).exists())
                ? Optional.of("it names a file, and Java on Windows expands * and ? to file names")
                : Optional.empty();
    }
}
