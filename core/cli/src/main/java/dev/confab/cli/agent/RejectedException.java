package dev.confab.cli.agent;

import dev.confab.internal.settings.BeanRejections.Blame;
import org.jspecify.annotations.Nullable;

/** Says why a file cannot have the present values. Other nodes get the message, so it quotes no value and no command. */
final class RejectedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** The key at fault; null if any change may be. */
    final @Nullable String key;

    final Blame blame;

    RejectedException(@Nullable String key, String message) {
        this(key, message, Blame.VALUE);
    }

    RejectedException(@Nullable String key, String message, Blame blame) {
        super(message);
        this.key = key;
        this.blame = blame;
    }

    /** For a fault that no other value would cure. The message must say what does. */
    static RejectedException ofMachine(String message) {
        return new RejectedException(null, message, Blame.MACHINE);
    }

    RejectedException with(String remark) {
        return new RejectedException(key, getMessage() + "; " + remark, blame);
    }
}
