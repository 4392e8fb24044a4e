package dev.confab.internal.backup;

import static dev.confab.internal.backup.BackupRetention.BACKUPS_MAX;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.fixtures.SeededTest;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class BackupRetentionTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration DAY = Duration.ofDays(1);

    /** Both newest first. */
    private final List<StoredBackup> all = new ArrayList<>();

    private final List<StoredBackup> kept = new ArrayList<>();

    /** A backup that was spared ages only from the one that has taken its place. */
    private final Map<StoredBackup, StoredBackup> successorOfSpared = new HashMap<>();

    private Instant now = Instant.parse("2026-03-01T00:00:00Z");
    private long generation = 1;
    private long revision;
    private @Nullable StoredBackup spared;

    /** The manual has this example. */
    @Test
    void shouldSpreadTenBackupsOverMinutesHoursAndDays() {
        writeEachMinuteUntil(Instant.parse("2026-03-09T12:35:00Z"));

        assertThat(kept)
                .map(backup -> backup.written().toString().substring(8, 16))
                .containsExactly(
                        "09T12:35",
                        "09T12:34",
                        "09T12:29",
                        "09T12:19",
                        "09T11:59",
                        "09T10:59",
                        "08T23:59",
                        "07T23:59",
                        "06T23:59",
                        "05T23:59");
    }

    @Test
    void shouldKeepTheStateBeforeAMistakeThatEndsAQuietYear() {
        writeEachMinuteUntil(now.plus(HOUR));
        StoredBackup good = kept.get(0);
        now = now.plus(Duration.ofDays(365));

        writeEachMinuteUntil(now.plus(Duration.ofDays(3)));

        assertThat(kept).contains(good);
    }

    @Test
    void shouldKeepTheFirstBackupOfAYoungCluster() {
        StoredBackup first = write(now);

        writeEachMinuteUntil(now.plus(HOUR));

        assertThat(kept).contains(first);
    }

    @ParameterizedTest
    @ValueSource(ints = {-3_650, 3_650})
    void shouldLoseOnlyOneDayToALeaderWithAWrongDateAndDeleteItsBackupsInTheEnd(int daysAhead) {
        writeEachMinuteUntil(Instant.parse("2026-03-06T01:00:00Z"));
        List<StoredBackup> days = List.copyOf(kept.subList(6, 9));

        for (int i = 0; i < 600; i++) {
            now = now.plus(MINUTE);
            write(i % 60 < 30 ? now.plus(Duration.ofDays(daysAhead)) : now);
        }
        assertThat(kept).containsAll(days);

        writeEachMinuteUntil(now.plus(Duration.ofDays(5)));
        assertThat(kept)
                .allMatch(
                        backup -> Duration.between(backup.written(), now).abs().toDays() < 5);
    }

    @Test
    void shouldDeleteTheValuesAloneBeforeTheFullBackupOfTheirState() {
        writeEachMinuteUntil(Instant.parse("2026-03-09T12:35:00Z"));
        List<StoredBackup> before = List.copyOf(kept);

        add(new StoredBackup("values", "values", generation, revision, now.minus(Duration.ofMinutes(1))));

        assertThat(kept).isEqualTo(before);
    }

    /** Bursts, steady writes and quiet weeks, with restores that go back to earlier revisions. */
    @SeededTest(20)
    void shouldKeepTheStateOfMinutesHoursAndDaysAgoAndNothingMuchOlder(long seed) {
        Random random = new Random(seed);
        for (int phase = 0; phase < 30; phase++) {
            int pauseMaxSeconds = List.of(2, 120, 1_200, 20_000, 1_000_000).get(random.nextInt(5));
            sometimesRestore(random);
            for (int left = random.nextInt(40); left > 0; left--) {
                now = now.plusSeconds(random.nextInt(pauseMaxSeconds));
                write(now);

                assertKeepsStateAt(startOf(MINUTE));
                assertKeepsStateAt(startOf(Duration.ofMinutes(10)).minus(Duration.ofMinutes(10)));
                assertKeepsStateAt(startOf(HOUR).minus(HOUR));
                for (int days = 0; days < (spared == null ? 4 : 3); days++) {
                    assertKeepsStateAt(startOf(DAY).minus(Duration.ofDays(days)));
                }
                assertThat(kept)
                        .allMatch(backup ->
                                backup.equals(spared) || !isOutdated(successorOfSpared.getOrDefault(backup, backup)));
            }
        }
    }

    @SeededTest(20)
    void shouldKeepTenWithTheNewestAndTheSparedWhateverTheClocksSay(long seed) {
        Random random = new Random(seed);
        for (int phase = 0; phase < 30; phase++) {
            sometimesRestore(random);
            for (int left = random.nextInt(20); left > 0; left--) {
                StoredBackup newest = write(Instant.ofEpochSecond(random.nextLong(1L << random.nextInt(1, 36))));

                assertThat(kept).hasSize(Math.min(all.size(), BACKUPS_MAX)).startsWith(newest);
                assertThat(spared == null || kept.contains(spared)).isTrue();
            }
        }
    }

    private void sometimesRestore(Random random) {
        if (!kept.isEmpty() && random.nextInt(10) == 0) {
            if (spared != null) {
                successorOfSpared.put(spared, kept.get(0));
            }
            spared = kept.get(0);
            generation++;
            revision = kept.get(random.nextInt(kept.size())).revision();
        }
    }

    private void assertKeepsStateAt(Instant moment) {
        all.stream()
                .filter(backup -> backup.written().isBefore(moment))
                .findFirst()
                .ifPresent(last -> assertThat(kept).as("at %s", now).contains(last));
    }

    /** Whether five later days have a backup, and ten more were written after that. */
    private boolean isOutdated(StoredBackup backup) {
        long laterDays = all.subList(0, all.indexOf(backup)).stream()
                .skip(BACKUPS_MAX)
                .map(each -> each.written().truncatedTo(ChronoUnit.DAYS))
                .filter(day -> day.isAfter(backup.written()))
                .distinct()
                .count();
        return laterDays >= 5;
    }

    private Instant startOf(Duration period) {
        return now.minusSeconds(now.getEpochSecond() % period.toSeconds());
    }

    private void writeEachMinuteUntil(Instant end) {
        while (now.isBefore(end)) {
            now = now.plus(MINUTE);
            write(now);
        }
    }

    private StoredBackup write(Instant time) {
        String name = "g" + generation + ".r" + ++revision;
        StoredBackup backup = new StoredBackup(name, name, generation, revision, time);
        add(backup);
        return backup;
    }

    private void add(StoredBackup backup) {
        all.add(0, backup);
        kept.add(backup);
        kept.sort(StoredBackup.OLDEST_FIRST.reversed());
        kept.removeAll(BackupRetention.surplus(kept, spared));
    }
}
