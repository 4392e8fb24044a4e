package dev.confab.internal.options;

import java.util.regex.Pattern;

/** The settings that only the command line or its launcher reads. They look like options, and may be in any node's environment. */
public final class CommandLineNames {

    private static final Pattern FOLDED =
            Pattern.compile("confab(config|javaopts|timeout|token(file|command)?|keyfile\\d*|url(authority)?)");

    private CommandLineNames() {}

    /** Takes a name in lower case and without separators, such as {@code confabjavaopts}. */
    public static boolean contains(String folded) {
        return FOLDED.matcher(folded).matches();
    }
}
