package dev.confab.internal.local;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.disk.NewerFormatException;
import dev.confab.internal.disk.PrivateFiles;
import dev.confab.internal.gossip.membership.Founder;
import dev.confab.internal.gossip.membership.FoundingRecord;
import dev.confab.internal.journal.RealDisk;
import dev.confab.internal.raft.storage.RaftFiles;
import dev.confab.internal.replica.DiskCopy;
import dev.confab.internal.text.Log;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node's place on disk: locked for it alone, private to its user, and marked with its identity. Where there is a copy that can be read, but the disk is
 * full or cannot be written, the node starts all the same: it reads and follows, and does not vote before {@link #save} succeeds.
 * Thread-safe.
 *
 * <pre>
 * node.lock          held while the node runs
 * identity           cluster, node, nonce, incarnation, founding, cluster id, epoch
 * replica.snapshot   the replica's copy; .previous the one before it, .damaged-1 and so on what could not be used
 * history/           the commits that led to the copy, and copies of labelled revisions
 * closed             on a pod, the last epoch that ended in order
 * rival              a higher epoch that this voter has refused
 * fellows            where the other voters were last
 * ledger/            the voter's log, term, vote and snapshots
 * ledger-2/          the same for the second epoch, and so on: what an earlier epoch agreed on is never touched again
 * </pre>
 */
public final class DataDirectory implements AutoCloseable {

    private static final Log log = Log.of(DataDirectory.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    /** What a node writes here. The application may keep files of its own beside them. */
    private static final Pattern OWN_FILES = Pattern.compile("node\\.lock|replica\\.snapshot.*|ledger(-\\d+)?(/.*)?"
            + "|(identity|fellows|joined|closed|rival|trials)(\\.tmp)?"
            + "|history(/kept)?(/[^/]+\\.(history|label|awaited)(\\.[^/]+)?)?");

    private final Path path;
    private final DirectoryLock lock;
    private final VoterAddressFile voterAddressFile;
    private final ClosedFile closedFile;
    private final AtomicReference<Identity> identity;
    private final Object saving = new Object();
    private final @Nullable Path missingLedger;
    private final @Nullable String newerLedger;
    private @Nullable Identity saved;
    private volatile @Nullable String failure;

    private DataDirectory(Path path, DirectoryLock lock, Identity identity) {
        this.path = path;
        this.lock = lock;
        this.identity = new AtomicReference<>(identity);
        this.voterAddressFile = VoterAddressFile.in(path);
        this.closedFile = new ClosedFile(path, identity);
        this.missingLedger = identity.hasLedger() && isEmpty(ledger()) ? ledger() : null;
        this.newerLedger = findNewerLedger();
    }

    /**
     * Opens the directory for that node and begins its next incarnation.
     *
     * @param nonce for an empty directory
     * @param clockMillis what the incarnation is raised to at least, so that it grows even over an emptied disk
     * @throws IllegalStateException if another process has it, if it belongs to another node or cluster, is damaged, or if a later
     *     release wrote what this node promised there
     * @throws UncheckedIOException if it cannot be written and has nothing to read
     */
    public static DataDirectory open(Path path, String cluster, PeerId node, long nonce, long clockMillis) {
        DirectoryLock lock = createAndLock(path);
        try {
            Identity before = IdentityFile.read(path);
            if (before == null) {
                requireNothingElse(path);
            }
            Identity known = before == null ? Identity.fresh(cluster, node, nonce) : before;
            requireOwn(path, known, cluster, node);
            DataDirectory directory = new DataDirectory(path, lock, known);
            directory.begin(Math.max(known.incarnation() + 1, clockMillis), before == null);
            if (before == null) {
                PrivateFiles.createDirectory(directory.ledger()); // shows that there was an identity
            } else {
                PrivateFiles.tighten(path, OWN_FILES).ifPresent(warning -> log.warn("[{}] {}", node, warning));
            }
            return directory;
        } catch (IOException e) {
            lock.close();
            throw NotWritable.of(path, e);
        } catch (NewerFormatException e) {
            lock.close();
            throw new IllegalStateException(
                    "dataDirectory " + path + " was written by a later release: " + e.getMessage(), e);
        } catch (RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    private void begin(long incarnation, boolean isNew) {
        identity.updateAndGet(known -> known.withIncarnation(incarnation));
        try {
            save();
        } catch (UncheckedIOException e) {
            if (isNew) {
                throw e;
            }
            if (!identity().hasLedger()) { // of a voter the ledger says so
                log.warn("[{}] can only read and follow: {}", identity().node(), e.getMessage());
            }
        }
    }

    public Path path() {
        return path;
    }

    public Path ledger() {
        return ledger(identity().epoch());
    }

    private Path ledger(long epoch) {
        return path.resolve(epoch <= 1 ? "ledger" : "ledger-" + epoch);
    }

    /**
     * Why the files of this voter must not be opened: a later release wrote some of them before this start. Absent if that is not so.
     */
    public Optional<String> newerLedger() {
        return Optional.ofNullable(newerLedger);
    }

    /** A disk that fails here fails again where the files are opened, which says so. */
    private @Nullable String findNewerLedger() {
        try {
            if (!isEmpty(ledger())) {
                RaftFiles.requireKnownFormats(new RealDisk(ledger()));
            }
        } catch (NewerFormatException e) {
            return e.getMessage();
        } catch (IOException | UncheckedIOException e) {
            log.debug("[{}] could not look at its ledger", identity().node(), e);
        }
        return null;
    }

    /** Whether this directory promised something as a voter and the files that say what were gone when it was opened. */
    public boolean hasLostItsLedger() {
        return identity().hasLedger() && ledger().equals(missingLedger);
    }

    /**
     * Makes sure that the files of a voter are there, if there were any. Blocks on the disk.
     *
     * @throws IllegalStateException if they are gone: new ones would not know what this voter promised
     */
    public void requireLedger() {
        if (identity().hasLedger() && isEmpty(ledger())) {
            throw new IllegalStateException("the files in " + ledger() + " are gone; put them back");
        }
    }

    private static boolean isEmpty(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.findAny().isEmpty();
        } catch (NoSuchFileException e) {
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(directory + " cannot be read (" + e + ")", e);
        }
    }

    /** Who the node is; on disk at the latest when {@link #save} has returned. */
    public Identity identity() {
        return identity.get();
    }

    public VoterAddressFile voterAddressFile() {
        return voterAddressFile;
    }

    public ClosedFile closedFile() {
        return closedFile;
    }

    /** Why a voter's log would not fit here, and what to do. Blocks on the disk. */
    public Optional<String> lackOfSpace() {
        try {
            NotWritable.requireSpace(path);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.ofNullable(NotWritable.of(path, e).getMessage());
        }
    }

    /** Makes this node the only voter of the epoch after a closed one. Call it on the disk's thread. */
    public void continueAlone(Founder self, long epoch) {
        identity.updateAndGet(
                known -> known.withFounding(new FoundingRecord(List.of(self))).withEpoch(epoch));
        save();
        deleteClosedLedger(epoch - 1);
    }

    /** The next epoch has all of it, and a pod that keeps its directory would leave one behind at each restart. Blocks on the disk. */
    public void deleteClosedLedger(long epoch) {
        Path ledger = ledger(epoch);
        try {
            if (Files.exists(ledger)) {
                clear(ledger);
                Files.delete(ledger);
            }
        } catch (IOException e) {
            log.warn(
                    "[{}] could not delete {}, which is no longer needed ({})",
                    identity().node(),
                    ledger,
                    e.toString());
        }
    }

    private static void clear(Path ledger) throws IOException {
        RealDisk files = new RealDisk(ledger);
        for (String name : files.list()) {
            files.delete(name);
        }
        files.forceNames();
    }

    /** Why the identity could not be written last, and what to do; absent while it is on disk. */
    public Optional<String> failure() {
        return Optional.ofNullable(failure);
    }

    /** Puts another identity on disk; when this returns it is durable. Whole or not at all. Blocks on the disk. */
    public void become(Identity next) {
        identity.set(next);
        save();
    }

    /**
     * Changes the identity without blocking. While the disk fails, it is tried again every second.
     *
     * @param then runs on the node loop when the change is durable
     */
    public void change(UnaryOperator<Identity> change, NodeThreads threads, Runnable then) {
        Runnable save = () -> saveThen(threads, then); // first: nothing may fail after the change
        identity.updateAndGet(change);
        later(threads, save, Duration.ZERO);
    }

    private void later(NodeThreads threads, Runnable save, Duration delay) {
        try {
            threads.retryingDisk().run(save, delay);
        } catch (RejectedExecutionException e) {
            log.debug(
                    "[{}] is closed before its identity was written", identity().node(), e);
        }
    }

    private void saveThen(NodeThreads threads, Runnable then) {
        try {
            save();
            threads.loop().execute(then);
        } catch (UncheckedIOException e) {
            later(threads, () -> saveThen(threads, then), RETRY_DELAY);
        }
    }

    /**
     * Forgets the cluster if this node has neither a state nor a ledger of it. That cluster may be gone, and a node
     * that names one keeps all others from founding. A founder keeps its record, as an unfinished attempt.
     */
    public void forgetClusterWithoutState() {
        identity.updateAndGet(known -> {
            Identity unbound = known.unbound(known.nonce());
            return known.hasLedger()
                    ? known
                    : known.ownFounding().map(unbound::withFounding).orElse(unbound);
        });
    }

    /**
     * Forgets an unfinished founding and takes a new nonce, after the disk's thread has closed the ledger.
     *
     * @param then runs on the node loop when that is durable
     */
    public void abandonFounding(long nonce, NodeThreads threads, Runnable then) {
        threads.retryingDisk().run(() -> change(known -> known.unbound(nonce), threads, then), Duration.ZERO);
    }

    /**
     * Stores the record of a node that has none, and first deletes the ledger that an abandoned founding may have left. Deleting it earlier
     * would not do: a crash between the new nonce and the deletion leaves it there.
     *
     * @param then runs on the node loop when that is durable
     */
    public void storeFounding(FoundingRecord record, NodeThreads threads, Runnable then) {
        threads.retryingDisk().run(() -> clearThenStore(record, threads, then), Duration.ZERO);
    }

    private void clearThenStore(FoundingRecord record, NodeThreads threads, Runnable then) {
        if (identity().record().isPresent()) {
            return; // it has continued a cluster meanwhile
        }
        try {
            clear(ledger());
            change(known -> known.withFounding(record), threads, then);
        } catch (IOException e) {
            failure = NotWritable.of(path, e).getMessage();
            threads.retryingDisk().runUnlessShutDown(() -> clearThenStore(record, threads, then), RETRY_DELAY);
        }
    }

    /** Notes that the voter of that epoch has files, unless it is another epoch by now. Blocks on the disk. */
    public void saveThatThereIsALedger(long epoch) {
        identity.updateAndGet(known -> known.epoch() == epoch && !known.hasLedger() ? known.withLedger() : known);
        save();
    }

    /**
     * Writes the identity if it is not on disk yet. Blocks on the disk.
     *
     * @throws UncheckedIOException if the directory cannot be written; the message says what to do
     */
    public void save() {
        synchronized (saving) {
            Identity latest = identity();
            if (latest.equals(saved)) {
                return;
            }
            try {
                lock.requireWritable();
                IdentityFile.write(path, latest);
            } catch (IOException e) {
                UncheckedIOException why = NotWritable.of(path, e);
                failure = why.getMessage();
                throw why;
            }
            saved = latest;
            if (failure != null) {
                failure = null;
                log.info("[{}] can write its dataDirectory again", latest.node());
            }
        }
    }

    @Override
    public void close() {
        lock.close();
    }

    private static DirectoryLock createAndLock(Path path) {
        try {
            PrivateFiles.createDirectory(path);
            DirectoryLock lock = DirectoryLock.take(path);
            if (lock == null) {
                throw new IllegalStateException("dataDirectory " + path
                        + " is in use by another node; give each node its own directory, or stop the other one");
            }
            return lock;
        } catch (IOException e) {
            throw NotWritable.of(path, e);
        }
    }

    /** A directory that has data but no identity has lost it, or was never ours. */
    private static void requireNothingElse(Path path) throws IOException {
        if (DiskCopy.isIn(path) || Files.exists(path.resolve("ledger"))) {
            throw new IllegalStateException(path + " has data but no identity file; restore the directory from a copy,"
                    + " or move it away to start this node as a new one");
        }
    }

    private static void requireOwn(Path path, Identity identity, String cluster, PeerId node) {
        if (!identity.cluster().equals(cluster) || !identity.node().equals(node)) {
            throw new IllegalStateException("dataDirectory " + path + " belongs to node " + identity.node()
                    + " of cluster " + identity.cluster() + ", this is node " + node + " of cluster " + cluster
                    + "; give each node its own directory");
        }
    }
}
