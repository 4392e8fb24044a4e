package dev.confab.cli.agent;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The options of one file: {@code confab.agent.files[n].*}, or the flags of {@link AgentCommand} with these names. Immutable. */
public record FileOptions(
        @Nullable String to,
        @Nullable String key,
        boolean resolve,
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
        mode = mode == null ? null : mode.strip();
    }
}
