package dev.confab.internal.options;

import java.util.List;
import java.util.regex.Pattern;

/** The settings that only the command line or its launcher reads. They look like options, and may be in any node's environment. */
public final class CommandLineNames {

    /** Those that an options file may have, without {@code confab.} and without the indexes of lists. */
    public static final List<String> IN_A_FILE = List.of(
            "url",
            "url-authority",
            "token-file",
            "token-command",
            "key-file",
            "agent.splay",
            "agent.check-directory",
            "agent.ofrep.listen",
            "agent.ofrep.flags",
            "agent.ofrep.origins",
            "agent.files.to",
            "agent.files.key",
            "agent.files.prefix",
            "agent.files.layers",
            "agent.files.resolve",
            "agent.files.keep-placeholders",
            "agent.files.quote",
            "agent.files.check",
            "agent.files.reload",
            "agent.files.command-timeout",
            "agent.files.mode",
            "agent.files.expose-secrets",
            // These have no effect in a file.
            "config",
            "java-opts",
            "timeout",
            "token");

    private static final Pattern FOLDED =
            Pattern.compile("confab(config|javaopts|timeout|token(file|command)?|keyfile\\d*|url(authority)?)");

    private CommandLineNames() {}

    /** Takes a name in lower case and without separators, such as {@code confabjavaopts}. */
    static boolean contains(String folded) {
        return FOLDED.matcher(folded).matches();
    }
}
