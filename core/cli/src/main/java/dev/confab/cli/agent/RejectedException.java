package dev.confab.cli.agent;

import org.jspecify.annotations.Nullable;

/** Says why a file cannot have the present values. Other nodes get the message, so it quotes no value and no command. */
final class RejectedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** The key at fault; null if any change may be. */
    final @Nullable String key;

    RejectedException(@Nullable String key, String message) {
        super(message);
        this.key = key;
    }
}
