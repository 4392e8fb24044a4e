package dev.confab.internal.local;

import dev.confab.internal.gossip.membership.FoundingRecord;
import dev.confab.internal.gossip.membership.Seed;
import dev.confab.internal.gossip.transport.TlsAccess;
import dev.confab.internal.history.History;
import dev.confab.internal.journal.RealDisk;
import dev.confab.internal.raft.RaftLedger;
import dev.confab.internal.raft.VoterId;
import dev.confab.internal.raft.Voters;
import dev.confab.internal.replica.DelayedExecutor;
import dev.confab.internal.replica.DiskCopy;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.replica.ReplicaLimits;
import dev.confab.internal.state.State;
import dev.confab.model.ClosedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * What a node has of its own: who it is, to which cluster it belongs, and its copy of the configuration, in memory and, where
 * it has a data directory, on disk; and what it shows of that. Thread-safe, but for {@link #clusterBinding} and {@link #view}, which
 * have their own rules.
 */
public final class LocalState {

    private static final Duration FILE_CHECK_INTERVAL = Duration.ofSeconds(20);

    private final NodeOptions options;
    private final @Nullable DataDirectory directory;
    private final @Nullable DiskCopy diskCopy;
    private final Identity identity;
    private final ClusterBinding clusterBinding;
    private final Replica replica;
    private final RivalEpoch rivalEpoch;
    private final History history;
    private final StableView view;
    private final DelayedExecutor disk;
    private final DeletedFiles deletedFiles;

    /**
     * Reads what is on disk.
     *
     * @param directory null on a node that keeps nothing
     * @param unkept who the node is where it keeps nothing
     * @param onKnown told when the cluster becomes known
     * @throws IllegalStateException where the directory's parts belong to different clusters, or the bundle cannot be used
     */
    public LocalState(
            NodeOptions options,
            @Nullable DataDirectory directory,
            Identity unkept,
            NodeThreads threads,
            Runnable onKnown) {
        this(options, directory, unkept, threads, onKnown, State.EMPTY);
    }

    /** For a client, whose replica begins with that state and is kept nowhere. */
    public static LocalState over(State first, NodeOptions options, NodeThreads threads) {
        return new LocalState(
                options, null, Identity.fresh(options.cluster(), options.node(), 0), threads, () -> {}, first);
    }

    private LocalState(
            NodeOptions options,
            @Nullable DataDirectory directory,
            Identity unkept,
            NodeThreads threads,
            Runnable onKnown,
            State withoutDirectory) {
        this.options = options;
        this.directory = directory;
        this.deletedFiles = new DeletedFiles(options.node());
        this.disk = threads.retryingDisk();
        this.diskCopy = directory == null
                ? null
                : DiskCopy.in(options.node(), directory.path(), disk, DiskCopy.INTERVAL, System::nanoTime);
        State copy = diskCopy == null
                ? withoutDirectory
                : diskCopy.load(
                        state -> ClusterBinding.isForeign(directory.identity().clusterId(), state));
        State first = directory == null ? copy : History.follow(copy, history(directory), options.node());
        if (directory != null && options.isReplaceable() && first.revision() == 0) {
            directory.forgetClusterWithoutState();
        }
        this.identity = directory == null ? unkept : directory.identity();
        this.clusterBinding = new ClusterBinding(identity, directory, threads, first, onKnown);
        this.replica = new Replica(options.node(), first, ReplicaLimits.DEFAULT);
        this.rivalEpoch = new RivalEpoch(directory, replica, disk);
        this.history = directory == null
                ? History.inMemory(options.node(), options.history(), first, disk)
                : History.in(history(directory), options.node(), options.history(), first, disk);
        if (directory != null
                && TlsAccess.objectionToVoting(options.protection().tls()).isEmpty()) {
            history.checkBounds();
        }
        history.observe(replica); // before the copy: of each state that this writes, the history must have the commit
        if (diskCopy != null) {
            diskCopy.goOn(first, history.following(copy));
            replica.observe(diskCopy);
        }
        replica.observe(clusterBinding);
        replica.observe(rivalEpoch);
        this.view = new StableView(options, replica, threads);
        replica.superviseBy(threads.supervisor());
        if (directory != null) {
            disk.run(() -> checkFiles(directory), FILE_CHECK_INTERVAL);
        }
    }

    /** On the disk's thread. */
    void checkFiles(DataDirectory place) {
        boolean hasCopy = replica.state().revision() > 0
                && diskCopy != null
                && diskCopy.failure().isEmpty();
        deletedFiles.check(place, hasCopy, history.files());
        disk.runUnlessShutDown(() -> checkFiles(place), FILE_CHECK_INTERVAL);
    }

    /** Where the history of that directory's node lies. */
    public static Path history(DataDirectory directory) {
        return directory.path().resolve("history");
    }

    /** Who this node was when it started. */
    public Identity identity() {
        return identity;
    }

    public ClusterBinding clusterBinding() {
        return clusterBinding;
    }

    public Replica replica() {
        return replica;
    }

    public RivalEpoch rivalEpoch() {
        return rivalEpoch;
    }

    /** What the replica was. */
    public History history() {
        return history;
    }

    /** What the application reads of the replica, or the bundle in its place. */
    public StableView view() {
        return view;
    }

    /** Null on a node that keeps nothing. */
    @Nullable
    public DataDirectory directory() {
        return directory;
    }

    /** Where the other voters were last; empty where this node never voted, or keeps nothing. */
    public List<Seed> voterAddresses() {
        return directory == null ? List.of() : directory.voterAddressFile().seeds();
    }

    /** Who founded the cluster; absent before this node was in one, and where it keeps nothing. */
    public Optional<FoundingRecord> founding() {
        return directory == null ? Optional.empty() : directory.identity().record();
    }

    /** Who votes by this node's own files; the founders where it has none of a member. */
    public List<VoterId> votersOnDisk(FoundingRecord record) {
        try {
            return directory == null
                    ? List.of()
                    : RaftLedger.votersIn(new RealDisk(directory.ledger()))
                            .map(Voters::voting)
                            .filter(voting -> !voting.isEmpty())
                            .orElseGet(() -> VoterId.founders(record));
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /** The ledger has a snapshot of all that it agreed on. Thread-safe. */
    public void onLedgerSnapshot() {
        if (diskCopy != null) {
            diskCopy.renew(replica.state());
        }
    }

    /** Returns whether the replica's state is on disk now. Blocks on the disk. */
    public boolean flush() {
        return diskCopy != null && diskCopy.flush();
    }

    /** Which files were deleted, or why the last write of the copy failed; absent while the disk works. */
    public Optional<String> failure() {
        return diskCopy == null ? Optional.empty() : deletedFiles.problem().or(diskCopy::failure);
    }

    /** Reads go on; whoever waits for more hears that there will be none. */
    public void end() {
        replica.close(new ClosedException("node " + options.node() + " is closed"));
    }

    /**
     * Writes the last copy and leaves the directory. The lock goes when the last write is done, even where that takes
     * longer than the close may, so it is called on the disk's thread.
     *
     * @param ledgerClosed the ledger has files there
     */
    public void leaveDisk(CompletableFuture<Void> ledgerClosed) {
        try {
            if (diskCopy != null) {
                diskCopy.close(); // first: the history may drop what followed an older copy
            }
            history.close();
            ledgerClosed.join();
        } finally {
            if (directory != null) {
                directory.close();
            }
        }
    }
}
