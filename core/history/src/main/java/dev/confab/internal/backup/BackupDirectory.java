package dev.confab.internal.backup;

import dev.confab.internal.history.Backup;
import dev.confab.internal.history.BackupFile;
import dev.confab.internal.text.ShellLine;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The files of one cluster name in the shared directory or bucket. Thread-safe. Each call may block for minutes, as on NFS.
 *
 * <p>The files are grouped in generations. A generation belongs to the {@link Lineage} that created its heartbeat, and only the highest
 * one is written to. So a late write of an older cluster never displaces a backup of a newer one. Modification times are not used.
 */
public final class BackupDirectory implements AutoCloseable {

    private static final int TEXT_BYTES_MAX = 4_096;

    private final BackupLocation location;
    private final String cluster;
    private final BackupStore store;
    private final BackupNames names;
    private final Random random;
    private final String heartbeatWriter;
    private final String backupWriter;
    private final Path spool;

    /** By name, since finding out may download the whole backup. */
    private final Map<String, Boolean> hasHistory = new ConcurrentHashMap<>();

    /** Does not block. Throws {@link IllegalStateException} for a bucket without the AWS SDK. */
    public BackupDirectory(BackupLocation location, String cluster, Random random) {
        this(location, cluster, random, BackupFile.TEMPORARY);
    }

    /** As the other, with a local directory for temporary copies of backups. */
    public BackupDirectory(BackupLocation location, String cluster, Random random, Path spool) {
        this(location, open(location, random, spool), cluster, random, spool);
    }

    BackupDirectory(BackupLocation location, BackupStore store, String cluster, Random random, Path spool) {
        String process = HexFormat.of().toHexDigits(random.nextLong());
        this.location = location;
        this.cluster = cluster;
        this.store = store;
        this.spool = spool;
        this.names = new BackupNames(cluster);
        this.random = random;
        this.heartbeatWriter = process + "-heartbeat";
        this.backupWriter = process + "-backup";
    }

    static BackupStore open(BackupLocation location, Random random, Path spool) {
        AwsSdk.requireFor(location);
        return location instanceof BackupLocation.Directory directory
                ? new DirectoryStore(directory.path())
                : new BucketStore((BackupLocation.Bucket) location, random, spool);
    }

    long repeatedWrites() {
        return store.repeatedWrites();
    }

    Listing list() throws IOException {
        Listing listing = listWithoutMarker();
        if (location instanceof BackupLocation.Bucket && !listing.files().contains(names.marker())) {
            throw new IOException("it has no " + names.marker()
                    + "; if this cluster has had backups there, correct the prefix or the cluster's name. Otherwise run "
                    + command("init", location.withOptions()) + ", or confab backups move if they are elsewhere");
        }
        return listing;
    }

    /** Also for a bucket that is not initialized. */
    Listing listWithoutMarker() throws IOException {
        List<String> all = store.list(names.start());
        hasHistory.keySet().retainAll(all);
        List<StoredBackup> backups = new ArrayList<>();
        List<Long> heartbeats = new ArrayList<>();
        for (String file : all) {
            names.asBackup(file, location).ifPresent(backups::add);
            names.generationOfHeartbeat(file).ifPresent(heartbeats::add);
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
        return readText(names.heartbeat(generation))
                .filter(text -> !text.isEmpty())
                .isPresent();
    }

    /** The text of the heartbeat of the highest generation that was begun. */
    Optional<String> latestHeartbeat(Listing listing) throws IOException {
        long generation = listing.generation();
        return listing.heartbeats().contains(generation) ? readText(names.heartbeat(generation)) : Optional.empty();
    }

    /** The highest generation whose heartbeat is being written; 0 if there is none. */
    long drafted(Listing listing) {
        return listing.files().stream().map(names::generationOfDraft).reduce(0L, Math::max);
    }

    /** Its full name, for messages. */
    String heartbeat(long generation) {
        return location.file(names.heartbeat(generation));
    }

    /** Empty if it is missing or damaged. */
    Optional<Heartbeat> readHeartbeat(long generation) throws IOException {
        return readText(names.heartbeat(generation)).flatMap(text -> Heartbeat.decode(text, heartbeat(generation)));
    }

    private Optional<String> readText(String name) throws IOException {
        try (InputStream in = store.read(name)) {
            return Optional.of(new String(in.readNBytes(TEXT_BYTES_MAX), StandardCharsets.UTF_8));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    private void writeText(String name, long generation, long revision, String text) throws IOException {
        store.write(
                name,
                names.temporary(generation, revision, heartbeatWriter),
                out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Creates the empty heartbeat of that generation; false if it exists. */
    boolean createHeartbeat(long generation) throws IOException {
        return store.create(names.heartbeat(generation));
    }

    void deleteHeartbeat(long generation) throws IOException {
        store.delete(names.heartbeat(generation));
    }

    void writeHeartbeat(long generation, Heartbeat heartbeat) throws IOException {
        writeText(names.heartbeat(generation), generation, heartbeat.revision(), heartbeat.encode(random.nextLong()));
    }

    /** As {@link BackupFile#read}. */
    Backup read(String name) {
        return BackupFile.read(location.file(name), () -> store.read(name), spool);
    }

    BackupFile.Summary summarize(String name) {
        return BackupFile.summarize(location.file(name), () -> store.read(name));
    }

    boolean hasHistory(StoredBackup backup) {
        Boolean known = hasHistory.get(backup.name());
        if (known == null) {
            known = BackupFile.hasCommits(backup.file(), () -> store.read(backup.name()));
            hasHistory.put(backup.name(), known);
        }
        return known;
    }

    /** The newest backup with history, of that generation or an earlier one. */
    Optional<StoredBackup> lastFull(Listing listing, long generation) {
        return listing.newestFirst().stream()
                .filter(backup -> backup.generation() <= generation && hasHistory(backup))
                .findFirst();
    }

    /** The {@link #lastFull} one that can be read, after the newer ones that cannot. */
    private List<StoredBackup> possiblyLastFull(Listing listing, long generation) {
        List<StoredBackup> found = new ArrayList<>();
        for (StoredBackup backup : listing.newestFirst()) {
            try {
                if (backup.generation() <= generation && hasHistory(backup)) {
                    found.add(backup);
                    break;
                }
            } catch (UncheckedIOException unreadable) {
                found.add(backup);
            }
        }
        return found;
    }

    StoredBackup write(long generation, Backup backup, Instant now, Upload upload) throws IOException {
        long revision = backup.state().revision();
        String name = names.backup(generation, revision, now);
        String writer = HexFormat.of().toHexDigits(random.nextLong()) + "-backup"; // an earlier write may still run
        String draft = names.temporary(generation, revision, writer);
        store.write(name, draft, out -> BackupFile.write(backup, upload.cancellable(out)), upload);
        hasHistory.put(name, !backup.records().isEmpty());
        return new StoredBackup(name, location.file(name), generation, revision, now);
    }

    /** Deletes old backups, old heartbeats and leftovers, and tightens the other backups; nothing if a later generation has begun. */
    void prune(long generation) throws IOException {
        Listing listing = list();
        StoredBackup newest = listing.newest().orElse(null);
        if (newest == null || listing.generation() != generation) {
            return;
        }
        List<StoredBackup> backups = new ArrayList<>(listing.backups());
        if (backups.size() > BackupRetention.BACKUPS_MAX) {
            // This generation may have begun without the history.
            List<StoredBackup> spared = possiblyLastFull(listing, generation - 1);
            for (StoredBackup surplus :
                    BackupRetention.surplus(listing.newestFirst(), spared.isEmpty() ? null : spared.get(0))) {
                if (!spared.contains(surplus)) {
                    store.delete(surplus.name());
                    backups.remove(surplus);
                }
            }
        }
        backups.forEach(backup -> store.tighten(backup.name()));
        for (long older : listing.heartbeats()) {
            if (older < generation) {
                deleteHeartbeat(older);
            }
        }
        for (String file : listing.files()) {
            if (names.isTemporaryBefore(file, newest) && !file.contains(heartbeatWriter)) {
                store.delete(file);
            }
        }
    }

    /** Creates and replaces a file as a claim does, so that each node finds out what only the leader would. */
    synchronized void requireWritable() throws IOException {
        String probe = names.temporary(0, 0, backupWriter);
        try {
            // A second create may succeed too, if a leader has taken the probe for a leftover.
            for (int created = 1; store.create(probe); created++) {
                if (created == 3) {
                    throw new IllegalStateException(store.explainRepeatedCreate());
                }
            }
            writeText(probe, 0, 0, "probe");
        } catch (NoSuchFileException pruned) {
            store.list(probe); // fails if the directory itself is missing
        } finally {
            store.delete(probe);
        }
    }

    /** Hides the backups that an earlier release wrote from other users, as far as this user may. */
    void tighten() throws IOException {
        if (location instanceof BackupLocation.Directory) {
            listWithoutMarker().backups().forEach(backup -> store.tighten(backup.name()));
        }
    }

    /** See {@link BackupStore#exposure}. */
    Optional<String> exposure() {
        return store.exposure();
    }

    /** Checks the store, and marks a bucket's prefix as this cluster's. */
    public void initialize() throws IOException {
        requireWritable();
        if (location instanceof BackupLocation.Bucket) {
            store.create(names.marker());
        }
    }

    /** The move in which this directory takes part. A retired one keeps its marker. */
    Optional<MoveMarker> moveMarker(Listing listing) throws IOException {
        return listing.files().contains(names.move())
                ? readText(names.move()).map(MoveMarker::decode)
                : Optional.empty();
    }

    void beginMove(MoveMarker marker) throws IOException {
        writeText(names.move(), 0, 0, marker.encode());
    }

    void endMove() throws IOException {
        store.delete(names.move());
    }

    void retire(BackupLocation successor) throws IOException {
        long generation = list().claimed() + 1;
        writeText(names.heartbeat(generation), generation, 0, Heartbeat.retired(successor));
    }

    /** Decoding the last heartbeat of a retired directory throws an {@link IllegalStateException}. */
    void requireNotRetired(Listing listing) throws IOException {
        readHeartbeat(listing.generation());
    }

    /** Throws an {@link IllegalStateException} if these backups are retired, or newer ones may be at the other end of a move. */
    void requireCurrent(Listing listing) throws IOException {
        MoveMarker move = moveMarker(listing).orElse(null);
        if (move != null) {
            requireNotRetired(listing);
            throw new IllegalStateException(
                    "the backups are being moved, and no cluster can begin with them meanwhile; once no node uses the old location, run "
                            + move.finishCommand(this)
                            + ", or go back by exchanging the two. If the other location is lost, delete "
                            + location.file(names.move()) + " to begin "
                            + listing.newest()
                                    .map(backup -> "with revision " + backup.revision())
                                    .orElse("empty, without grants"));
        }
    }

    /** A subcommand of {@code confab backups} for this cluster. */
    String command(String name, String... locations) {
        return ShellLine.of("confab backups " + name, ShellLine.of("--cluster", cluster), List.of(locations));
    }

    /** Says what is wrong and what to do. */
    String explain(IOException failure) {
        return store.explain(failure);
    }

    /** A shell pattern for the files of this cluster name. */
    String filePattern() {
        return location.file(names.all());
    }

    BackupLocation location() {
        return location;
    }

    @Override
    public void close() {
        store.close();
    }

    @Override
    public String toString() {
        return location.toString();
    }
}
