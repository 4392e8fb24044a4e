package dev.confab.internal.recovery;

import dev.confab.gossip.wire.Address;
import dev.confab.internal.backup.BackupCatalog;
import dev.confab.internal.backup.BackupLocation;
import dev.confab.internal.backup.RestoredPermissions;
import dev.confab.internal.backup.RestoredSchedules;
import dev.confab.internal.gossip.transport.TlsAccess;
import dev.confab.internal.history.Backup;
import dev.confab.internal.history.HistoryExtent;
import dev.confab.internal.local.DataDirectory;
import dev.confab.internal.local.EpochCounter;
import dev.confab.internal.local.Identity;
import dev.confab.internal.local.LocalState;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.node.Packaging;
import dev.confab.internal.replica.DiskCopy;
import dev.confab.internal.state.Rules;
import dev.confab.internal.state.State;
import dev.confab.internal.state.access.Grants;
import dev.confab.internal.state.rollout.InterruptedRollouts;
import dev.confab.internal.text.Log;
import dev.confab.runtime.NewerBackups;
import dev.confab.runtime.Restored;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Puts a backup into the directory of a node that was in no cluster yet, and makes that node the only voter of a new epoch.
 *
 * <p>One durable write of the identity makes the step, as in {@link Recoverer}: before it the directory is that of a node which
 * was nowhere, and a restore that was cut off is done again.
 */
public final class Restorer {

    private static final Log log = Log.of(Restorer.class);
    private static final Address UNKNOWN = new Address("unknown", 0);

    private final NodeOptions options;
    private final NewerBackups newer;
    private final long above;

    /** @param above a counter that the new epoch must exceed; 0 if none is known */
    public Restorer(NodeOptions options, NewerBackups newer, long above) {
        if (above < 0 || above >= EpochCounter.MAX) {
            throw new IllegalArgumentException("the epoch to outrank must be 0 to " + (EpochCounter.MAX - 1) + ", was "
                    + above + "; give the counter that confab status shows");
        }
        this.options = options;
        this.newer = newer;
        this.above = above;
    }

    /**
     * Blocks on the disk.
     *
     * @throws IllegalStateException where the backup or the directory cannot be used; nothing has changed then
     * @throws UncheckedIOException where one cannot be read or the other written
     */
    public Restored restore(Path file) {
        BackupLocation parent = new BackupLocation.Directory(file.resolveSibling("."));
        return restore(new Source(file.toString(), parent, beside -> beside.readFile(file)));
    }

    /** As the other, also from an object, or from the newest backup under a bucket's prefix. */
    public Restored restore(String file) {
        if (!(BackupLocation.parse(file) instanceof BackupLocation.Bucket bucket)) {
            return restore(Path.of(file));
        }
        if (!bucket.prefix().endsWith(".backup/")) {
            return restore(new Source(file, bucket, BackupCatalog::readLastWritten));
        }
        String key = bucket.prefix().substring(0, bucket.prefix().length() - 1);
        int name = key.lastIndexOf('/') + 1;
        var parent = new BackupLocation.Bucket(bucket.name(), key.substring(0, name), bucket.query());
        return restore(new Source(file, parent, beside -> beside.readFile(key.substring(name))));
    }

    /** The backup to restore: its name for messages, where it is, and how to read it there. */
    private record Source(String file, BackupLocation parent, Function<BackupCatalog, Backup> read) {}

    /** The file may be one of the automatic backups, with newer ones beside it. */
    private Restored restore(Source source) {
        Packaging.requireCore();
        BackupLocation named = Objects.requireNonNullElse(options.backups(), source.parent());
        Path place = options.dataDirectory();
        try (BackupCatalog beside = new BackupCatalog(source.parent(), options.cluster(), new SecureRandom(), place);
                BackupCatalog backups = new BackupCatalog(named, options.cluster(), new SecureRandom(), place)) {
            Stream.of(beside, backups).filter(BackupCatalog::isInUse).forEach(BackupCatalog::requireCurrent);
            Supplier<Backup> checked = () -> {
                Backup backup = source.read().apply(beside);
                if (newer == NewerBackups.REFUSE && backups.isInUse()) {
                    requireNoNewer(source.file(), backup, backups);
                }
                return backup;
            };
            return restore(source.file(), checked, backups);
        }
    }

    /** The new epoch outranks all automatic backups, and in time prunes them. Closes the backup if it throws. */
    private static void requireNoNewer(String file, Backup backup, BackupCatalog backups) {
        backups.describeNewer(backup.state()).ifPresent(newer -> {
            backup.close();
            throw new IllegalStateException(
                    "nothing was restored: " + file + " has "
                            + BackupCatalog.describe(backup.state()) + ", but " + newer
                            + ". Restore that one, or to lose its later writes add --discard-newer, in Java NewerBackups.DISCARD");
        });
    }

    private Restored restore(String file, Supplier<Backup> source, BackupCatalog backups) {
        Path place = options.dataDirectory();
        if (place == null) {
            throw new IllegalStateException("a node without a dataDirectory cannot restore a backup; name one");
        }
        TlsAccess.objectionToVoting(options.protection().tls()).ifPresent(why -> {
            throw new IllegalStateException("to restore a backup, " + why);
        });
        Backup backup = source.get();
        if (!backup.state().settings().isFounded()) {
            throw new IllegalStateException(
                    "backup " + file + " is of a cluster that was never founded; take another one");
        }
        Rules.requireKnown(backup.state(), "backup " + file);
        Random random = new SecureRandom();
        long known = Math.max(backup.state().head().epoch().counter(), highestEpoch(backups));
        EpochCounter epoch = EpochCounter.above(Math.max(known, above), Instant.now());
        try (backup;
                DataDirectory directory = DataDirectory.open(
                        place, options.cluster(), options.node(), random.nextLong(), System.currentTimeMillis())) {
            requireUnused(directory);
            install(directory, options, backup);
            Restored restored = begin(directory, backup, epoch);
            epoch.awaitPassed();
            return restored;
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "dataDirectory " + place + " could not take the backup; free space there or make it writable, then"
                            + " restore again",
                    e);
        }
    }

    private long highestEpoch(BackupCatalog backups) {
        try {
            return options.backups() != null || backups.isInUse() ? backups.highestEpoch() : 0;
        } catch (IllegalStateException e) { // their loss may be the reason for the restore
            log.warn(
                    "[{}] cannot read the backups in {}, so the epoch's counter comes from this machine's clock alone",
                    options.node(),
                    backups);
            return 0;
        }
    }

    /** Replaces the history and the copy in that directory. */
    static void install(DataDirectory directory, NodeOptions options, Backup backup) throws IOException {
        backup.writeHistory(LocalState.history(directory), options.node(), options.history());
        DiskCopy.write(options.node(), directory.path(), backup.state());
    }

    private static void requireUnused(DataDirectory directory) {
        Identity identity = directory.identity();
        if (identity.record().isPresent() || identity.clusterId() != null) {
            throw new IllegalStateException("dataDirectory " + directory.path()
                    + " was in a cluster already; restore into an empty one, or start the node as it is");
        }
    }

    private Restored begin(DataDirectory directory, Backup backup, EpochCounter epoch) {
        State state = backup.state();
        List<String> bounds = HistoryExtent.of(backup).neededBeyond(options.history(), Instant.now());
        long nonce = new SecureRandom().nextLong();
        Address address = options.advertise() != null
                ? options.advertise()
                : options.listen() != null ? options.listen() : UNKNOWN;
        directory.become(directory.identity().aloneIn(state.settings().clusterId(), epoch.value(), address, nonce));
        InterruptedRollouts rollouts = InterruptedRollouts.in(state);
        RestoredSchedules schedules = RestoredSchedules.in(state, Instant.now());
        Restored restored = new Restored(
                epoch.value(),
                state.head(),
                backup.oldest(),
                rollouts.phases(),
                Grants.of(state).mode(),
                state.time(),
                bounds,
                RestoredPermissions.describe(state) + rollouts.describe() + schedules.describe() + epoch.describe(),
                schedules.all());
        log.info("[{}] restored a backup: {}", options.node(), restored.describe());
        return restored;
    }
}
