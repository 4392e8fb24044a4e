package dev.confab.internal.backup;

import dev.confab.internal.history.Backup;
import dev.confab.internal.history.BackupFile;
import dev.confab.internal.replica.DurableFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * The files of one cluster name in the shared directory. Thread-safe. Each call may block for minutes, as on NFS.
 *
 * <p>The files are grouped in generations. A generation belongs to the {@link Lineage} that created its heartbeat, and only the highest
 * one is written to. So a late write of an older cluster never displaces a backup of a newer one. Modification times are not used. The
 * directory is never created: a missing mount must not look like a directory without backups.
 */
public final class BackupDirectory {

    /** How many backups are kept. */
    static final int BACKUPS_MAX = 10;

    private static final int HEARTBEAT_BYTES_MAX = 4_096;

    private final Path path;
    private final BackupNames names;
    private final Random random;
    private final String heartbeatWriter;
    private final String backupWriter;

    public BackupDirectory(Path path, String cluster, Random random) {
        String process = HexFormat.of().toHexDigits(random.nextLong());
        this.path = path.toAbsolutePath();
        this.names = new BackupNames(cluster);
        this.random = random;
        this.heartbeatWriter = process + "-heartbeat";
        this.backupWriter = process + "-backup";
    }

    /** Opening the directory also makes an NFS client check its cache of the entries. */
    Listing list() throws IOException {
        List<StoredBackup> backups = new ArrayList<>();
        List<Long> heartbeats = new ArrayList<>();
        List<Path> all = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(path)) {
            for (Path file : files) {
                names.asBackup(file).ifPresent(backups::add);
                names.generationOfHeartbeat(file).ifPresent(heartbeats::add);
                all.add(file);
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        backups.sort(StoredBackup.OLDEST_FIRST);
        heartbeats.sort(Comparator.reverseOrder());
        long backedUp = backups.isEmpty() ? 0 : backups.get(backups.size() - 1).generation();
        long claimed = heartbeats.stream().reduce(backedUp, Math::max);
        while (!heartbeats.isEmpty() && heartbeats.get(0) > backedUp && !isBegun(heartbeats.get(0))) {
            heartbeats.remove(0);
        }
        return new Listing(backups, heartbeats, claimed, all);
    }

    /** Opens the file, because an NFS client caches its size. */
    private boolean isBegun(long generation) throws IOException {
        try {
            return !readHeartbeat(generation).isEmpty();
        } catch (NoSuchFileException withdrawn) {
            return false;
        }
    }

    /** The text of the heartbeat of the highest generation that was begun. */
    Optional<String> latestHeartbeat(Listing listing) throws IOException {
        long generation = listing.generation();
        return listing.heartbeats().contains(generation) ? Optional.of(readHeartbeat(generation)) : Optional.empty();
    }

    Path heartbeat(long generation) {
        return path.resolve(names.heartbeat(generation));
    }

    String readHeartbeat(long generation) throws IOException {
        try (InputStream in = Files.newInputStream(heartbeat(generation))) {
            return new String(in.readNBytes(HEARTBEAT_BYTES_MAX), StandardCharsets.UTF_8);
        }
    }

    /** Creates the empty heartbeat of that generation; false if it exists. */
    boolean createHeartbeat(long generation) throws IOException {
        try {
            Files.createFile(heartbeat(generation));
            return true;
        } catch (FileAlreadyExistsException e) {
            return false;
        }
    }

    void deleteHeartbeat(long generation) throws IOException {
        Files.deleteIfExists(heartbeat(generation));
    }

    void writeHeartbeat(long generation, Heartbeat heartbeat) throws IOException {
        byte[] text = heartbeat.encode(random.nextLong()).getBytes(StandardCharsets.UTF_8);
        Path draft = path.resolve(names.temporary(generation, heartbeat.revision(), heartbeatWriter));
        DurableFile.replaceThrough(draft, heartbeat(generation), out -> out.write(text));
    }

    StoredBackup write(long generation, Backup backup, Instant now) throws IOException {
        long revision = backup.state().revision();
        Path file = path.resolve(names.backup(generation, revision, now));
        Path draft = path.resolve(names.temporary(generation, revision, backupWriter));
        DurableFile.replaceThrough(draft, file, out -> BackupFile.write(backup, out));
        return new StoredBackup(file, generation, revision, now);
    }

    /** Deletes old backups, old heartbeats and leftovers; nothing if a later generation has begun. */
    void prune(long generation) throws IOException {
        Listing listing = list();
        StoredBackup newest = listing.newest().orElse(null);
        if (newest == null || listing.generation() != generation) {
            return;
        }
        List<StoredBackup> backups = new ArrayList<>(listing.backups());
        while (backups.size() > BACKUPS_MAX) {
            Files.deleteIfExists(backups.remove(leastNeeded(backups)).file());
        }
        for (long older : listing.heartbeats()) {
            if (older < generation) {
                deleteHeartbeat(older);
            }
        }
        for (Path file : listing.files()) {
            if (names.isTemporaryBefore(file, newest) && !file.toString().contains(heartbeatWriter)) {
                Files.deleteIfExists(file);
            }
        }
    }

    /** One from the middle of a burst, so that a script that changes grants does not push out all from before it; else the oldest. */
    private static int leastNeeded(List<StoredBackup> backups) {
        for (int i = 1; i < backups.size() - 1; i++) {
            StoredBackup before = backups.get(i - 1);
            StoredBackup after = backups.get(i + 1);
            if (before.generation() == after.generation()
                    && Duration.between(before.written(), after.written()).abs().compareTo(Backups.INTERVAL) < 0) {
                return i;
            }
        }
        return 0;
    }

    /** Replaces a file as a heartbeat does, so that each node finds out what only the leader would. */
    synchronized void requireWritable() throws IOException {
        Path probe = Files.write(path.resolve(names.temporary(0, 0, heartbeatWriter)), new byte[1]);
        Path replaced = path.resolve(names.temporary(0, 0, backupWriter));
        try {
            requireRename(probe, Files.write(replaced, new byte[1]));
        } finally {
            Files.deleteIfExists(probe);
            Files.deleteIfExists(replaced);
        }
    }

    private static void requireRename(Path from, Path to) throws IOException {
        try {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        } catch (NoSuchFileException pruned) {
            return; // a leader took it for a leftover
        } catch (FileSystemException e) {
            throw new AtomicMoveNotSupportedException(from.toString(), to.toString(), e.getReason());
        }
    }

    /** Says what is wrong and what to do. */
    String explain(IOException failure) {
        if (failure instanceof NoSuchFileException missing && path.toString().equals(missing.getFile())) {
            return "directory " + path + " does not exist; mount or create it";
        }
        if (failure instanceof AtomicMoveNotSupportedException rename) {
            return "directory " + path + " cannot replace a file by an atomic rename (" + rename.getReason()
                    + "); mount a file system such as NFS, not an object store";
        }
        return "directory " + path + " cannot be used (" + failure + "); "
                + (failure instanceof AccessDeniedException
                        ? "all nodes must be allowed to write there and to read each other's files, so run them as one user or group"
                        : "check its mount and its free space");
    }

    /** A shell pattern for the files of this cluster name. */
    String filePattern() {
        return path + path.getFileSystem().getSeparator() + names.all();
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
