package dev.confab.internal.journal;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Chooses where a directory has two logs, because a release that could not read the names of the first began another, see
 * {@link LocalizedFileNames}. If both have records of the same terms, a leader sent the second what the first had: the one that goes
 * further is right. Otherwise a group that had lost all its logs began anew in a higher term, and nothing of that was acknowledged
 * to a client: the one with the lower term is right. The other log is set aside.
 */
final class DuplicateLogs {

    private final Disk disk;
    private final List<String> names;

    private DuplicateLogs(Disk disk) throws IOException {
        this.disk = disk;
        this.names = disk.list();
    }

    /** One of the two: its files by the index of their first record. */
    private record Log(TreeMap<Long, String> files, LogScan scan) {

        boolean hasTermAt(long index) {
            return index >= files.firstKey() && index <= scan.lastIndex();
        }
    }

    /** Leaves one log; returns what the operator should know, empty if there was one only. If it was cut off, call it again. */
    static List<String> settle(Disk disk) throws IOException {
        return new DuplicateLogs(disk).settle();
    }

    private List<String> settle() throws IOException {
        TreeMap<Long, String> second = files(LocalizedFileNames.SUFFIX);
        TreeMap<Long, String> present = files("");
        if (second.isEmpty()) {
            return List.of();
        }
        if (!present.isEmpty() && Collections.disjoint(present.keySet(), second.keySet())) {
            giveNames(second); // of one log: what remained when this was cut off
            return List.of();
        }
        TreeMap<Long, String> first = files(Segments.DAMAGED);
        first.putAll(present);
        Log one = scan(first);
        Log other = scan(second);
        Log right = isRight(other, one) ? other : one;
        Log wrong = right == other ? one : other;
        if (!right.files().equals(present)) {
            new Manifest(
                            right.files().firstKey(),
                            List.copyOf(right.files().keySet()),
                            acknowledgedPosition(right, wrong))
                    .write(disk);
        }
        if (right == one) { // first, or nobody would look for it any more
            giveNames(right.files());
            setAside(wrong.files());
        } else {
            setAside(wrong.files());
            giveNames(right.files());
        }
        return List.of(
                "there were two logs, one with file names in the digits of another language; the one up to record "
                        + right.scan().lastIndex() + " was kept, the other was set aside as *" + Segments.DAMAGED);
    }

    /**
     * The manifest speaks for both, but for a log that was there before another was begun anew: that this one was damaged before
     * shows only in what was set aside then.
     */
    private AcknowledgedPosition acknowledgedPosition(Log right, Log wrong) throws IOException {
        if (!isOtherTerm(right, wrong)) {
            Manifest manifest = disk.exists(Manifest.FILE_NAME) ? Manifest.read(disk) : null;
            return Journal.acknowledgedPositionOf(manifest, right.scan());
        }
        boolean wasDamaged =
                names.stream().anyMatch(name -> name.endsWith(Segments.DAMAGED) && !LocalizedFileNames.isAscii(name));
        AcknowledgedPosition acknowledgedPosition = right.scan().acknowledgedPosition();
        return new AcknowledgedPosition(acknowledgedPosition.atLeast(), acknowledgedPosition.isKnown() && !wasDamaged);
    }

    private void setAside(TreeMap<Long, String> files) throws IOException {
        for (String name : files.values()) {
            if (!name.endsWith(Segments.DAMAGED)) {
                disk.rename(name, name + Segments.DAMAGED);
            }
        }
        disk.forceNames();
    }

    private void giveNames(TreeMap<Long, String> files) throws IOException {
        for (Map.Entry<Long, String> file : files.entrySet()) {
            disk.rename(file.getValue(), SegmentFileName.of(file.getKey()));
        }
        disk.forceNames();
    }

    private TreeMap<Long, String> files(String suffix) {
        TreeMap<Long, String> files = new TreeMap<>();
        for (String name : names) {
            String bare = name.endsWith(suffix) ? name.substring(0, name.length() - suffix.length()) : "";
            if (SegmentFileName.isOne(bare)) {
                files.put(SegmentFileName.firstIndex(bare), name);
            }
        }
        return files;
    }

    private Log scan(TreeMap<Long, String> files) throws IOException {
        return new Log(files, LogScan.of(disk, files::get, files.firstKey(), List.copyOf(files.keySet())));
    }

    private static boolean isRight(Log one, Log other) {
        long common = common(one, other);
        if (isOtherTerm(one, other)) {
            return one.scan().termAt(common) < other.scan().termAt(common);
        }
        return one.hasTermAt(common) && other.hasTermAt(common)
                ? one.scan().last().compareTo(other.scan().last()) >= 0
                : one.scan().lastIndex() > other.scan().lastIndex();
    }

    /** Whether the record that both have is not the same. */
    private static boolean isOtherTerm(Log one, Log other) {
        long common = common(one, other);
        return one.hasTermAt(common)
                && other.hasTermAt(common)
                && one.scan().termAt(common) != other.scan().termAt(common);
    }

    private static long common(Log one, Log other) {
        return Math.max(one.files().firstKey(), other.files().firstKey());
    }
}
