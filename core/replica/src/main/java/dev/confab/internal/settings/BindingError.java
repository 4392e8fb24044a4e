package dev.confab.internal.settings;

import dev.confab.internal.seal.WithheldException;
import dev.confab.internal.state.Namespace;
import dev.confab.model.VersionedValue;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is wrong with a value. Immutable.
 *
 * @param key whose value it is, or the prefix of several
 * @param reason what was expected
 * @param rivals the keys that cannot be there together with it
 */
record BindingError(String key, String reason, Collection<String> rivals) {

    BindingError(String key, String reason) {
        this(key, reason, List.of());
    }

    /** Returns the same fault of whichever of its key and its rivals was written last. */
    BindingError ofLatest(Namespace values) {
        String latest = key;
        for (String rival : rivals) {
            latest = revision(values, rival) > revision(values, latest) ? rival : latest;
        }
        return new BindingError(latest, reason);
    }

    private static long revision(Namespace values, String key) {
        return values.get(key).map(VersionedValue::revision).orElse(0L);
    }

    @Override
    public String toString() {
        return key.isEmpty() ? reason : key + ": " + reason;
    }

    /** The reason that nobody hears: an environment variable without a value, which was not meant for this type. */
    static final String NOTHING = "";

    /** How long a reason may be. */
    static final int REASON_CHARS_MAX = 500;

    /** What an exception says; its class, where it says nothing. */
    static String reason(Throwable cause) {
        try {
            String message =
                    cause instanceof LinkageError && cause.getMessage() != null ? cause.toString() : cause.getMessage();
            return message == null || message.isBlank() ? threw(cause) : cut(message);
        } catch (Throwable e) { // an exception of the application that cannot say what it is
            return threw(cause);
        }
    }

    /** @param secret key and namespace of a sealed value that the message may quote, or null */
    static String reason(Throwable cause, @Nullable String secret) {
        return secret == null ? reason(cause) : WithheldException.reason(threw(cause), secret);
    }

    static String threw(Throwable cause) {
        return "threw " + cause.getClass().getSimpleName();
    }

    static String cut(String reason) {
        return reason.length() <= REASON_CHARS_MAX ? reason : reason.substring(0, REASON_CHARS_MAX) + "…";
    }
}
