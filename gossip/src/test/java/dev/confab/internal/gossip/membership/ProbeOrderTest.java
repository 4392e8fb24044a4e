package dev.confab.internal.gossip.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ProbeOrderTest {

    private final ProbeOrder turn = new ProbeOrder(new Random(1));
    private final List<PeerId> living = names("living", 10);

    /** A deployment with new names leaves many who are gone in the table; nobody was found among them to ask for help. */
    @Test
    void shouldPickAmongTheLivingHoweverManyAreGone() {
        List<PeerId> all =
                Stream.concat(living.stream(), names("gone", 2_000).stream()).toList();
        turn.next(() -> all, living::contains);

        for (int i = 0; i < 100; i++) {
            assertThat(turn.pick(3, living::contains)).hasSize(3);
        }
    }

    @Test
    void shouldGiveTheOthersOneTurnEachWhenPeersGoDuringARound() {
        List<PeerId> probed = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            probed.add(turn.next(() -> living, peer -> true).orElseThrow());
        }
        List<PeerId> waiting = new ArrayList<>(living);
        waiting.removeAll(probed);

        turn.remove(probed.get(0));
        turn.remove(waiting.remove(0));

        assertThat(Stream.generate(() -> turn.next(List::of, peer -> true))
                        .takeWhile(Optional::isPresent)
                        .map(Optional::orElseThrow))
                .containsExactlyInAnyOrderElementsOf(waiting);
    }

    @Test
    void shouldGiveOneThatCameBackOnePlace() {
        turn.next(() -> living, peer -> true);
        PeerId back = PeerId.of("back");

        turn.addAgain(back);
        turn.addAgain(back);

        assertThat(Stream.generate(() -> turn.next(List::of, peer -> true))
                        .takeWhile(Optional::isPresent)
                        .filter(next -> next.orElseThrow().equals(back)))
                .hasSize(1);
    }

    private static List<PeerId> names(String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> PeerId.of(prefix + "-" + i))
                .toList();
    }
}
