package dev.confab.internal.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

/** Attempts on one link, in virtual time. A close has 180 ticks. */
final class UploadRaceTest {

    private static final int TIME = 180;

    private final UploadRace race = new UploadRace();
    private final List<Upload> uploads = new ArrayList<>();
    private final Map<Upload, Integer> readyAt = new HashMap<>();
    private int preparation;
    private IntPredicate isLinkUp = tick -> true;
    private double firstSpeed = 1;

    @Test
    void shouldLeaveTheLinkToAnUploadThatNeedsAlmostAllTheTime() {
        assertThat(arrives(175)).isTrue();
        assertThat(uploads).hasSize(1);
    }

    @Test
    void shouldNotCountThePreparationAsSlowSending() {
        preparation = 30;

        assertThat(arrives(145)).isTrue();
    }

    @Test
    void shouldKeepAnAttemptWhosePreparationOutlastsThePatience() {
        preparation = 100;

        assertThat(arrives(75)).isTrue();
    }

    @Test
    void shouldKeepTheAttemptThatIsAheadAfterAPauseOfTheLink() {
        isLinkUp = tick -> tick < 60 || tick > 135;

        assertThat(arrives(100)).isTrue();
    }

    @Test
    void shouldSitOutAShortPauseOfTheLink() {
        isLinkUp = tick -> tick < 40 || tick > 90;

        assertThat(arrives(120)).isTrue();
    }

    @Test
    void shouldReplaceASilentConnection() {
        firstSpeed = 0;

        assertThat(arrives(115)).isTrue();
    }

    @Test
    void shouldReplaceAConnectionThatWouldComeTooLate() {
        firstSpeed = 0.3;

        assertThat(arrives(115)).isTrue();
        assertThat(uploads.get(0).isCancelled()).isTrue();
    }

    @Test
    void shouldLimitTheAttempts() {
        for (int tick = 0; tick < 100; tick++) {
            if (race.needsAttempt()) {
                uploads.add(race.begin(1));
            }
            race.onWaited(1, TIME);
        }

        assertThat(uploads).hasSize(UploadRace.ATTEMPTS_MAX);
    }

    /** Whether a file arrives in time that takes that many ticks if it has the link alone. */
    private boolean arrives(int ticks) {
        for (int tick = 0; tick < TIME; tick++) {
            if (race.needsAttempt()) {
                Upload upload = race.begin((TIME - tick) / 3);
                uploads.add(upload);
                readyAt.put(upload, tick + preparation);
            }
            List<Upload> sending = sendingAt(tick);
            sending.forEach(each -> each.onSent(each.sentShare() + speedOf(each) / ticks / sending.size()));
            if (uploads.stream().anyMatch(upload -> upload.sentShare() >= 1)) {
                return true;
            }
            race.onWaited(1, TIME - tick);
        }
        return false;
    }

    private List<Upload> sendingAt(int tick) {
        return uploads.stream()
                .filter(each -> isLinkUp.test(tick) && readyAt.get(each) <= tick)
                .filter(each -> speedOf(each) > 0 && !each.isCancelled())
                .toList();
    }

    private double speedOf(Upload upload) {
        return upload.equals(uploads.get(0)) ? firstSpeed : 1;
    }
}
