package dev.confab.internal.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.gossip.transport.LogCapture;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class DeathLogTest {

    private final AtomicLong nanos = new AtomicLong(-5);
    private final DeathLog deaths = new DeathLog(PeerId.of("witness"), nanos::get);

    @Test
    void shouldLogTheFirstDeathAtOnceAndTheOthersInOneLine() {
        try (LogCapture log = new LogCapture()) {
            IntStream.range(0, 500).forEach(number -> deaths.onFailed(member(number)));
            deaths.onReturned(member(7));
            pass(DeathLog.GATHER_NANOS - 1);
            assertThat(warnings(log)).singleElement().asString().contains("n0 at n0:1 does not answer any more");

            pass(1);
            pass(DeathLog.GATHER_NANOS);

            assertThat(warnings(log))
                    .hasSize(2)
                    .last()
                    .asString()
                    .endsWith("n1, n2, n3, n4, n5 and 494 more; these are back: n7");
        }
    }

    @Test
    void shouldLogEachOfDeathsThatAreFarApart() {
        try (LogCapture log = new LogCapture()) {
            deaths.onFailed(member(1));
            pass(DeathLog.GATHER_NANOS);
            deaths.onFailed(member(2));

            assertThat(warnings(log)).hasSize(2).last().asString().contains("n2 at n2:1 does not answer any more");
        }
    }

    private void pass(long duration) {
        nanos.addAndGet(duration);
        deaths.onTick();
    }

    private static List<String> warnings(LogCapture log) {
        return log.lines().stream()
                .filter(line -> line.contains("WARN") && line.contains("[witness]"))
                .toList();
    }

    private static Member member(int number) {
        return new Member(PeerId.of("n" + number), new Address("n" + number, 1), 1);
    }
}
