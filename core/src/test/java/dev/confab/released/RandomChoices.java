package dev.confab.released;

import java.util.List;
import java.util.Random;

/** The one seeded random source of {@link ReleasedDecisions}, so that each run writes the same log. */
final class RandomChoices {

    private final Random random = new Random(1);

    int nextInt(int bound) {
        return random.nextInt(bound);
    }

    long nextLong(long bound) {
        return random.nextLong(bound);
    }

    boolean nextBoolean() {
        return random.nextBoolean();
    }

    <T> T oneOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
