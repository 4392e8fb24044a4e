package dev.confab.model;

import dev.confab.internal.text.ReleasedText;
import java.util.Locale;

/** A command that a named limit forbids; nothing was written. */
public final class LimitExceededException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final Limit limit;
    private final long max;
    private final long actual;

    public LimitExceededException(Limit limit, long max, long actual, String subject) {
        this(limit, max, actual, subject, "make it smaller or split it");
    }

    /** @param advice what to do about it */
    public LimitExceededException(Limit limit, long max, long actual, String subject, String advice) {
        super(
                ReleasedText.QUOTA.begins(subject)
                        ? subject + " allows " + max + ", and this write would make it " + actual + "; " + advice
                        : String.format(
                                Locale.ROOT,
                                "%s allows at most %d, %s has %d; %s",
                                limit,
                                max,
                                subject,
                                actual,
                                advice));
        this.limit = limit;
        this.max = max;
        this.actual = actual;
    }

    public Limit limit() {
        return limit;
    }

    /** Whether the same command may pass a moment later, when earlier writes of its node are answered. */
    public boolean isTemporary() {
        return limit == Limit.WAITING_WRITES || limit == Limit.WAITING_BYTES;
    }

    public long max() {
        return max;
    }

    public long actual() {
        return actual;
    }
}
