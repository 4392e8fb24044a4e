package dev.confab.faulttest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.faulttest.environment.Environment;
import dev.confab.faulttest.fault.Fault;
import dev.confab.faulttest.fault.Faults;
import dev.confab.faulttest.process.ProcessCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The wall clocks of three real voters jump in turn, while clients write. */
@Tag("system")
@EnabledOnOs(OS.LINUX)
final class ClockJumpTest {

    private static final int JUMPS = 8;

    @Test
    void shouldKeepTheLogsTimeAndEveryOtherPromise(@TempDir Path home) {
        List<Fault> faults = Faults.named("clock");
        try (Environment environment = Environment.of(home, 3, faults);
                ProcessCluster cluster = ProcessCluster.start(home, 3, environment)) {
            RoundResult result = FaultRound.run(cluster, 1, faults, JUMPS, Path.of("target", "faulttest"));

            assertThat(result.violations()).as("%s", result).isEmpty();
            assertThat(result.acknowledged()).as("%s", result).isGreaterThan(20);
        }
    }
}
