package dev.confab.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Holds a node to the bound on its heap that the guide states. */
@Tag("system")
final class ChurnTest {

    @Test
    void shouldStayWithinTheBoundWhateverComesAndGoes() {
        assertThat(Churn.simulate(24, 1, 16)).isNotEmpty().allMatch(sample -> sample.heapBytes() < sample.boundBytes());
    }
}
