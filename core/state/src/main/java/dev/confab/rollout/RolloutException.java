package dev.confab.rollout;

/** A rollout cannot be started, is not known, or has ended. Nothing was written; the message says what to do. */
public class RolloutException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public RolloutException(String message) {
        super(message);
    }
}
