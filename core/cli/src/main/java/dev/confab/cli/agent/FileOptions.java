package dev.confab.cli.agent;

import dev.confab.internal.state.KeyGroups;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The options of one file: {@code confab.agent.files[n].*}, or the flags of {@link AgentCommand} with these names. Immutable. */
public record FileOptions(
        @Nullable String to,
        @Nullable String key,
        @Nullable String prefix,
        @Nullable List<String> layers,
        boolean resolve,
        boolean keepPlaceholders,
        boolean quote,
        @Nullable String check,
        @Nullable String reload,
        @Nullable Duration commandTimeout,
        @Nullable String mode,
        boolean exposeSecrets) {

    /** A properties file keeps blanks at the end of a line. */
    public FileOptions {
        to = to == null ? null : to.strip();
        key = key == null ? null : key.strip();
        prefix = prefix == null || prefix.isBlank() ? null : prefix.strip().replaceFirst("\\.$", "");
        mode = mode == null ? null : mode.strip();
    }

    /** Returns that key without the prefix, in any spelling of the prefix; null if it is not below it. */
    @Nullable
    String withoutPrefix(String fullKey) {
        if (prefix == null) {
            return fullKey;
        }
        String wanted = KeyGroups.uniform(prefix);
        for (int end = 1; end < fullKey.length(); end++) {
            char next = fullKey.charAt(end);
            if ((next == '.' || next == '[')
                    && KeyGroups.uniform(fullKey.substring(0, end)).equals(wanted)) {
                return fullKey.substring(next == '.' ? end + 1 : end);
            }
        }
        return null;
    }
}
