package dev.confab.internal.history;

import dev.confab.history.ExpiryChange;
import dev.confab.history.KeyMove;
import dev.confab.internal.concurrent.Attachments;
import java.time.Duration;
import java.util.List;

/** What differs in a namespace besides its values. It is attached to comparisons and past commits, which are released records. Immutable. */
public record Effects(List<KeyMove> moves, List<ExpiryChange> expiries, Drop drop) {

    private static final Attachments<Record, Effects> ATTACHED = new Attachments<>(new Effects(List.of(), List.of()));

    public Effects {
        moves = List.copyOf(moves);
        expiries = List.copyOf(expiries);
    }

    public Effects(List<KeyMove> moves, List<ExpiryChange> expiries) {
        this(moves, expiries, Drop.NONE);
    }

    public static Effects of(Record result) {
        return ATTACHED.of(result);
    }

    /** Returns that result. */
    public <R extends Record> R attachTo(R result) {
        if (!isEmpty()) {
            ATTACHED.attach(result, this);
        }
        return result;
    }

    public boolean isEmpty() {
        return moves.isEmpty() && expiries.isEmpty() && drop.keys().isEmpty();
    }

    /** Returns the same with new expiries that much later. */
    public Effects delayedBy(Duration delay) {
        return new Effects(
                moves,
                expiries.stream()
                        .map(change -> new ExpiryChange(
                                change.key(), change.before(), change.after().map(due -> due.plus(delay))))
                        .toList());
    }
}
