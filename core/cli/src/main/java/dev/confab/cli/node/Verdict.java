package dev.confab.cli.node;

import java.util.Locale;

/** The result of one {@link Check}, and the reason for it. Immutable. */
record Verdict(State state, String text) {

    enum State {
        OK,
        MISSING,
        UNKNOWN;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static Verdict ok(String text) {
        return new Verdict(State.OK, text);
    }

    static Verdict missing(String text) {
        return new Verdict(State.MISSING, text);
    }

    static Verdict unknown(String text) {
        return new Verdict(State.UNKNOWN, text);
    }

    boolean isOk() {
        return state == State.OK;
    }
}
