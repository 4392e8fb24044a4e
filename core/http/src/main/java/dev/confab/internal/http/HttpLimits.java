package dev.confab.internal.http;

import java.time.Duration;

/**
 * The limits in which servers differ. Immutable.
 *
 * @param timeout how long a client may take for the head of its request, and how long it may pause in a body or an answer
 * @param idleTimeout how long a connection stays open between two requests
 * @param answerTimeout how long the handler may take
 * @param newMax how many connections may not have sent their first request yet
 * @param idleMax how many may be between two requests, and how many may be slow to read their answer
 * @param sendingBytesMax how large the answers that clients have not read yet may be together; one that several share counts once
 */
public record HttpLimits(
        Duration timeout, Duration idleTimeout, Duration answerTimeout, int newMax, int idleMax, long sendingBytesMax) {

    static final long SENDING_BYTES_MAX = 64 << 20;

    public HttpLimits(Duration timeout, Duration idleTimeout, Duration answerTimeout, int newMax, int idleMax) {
        this(timeout, idleTimeout, answerTimeout, newMax, idleMax, SENDING_BYTES_MAX);
    }
}
