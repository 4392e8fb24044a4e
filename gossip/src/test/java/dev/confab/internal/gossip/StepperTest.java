package dev.confab.internal.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class StepperTest {

    private static final long MILLI = 1_000_000L;
    private static final long MINUTE = 60_000 * MILLI;

    private long now = -30 * MILLI; // as System.nanoTime may be
    private final Part one = new Part();
    private final Part other = new Part();
    private final List<Error> errors = new ArrayList<>();
    private final Stepper stepper = new Stepper(List.of(one, other), () -> now, errors::add);

    /** Has something to do at one time, and counts how often it is stepped. */
    private final class Part implements Steppable {

        private long dueNanos = NEVER;
        private int steps;

        @Override
        public void onTick() {
            steps++;
            dueNanos = dueNanos == NEVER || now - dueNanos < 0 ? dueNanos : NEVER;
        }

        @Override
        public long nanosUntilDue() {
            return dueNanos == NEVER ? NEVER : dueNanos - now;
        }
    }

    @Test
    void shouldNotStepANodeThatHasNothingToDo() {
        stepper.turn(false);

        assertThat(stepper.turn(false)).isGreaterThan(MINUTE);
        assertThat(stepper.isAwake()).isFalse();
        now += MINUTE;
        stepper.turn(false);

        assertThat(one.steps).isOne();
    }

    @Test
    void shouldStepThePartsBehindOneThatFails() {
        Steppable failing = new Steppable() {
            @Override
            public void onTick() {
                throw new OutOfMemoryError();
            }

            @Override
            public long nanosUntilDue() {
                return NEVER;
            }
        };
        Stepper sick = new Stepper(List.of(failing, one), () -> now, errors::add);

        sick.turn(false);

        assertThat(one.steps).isOne();
        assertThat(errors).hasSize(1);
    }

    @Test
    void shouldStepWhenTheFirstPartIsDue() {
        one.dueNanos = now + 300 * MILLI;
        other.dueNanos = now + 200 * MILLI;
        stepper.turn(false);

        now += sleep();
        assertThat(now).isEqualTo(other.dueNanos);
        stepper.turn(false);
        assertThat(other.dueNanos).isEqualTo(Steppable.NEVER);

        assertThat(sleep()).isEqualTo(100 * MILLI);
    }

    @Test
    void shouldStepATickApartWhileAPartIsDueAllTheTime() {
        one.dueNanos = now + MINUTE;
        for (int i = 0; i < 10; i++) {
            other.dueNanos = now;
            stepper.turn(false);
            other.dueNanos = now;
            now += sleep();
        }

        assertThat(one.steps).isBetween(5, 10);
    }

    @Test
    void shouldStepAfterSomethingHasHappened() {
        stepper.turn(false);
        now += 1_000 * MILLI;

        assertThat(stepper.turn(true)).as("more may come at once").isLessThanOrEqualTo(0);
        assertThat(one.steps).isOne();
        assertThat(stepper.isAwake()).isTrue();

        stepper.turn(false);
        assertThat(one.steps).isEqualTo(2);
        stepper.turn(true);
        assertThat(stepper.turn(false)).isEqualTo(Stepper.TICK_NANOS);
        now += Stepper.TICK_NANOS;
        stepper.turn(false);
        assertThat(one.steps).isEqualTo(3);
    }

    @Test
    void shouldStepOncePerTickWhereSomethingHappensAllTheTime() {
        for (int i = 0; i < 1_000; i++) {
            now += MILLI;
            stepper.turn(true);
        }

        assertThat(one.steps).isBetween(25, 50);
    }

    @Test
    void shouldRescheduleOnePartWithoutSteppingAny() {
        one.dueNanos = now + 100 * MILLI;
        other.dueNanos = now + 700 * MILLI;
        stepper.turn(false);

        one.dueNanos = now + 1_000 * MILLI;
        stepper.reschedule(one);
        assertThat(sleep()).isEqualTo(700 * MILLI);

        one.dueNanos = now;
        stepper.reschedule(one);
        assertThat(sleep()).isEqualTo(Stepper.TICK_NANOS);
        assertThat(other.steps).isOne();
    }

    /** Other threads rely on it, and do not wake the loop. */
    @Test
    void shouldNotPostponeAStepThatItHasAnnounced() {
        stepper.turn(false);
        stepper.turn(true);

        stepper.reschedule(one);

        assertThat(sleep()).isEqualTo(Stepper.TICK_NANOS);
    }

    /** How long the node may sleep now. */
    private long sleep() {
        return stepper.turn(false);
    }
}
