package dev.confab.internal.history;

import java.util.function.Consumer;
import java.util.function.Function;

/** A look at what is known. */
interface HistoryStateAccess {

    /** Hands over what is known, with all that was applied by now, for as long as the call takes: it must not block. */
    <T> T look(Function<HistoryState, T> what);

    /** As {@link #look}, for what only throws. */
    default void check(Consumer<HistoryState> what) {
        look(historyState -> {
            what.accept(historyState);
            return historyState;
        });
    }
}
