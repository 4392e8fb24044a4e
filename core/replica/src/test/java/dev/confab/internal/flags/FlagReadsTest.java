package dev.confab.internal.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.sun.management.ThreadMXBean;
import dev.confab.settings.Flag;
import dev.confab.settings.Flags;
import dev.confab.settings.Subject;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What holds over many reads. */
@Tag("slow")
final class FlagReadsTest {

    private static final int IDS = 1_000_000;
    private static final double[] SHARES = {0.5, 9.5, 40, 50};
    private static final String RULES = "0 for 0.5%, 1 for 9.5%, 2 for 40%; 3";

    @ParameterizedTest
    @ValueSource(strings = {"#", "user-#", "#@acme.example"})
    void shouldGiveRightAndIndependentSharesToConsecutiveIds(String pattern) {
        Flags flags = Flags.of(Map.of("flags.login1", RULES, "flags.login2", RULES));
        Flag<Integer> one = flags.flag("login1", Integer.class, -1);
        Flag<Integer> other = flags.flag("login2", Integer.class, -1);
        int[][] counts = new int[SHARES.length][SHARES.length];

        for (int id = 0; id < IDS; id++) {
            Subject subject = Subject.of(pattern.replace("#", Integer.toString(id)));
            counts[one.get(subject)][other.get(subject)]++;
        }

        for (int i = 0; i < SHARES.length; i++) {
            assertThat(100.0 * IntStream.of(counts[i]).sum() / IDS).isCloseTo(SHARES[i], within(0.2));
            for (int j = 0; j < SHARES.length; j++) {
                double expected = IDS * SHARES[i] / 100 * SHARES[j] / 100;
                assertThat((double) counts[i][j]).isCloseTo(expected, within(4 * Math.sqrt(expected)));
            }
        }
    }

    @Test
    void shouldNotAllocate() {
        String rules =
                "1 if tier = a*, *z, ${list}; 2 if age > 30.5; 3 if app > v2.1-rc.2; 4 for 0% by tier; 5 for 0%; 6";
        Flag<Integer> flag = Flags.of(Map.of("flags.f", rules, "list", "x, y")).flag("f", Integer.class, 0);
        Subject subject =
                Subject.of("ann").with("tier", "beta").with("age", "30.25").with("app", "2.1.0-rc.1");
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        int reads = 50_000;
        int sum = flag.get(subject);

        long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 1; i < reads; i++) {
            sum += flag.get(subject);
        }
        long bytes = threads.getCurrentThreadAllocatedBytes() - before;

        assertThat(sum).isEqualTo(6 * reads);
        assertThat(bytes).as("less than a byte for each read").isLessThan(reads);
    }
}
