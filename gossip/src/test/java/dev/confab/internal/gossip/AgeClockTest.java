package dev.confab.internal.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.fixtures.FakeMachine;
import dev.confab.fixtures.SeededTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class AgeClockTest {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final FakeMachine machine = new FakeMachine();
    private final AgeClock clock = machine.clock;
    private final long begin = clock.nanos();

    private record Stamp(long trueNanos, long awakeNanos, long nanos) {}

    @Test
    void shouldCountASleepOnceAndLeaveItOutOfTheTimeAwake() {
        machine.run(SECOND);
        assertThat(since(begin)).isEqualTo(SECOND);

        machine.sleep(HOUR);

        assertThat(since(begin)).isBetween(HOUR.plus(SECOND), HOUR.plusSeconds(2));
        assertThat(clock.nanos()).isEqualTo(clock.nanos());
        assertThat(clock.awakeNanos()).isEqualTo(SECOND.toNanos());
    }

    @Test
    void shouldNotTakeASleepBackForAStepBackBeforeOrAfterIt() {
        machine.step(HOUR.negated());
        long beforeSleep = clock.nanos();
        machine.sleep(HOUR);
        assertThat(since(beforeSleep)).isGreaterThanOrEqualTo(HOUR);

        machine.step(HOUR.negated());

        assertThat(since(beforeSleep)).isGreaterThanOrEqualTo(HOUR);
    }

    @Test
    void shouldCountASleepFromWhichTheWallClockWakesInThePast() {
        machine.sleep(HOUR);
        machine.step(Duration.ofDays(-20_000));

        assertThat(since(begin)).isGreaterThan(HOUR);
    }

    @Test
    void shouldLimitAJump() {
        machine.step(Duration.ofDays(200 * 365));

        assertThat(since(begin).toDays())
                .isEqualTo(Duration.ofNanos(AgeClock.JUMP_NANOS_MAX).toDays());
    }

    @Test
    void shouldNotAddUpMonthsOfSlewingNorNotifyOfIt() {
        AtomicInteger jumps = new AtomicInteger();
        clock.onJump(jumps::incrementAndGet);
        Duration longest = Duration.ZERO;

        for (long minute = 0; minute < Duration.ofDays(90).toMinutes(); minute++) {
            long asked = clock.awakeNanos();
            machine.run(Duration.ofMinutes(1));
            machine.step(Duration.ofMillis(30)); // 500 ppm
            Duration age = Duration.ofNanos(clock.nanos() - clock.nanosAt(asked + 1));
            longest = age.compareTo(longest) > 0 ? age : longest;
        }

        assertThat(longest).isLessThan(Duration.ofMillis(60_200));
        assertThat(jumps).hasValue(0);
        machine.sleep(Duration.ofNanos(AgeClock.NOTIFIED_NANOS_MIN));
        assertThat(clock.nanos()).isEqualTo(clock.nanos());
        assertThat(jumps).hasValue(1);
    }

    @Test
    void shouldNotTakeADelayBetweenItsReadingsForASleep() {
        AtomicInteger delays = new AtomicInteger();
        AgeClock delayed = new AgeClock(machine::nanoTime, () -> {
            machine.run(delays.getAndDecrement() > 0 ? SECOND : Duration.ZERO);
            long wallMillis = machine.wallMillis();
            machine.run(delays.getAndDecrement() > 0 ? SECOND : Duration.ZERO);
            return wallMillis;
        });
        delays.set(6);

        assertThat(delayed.nanos()).isEqualTo(machine.nanoTime());
    }

    @Test
    void shouldPlaceAReadingTooEarlyOnceTheJumpsBeforeItAreForgotten() {
        sleepAndRun();
        long awake = clock.awakeNanos();
        long then = clock.nanos();
        for (int i = 1; i < AgeClock.JUMPS_MAX; i++) {
            sleepAndRun();
        }
        assertThat(clock.nanosAt(awake)).isEqualTo(then);

        sleepAndRun();

        assertThat(clock.nanosAt(awake)).isLessThan(then);
    }

    /** Sleeps, steps both ways and slewing, at times several between two readings; but no step back together with a sleep. */
    @SeededTest(50)
    void shouldNeverCountLessThanTheTrueTime(long seed) {
        Random random = new Random(seed);
        List<Stamp> stamps = new ArrayList<>();
        long trueNanos = 0;
        for (int reading = 0; reading < 200; reading++) {
            boolean goesBack = random.nextInt(3) == 0;
            for (int events = random.nextInt(4); events > 0; events--) {
                Duration time = Duration.ofNanos(random.nextLong(1L << random.nextInt(1, 44)));
                int kind = random.nextInt(3);
                if (kind == 0) {
                    machine.run(time);
                    trueNanos += time.toNanos();
                } else if (goesBack || kind == 1) {
                    machine.step(goesBack ? time.negated() : time);
                } else {
                    Duration sleep =
                            time.plusNanos(2 * AgeClock.TOLERANCE_NANOS).plusMillis(2);
                    machine.sleep(sleep);
                    trueNanos += sleep.toNanos();
                }
            }
            Stamp now = new Stamp(trueNanos, clock.awakeNanos(), clock.nanos());
            for (Stamp then : stamps) {
                long counted = now.nanos - Math.max(then.nanos, clock.nanosAt(then.awakeNanos));
                assertThat(counted).isGreaterThanOrEqualTo(now.trueNanos - then.trueNanos);
            }
            stamps.add(now);
        }
    }

    private void sleepAndRun() {
        machine.sleep(HOUR);
        var unused = clock.nanos();
        machine.run(SECOND);
    }

    private Duration since(long nanos) {
        return Duration.ofNanos(clock.nanos() - nanos);
    }
}
