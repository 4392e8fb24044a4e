package dev.confab.internal.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.rollout.RolloutAction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RolloutNoteTest {

    private static final String FAULT = "node a: min 5 is above max 1";

    @Test
    void shouldKeepWhoseValuesANoteMayQuote() {
        assertThat(stored(FAULT, new TreeSet<>(Set.of("prod/a", "prod/b"))))
                .isEqualTo(new RolloutNote(FAULT, Optional.of(List.of("prod/a", "prod/b"))));
        assertThat(stored("node a: it died", Set.of()))
                .isEqualTo(new RolloutNote("node a: it died", Optional.of(List.of())));
    }

    @Test
    void shouldNotKnowTheSourceOfANoteThatNamesNone() {
        for (String note :
                List.of(FAULT, "too little evidence: node a is slow: 5", "a later release: 5", "node a: [from x] 5")) {
            assertThat(RolloutNote.read(note)).isEqualTo(new RolloutNote(note, Optional.empty()));
        }
    }

    @Test
    void shouldKnowThatPeopleAndVotersQuoteNoApplication() {
        for (String note : List.of("", "by user:alice: too slow", "user:alice wrote prod/a pool.max")) {
            assertThat(RolloutNote.read(note).quoted()).as(note).hasValue(List.of());
        }
    }

    @Test
    void shouldKeepWhoseValuesANodeMayQuoteThatAbortsAsItCloses() {
        String author = "by a (via cert:orders): ";

        assertThat(RolloutNote.read(author + RolloutNote.ownReason(FAULT, List.of("prod/a"))))
                .isEqualTo(new RolloutNote(author + FAULT, Optional.of(List.of("prod/a"))));
        assertThat(RolloutNote.read(author + RolloutNote.ownReason(FAULT, List.of()))
                        .quoted())
                .hasValue(List.of("*"));
    }

    @Test
    void shouldNameNoSourceThatCannotBeReadBack() {
        Set<String> many = new TreeSet<>(IntStream.rangeClosed(0, RolloutNote.QUOTED_MAX)
                .mapToObj(i -> "n" + i)
                .toList());

        assertThat(stored(FAULT, many).quoted()).isEmpty();
        assertThat(stored(FAULT, Set.of("a, b")).quoted()).isEmpty();
    }

    @Test
    void shouldNotKnowTheSourceIfANodeWithATextNamesNoNamespace() {
        NodeReport own = report(Map.of("r1", List.of("prod/a")));
        NodeReport released = report(Map.of());

        assertThat(new Reports(Map.of(PeerId.of("a"), own), Map.of()).quoted("r1"))
                .hasValue(Set.of("prod/a"));
        assertThat(new Reports(Map.of(PeerId.of("a"), own, PeerId.of("b"), released), Map.of()).quoted("r1"))
                .isEmpty();
    }

    private static NodeReport report(Map<String, List<String>> quoted) {
        Map<String, NodeReport.Finding> findings = Map.of("r1", new NodeReport.Finding(KeyUse.NONE, 0, 0, "5", ""));
        return NodeReport.decode(
                new NodeReport(0, false, NodeReport.Role.FOLLOWER, false, List.of(), findings, quoted, Set.of())
                        .encode());
    }

    private static RolloutNote stored(String note, Set<String> quoted) {
        Command.ControlRollout abort = new Command.ControlRollout("r1", RolloutAction.ABORT, 1, note);
        return RolloutNote.read(RolloutNote.withSource(abort, quoted).note());
    }
}
