package dev.confab.internal.client;

/** A request of a client has failed. The message says what to do, and has no token. */
final class RequestFailure extends Exception {

    private static final long serialVersionUID = 1L;

    private final Kind kind;

    enum Kind {
        /** A retry may succeed, also on another node. */
        UNAVAILABLE,
        /** The node may be missing changes, and knows it. Another node may be healthy. */
        STALE,
        /** A healthy node has too much to do. */
        BUSY,
        /** A live node has another history with the same past, which the client may not enter yet. */
        OTHER_HISTORY,

        /** A live node refuses the token, or a layer. */
        DENIED,

        /** The token, the grants or the URL must be corrected. */
        REFUSED
    }

    RequestFailure(Kind kind, String message) {
        super(message, null, false, false);
        this.kind = kind;
    }

    static RequestFailure unavailable(String message) {
        return new RequestFailure(Kind.UNAVAILABLE, message);
    }

    static RequestFailure refused(String message) {
        return new RequestFailure(Kind.REFUSED, message);
    }

    Kind kind() {
        return kind;
    }

    boolean isRefusal() {
        return kind == Kind.REFUSED || kind == Kind.DENIED;
    }

    String text() {
        return String.valueOf(getMessage());
    }
}
