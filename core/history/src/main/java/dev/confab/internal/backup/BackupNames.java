package dev.confab.internal.backup;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file names of one cluster name, such as {@code shop.g000002.heartbeat} and {@code
 * shop.g000002.r000000000417.20260301T120000Z.backup}. Immutable.
 */
final class BackupNames {

    private static final Pattern PORTABLE = Pattern.compile("[a-z0-9][a-z0-9._-]{0,63}");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final String stem;
    private final Pattern heartbeats;
    private final Pattern backups;
    private final Pattern temporaries;

    BackupNames(String cluster) {
        this.stem = PORTABLE.matcher(cluster).matches() ? cluster : portable(cluster);
        String start = Pattern.quote(stem);
        this.heartbeats = Pattern.compile(start + "\\.g(\\d{6,18})\\.heartbeat");
        this.backups = Pattern.compile(start + "\\.g(\\d{1,18})\\.r(\\d{1,18})\\.(\\d{8}T\\d{6}Z)\\.backup");
        this.temporaries = Pattern.compile(start + "\\.g(\\d{1,18})\\.r(\\d{1,18})\\.[0-9a-f]{16}-[a-z]+\\.tmp");
    }

    /** A cluster's name may have any character, and some file systems ignore case. */
    private static String portable(String cluster) {
        String plain = cluster.replaceAll("[^A-Za-z0-9]", "_");
        UUID hash = UUID.nameUUIDFromBytes(cluster.getBytes(StandardCharsets.UTF_8));
        return plain.substring(0, Math.min(plain.length(), 32)) + "+" + hash;
    }

    /** A shell pattern for all heartbeats and backups. */
    String all() {
        return stem + ".g[0-9]*";
    }

    /** What all names begin with. */
    String start() {
        return stem + ".";
    }

    /** Tells a bucket's prefix from a mistyped one. */
    String marker() {
        return stem + ".marker";
    }

    /** Says that this is the source or the target of a {@link BackupMove}. */
    String move() {
        return stem + ".g000000.move";
    }

    String heartbeat(long generation) {
        return String.format(Locale.ROOT, "%s.g%06d.heartbeat", stem, generation);
    }

    String backup(long generation, long revision, Instant written) {
        return String.format(
                Locale.ROOT, "%s.g%06d.r%012d.%s.backup", stem, generation, revision, TIME.format(written));
    }

    /** Each writer has its own: two may write at once, and a leftover may belong to another user. */
    String temporary(long generation, long revision, String writer) {
        return String.format(Locale.ROOT, "%s.g%06d.r%012d.%s.tmp", stem, generation, revision, writer);
    }

    Optional<Long> generationOfHeartbeat(String file) {
        Matcher name = heartbeats.matcher(file);
        return name.matches() ? Optional.of(Long.parseLong(name.group(1))) : Optional.empty();
    }

    Optional<StoredBackup> asBackup(String file, BackupLocation location) {
        Matcher name = backups.matcher(file);
        if (!name.matches()) {
            return Optional.empty();
        }
        return Optional.of(new StoredBackup(
                file,
                location.file(file),
                Long.parseLong(name.group(1)),
                Long.parseLong(name.group(2)),
                time(name.group(3))));
    }

    /** A mistyped date must not hide a backup. */
    private static Instant time(String text) {
        try {
            return TIME.parse(text, Instant::from);
        } catch (DateTimeParseException e) {
            return Instant.EPOCH;
        }
    }

    /** The generation of a heartbeat's temporary file; 0 for any other file. */
    long generationOfDraft(String file) {
        Matcher name = temporaries.matcher(file);
        return name.matches() && file.endsWith("-heartbeat.tmp") ? Long.parseLong(name.group(1)) : 0;
    }

    /** Whether that is a temporary file for an earlier state than the backup's. Any other may be another node's last backup. */
    boolean isTemporaryBefore(String file, StoredBackup backup) {
        Matcher name = temporaries.matcher(file);
        if (!name.matches()) {
            return false;
        }
        long generation = Long.parseLong(name.group(1));
        return generation == backup.generation()
                ? Long.parseLong(name.group(2)) < backup.revision()
                : generation < backup.generation();
    }
}
