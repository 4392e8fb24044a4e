package dev.confab.internal.client;

import dev.confab.internal.state.State;
import dev.confab.internal.state.Timeline;
import dev.confab.internal.state.Tokens;
import dev.confab.model.Token;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The positions at which a client has left histories, oldest first. Entries are kept after a return, so they are valid for the copy on disk
 * both before and after it. Entries from the client's present history on are ignored. Immutable.
 */
record LeftHistories(List<Token> positions) {

    static final int KEPT_MAX = 32;
    static final LeftHistories NONE = new LeftHistories(List.of());

    /** @throws IllegalArgumentException if a line is no position */
    static LeftHistories parse(String text) {
        return new LeftHistories(text.lines().map(Token::parse).toList());
    }

    String text() {
        return positions.stream().map(position -> position + "\n").collect(Collectors.joining());
    }

    /** Returns them after a client has left that state. */
    LeftHistories with(State own) {
        List<Token> all = Stream.concat(before(own), Stream.of(Tokens.of(own))).toList();
        return new LeftHistories(all.subList(Math.max(0, all.size() - KEPT_MAX), all.size()));
    }

    boolean hasLeftAny(State own) {
        return before(own).findAny().isPresent();
    }

    /** Whether the other state has all that the client had in a history before its own. */
    boolean isReturn(State own, State other) {
        return before(own)
                .anyMatch(position -> new Timeline(other).locate(position).isReached());
    }

    private Stream<Token> before(State own) {
        return positions.stream()
                .takeWhile(position -> !new Timeline(own).locate(position).isInHistory());
    }
}
