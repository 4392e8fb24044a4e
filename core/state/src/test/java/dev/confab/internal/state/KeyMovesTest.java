package dev.confab.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class KeyMovesTest {

    @Test
    void shouldNameOnlyTheKeyThatJumped() {
        assertThat(KeyMoves.moved(keys("a b c d"), keys("b c new d a"))).containsExactly("a");
    }

    @Test
    void shouldLeaveAKeyThatIsInItsPlaceBehindANewerOne() {
        assertThat(KeyMoves.placed(keys("a new b c"), keys("a b c"), Set.of("b")))
                .isEqualTo(keys("a new b c"));
    }

    @Test
    void shouldNotFollowAPredecessorThatHasMovedAway() {
        assertThat(KeyMoves.placed(keys("a c d e b back"), keys("a b back c d e"), Set.of("back")))
                .isEqualTo(keys("a back c d e b"));
    }

    @Test
    void shouldUndoAnyShuffleByPlacingItsMovedKeysAndMoveNoOthers() {
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            List<String> before = numbered(2 + seed % 9);
            List<String> after = new ArrayList<>(before);
            Collections.shuffle(after, random);
            List<String> some =
                    before.stream().filter(key -> random.nextBoolean()).toList();

            assertThat(KeyMoves.placed(after, before, KeyMoves.moved(before, after)))
                    .as("seed %d", seed)
                    .isEqualTo(before);
            assertThat(KeyMoves.placed(after, before, some))
                    .as("seed %d", seed)
                    .containsExactlyInAnyOrderElementsOf(after)
                    .filteredOn(key -> !some.contains(key))
                    .isEqualTo(after.stream().filter(key -> !some.contains(key)).toList());
        }
    }

    @Test
    @Timeout(20)
    void shouldReverseManyKeys() {
        List<String> before = numbered(100_000);
        List<String> after = new ArrayList<>(before);
        Collections.reverse(after);

        Set<String> moved = KeyMoves.moved(before, after);

        assertThat(moved.size()).isEqualTo(99_999);
        assertThat(KeyMoves.placed(after, before, moved)).isEqualTo(before);
    }

    private static List<String> numbered(int count) {
        return IntStream.range(0, count).mapToObj(i -> "k" + i).toList();
    }

    private static List<String> keys(String names) {
        return List.of(names.split(" ", -1));
    }
}
