package dev.confab.internal.seal;

import org.jspecify.annotations.Nullable;

/** Stands for an exception whose message may quote a sealed value. It has the class names and stack traces of that one and its causes. */
public final class WithheldException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Causes may form a cycle. */
    private static final int CAUSES_MAX = 20;

    private WithheldException(Throwable original, int depth) {
        super(original.getClass().getName() + " (message withheld)", causeOf(original, depth));
        setStackTrace(original.getStackTrace());
    }

    public static WithheldException of(Throwable original) {
        return new WithheldException(original, 0);
    }

    /**
     * Returns a reason that says why it lacks details.
     *
     * @param secret key and namespace of the sealed value
     */
    public static String reason(String known, String secret) {
        return known + "; details are withheld, because " + secret + " is sealed";
    }

    private static @Nullable Throwable causeOf(Throwable original, int depth) {
        Throwable cause = original.getCause();
        return cause == null || depth == CAUSES_MAX ? null : new WithheldException(cause, depth + 1);
    }
}
