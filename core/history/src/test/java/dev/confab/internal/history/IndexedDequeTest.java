package dev.confab.internal.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.fixtures.SeededTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

class IndexedDequeTest {

    @SeededTest(4)
    void shouldBehaveLikeAList(long seed) {
        // given
        Random random = new Random(seed);
        IndexedDeque<Integer> deque = new IndexedDeque<>();
        List<Integer> expected = new ArrayList<>();

        for (int step = 0; step < 1_000; step++) {
            // when
            int action = random.nextInt(5);
            if (action < 2 && !expected.isEmpty()) {
                assertThat(deque.removeFirst()).isEqualTo(expected.remove(/* index */ 0));
            } else if (action == 2) {
                deque.addFirst(step);
                expected.add(0, step);
            } else {
                deque.add(step);
                expected.add(step);
            }

            // then
            assertThat(IntStream.range(0, deque.size()).mapToObj(deque::get).toList())
                    .as("step %d", step)
                    .isEqualTo(expected);
        }
    }
}
