package dev.confab.internal.backup;

import dev.confab.internal.history.Backup;
import dev.confab.internal.state.State;
import java.io.IOException;
import java.util.Optional;

/**
 * Prepares a place for a cluster's backups, and moves them there from another. During a rolling release either place may have the newest
 * backup, so both are marked and no cluster begins from them until {@link #finish}. Each step can be repeated after a crash. All block, and
 * throw an {@link IllegalStateException} that says what to do. Confined to one thread.
 */
public final class BackupMove {

    private static final int READS_MAX = 60;

    private final BackupContext from;
    private final BackupContext to;
    private final BackupDirectory source;
    private final BackupDirectory target;
    private final MoveMarker marker;

    public BackupMove(BackupContext from, BackupContext to) {
        this.from = from;
        this.to = to;
        this.source = from.directory();
        this.target = to.directory();
        this.marker = new MoveMarker(source.toString(), target.toString());
    }

    /** For a cluster that has no backups elsewhere. */
    public static void initialize(BackupContext place) {
        run(place, place.directory()::initialize);
        run(place, () -> place.directory().requireCurrent(place.directory().list()));
    }

    /** Marks both locations, copies the newest backup in case the source gets lost, and returns the command that finishes the move. */
    public String begin() {

        run(from, () -> {
            Listing listing = source.list();
            require(
                    listing.newest().isPresent(),
                    source + " has no backup of this cluster; check it and the cluster's name");
            source.requireNotRetired(listing);
            if (!isMarked(source)) {
                source.requireCurrent(listing);
            }
            source.requireWritable();
        });
        run(to, () -> {
            Listing listing = target.listWithoutMarker();
            boolean isEmpty =
                    listing.claimed() == 0 && target.moveMarker(listing).isEmpty();
            require(
                    isEmpty || (isMarked(target) && !isRetired(target, source)),
                    target
                            + " has files of this cluster name; choose another location or, if no cluster needs them, delete "
                            + target.filePattern());
            target.requireWritable();
            target.beginMove(marker); // before the bucket's marker, with which an empty cluster could begin
            target.initialize();
        });
        run(from, () -> {
            source.beginMove(marker);
            copyIfNewer(source.list(), false);
        });
        String origin = source.location().withOptions();
        return new MoveMarker(origin, target.location().withOptions()).finishCommand(source);
    }

    /**
     * Gives the target the newest backup, and retires the source. With the two exchanged, it takes a move back.
     *
     * @param pause waits for about a second
     */
    public void finish(Runnable pause) {
        run(from, () -> {
            requireMarked(source);
            if (!isRetired(source, target)) {
                run(to, () -> requireMarked(target));
                HeartbeatWatch.Reading last = awaitUnused(pause);
                copyIfNewer(last.listing(), last.continuable().isPresent());
                source.retire(target.location());
            }
        });
        run(to, () -> {
            if (isMarked(target)) {
                target.endMove();
            }
            target.requireCurrent(target.list()); // a later move may have begun since
        });
    }

    private static boolean isRetired(BackupDirectory place, BackupDirectory successor) throws IOException {
        return place.latestHeartbeat(place.listWithoutMarker())
                .equals(Optional.of(Heartbeat.retired(successor.location())));
    }

    private HeartbeatWatch.Reading awaitUnused(Runnable pause) throws IOException {
        HeartbeatWatch watch = new HeartbeatWatch(from);
        HeartbeatWatch.Reading reading = watch.read();
        Optional<String> first = reading.text();
        for (int i = 0; !reading.isStopped(); i++) {
            require(i < READS_MAX, source + " answers too slowly to tell whether a leader uses it; check its server");
            pause.run();
            reading = watch.read();
            require(
                    reading.text().equals(first),
                    "a leader still writes to " + source + "; first set the option backups to " + target
                            + " on all nodes");
        }
        return reading;
    }

    private void copyIfNewer(Listing ofSource, boolean isContinuable) {
        Optional<Backup> old = ofSource.newest().map(stored -> source.read(stored.name()));
        try {
            run(to, () -> {
                Listing listing = target.list();
                target.requireNotRetired(listing);
                Optional<State> present = listing.newest()
                        .map(stored -> target.summarize(stored.name()).state());
                require(
                        old.isPresent() || present.isPresent(),
                        "neither place has a backup; wait until the leader has written one");
                if (old.isPresent()
                        && present.filter(state -> isAhead(state, old.get().state()))
                                .isEmpty()) {
                    BackupWriter writer = new BackupWriter(to);
                    State state = old.get().state();
                    long generation = writer.write(state, old::get);
                    if (isContinuable) {
                        writer.writeHeartbeat(generation, state, Heartbeat.Phase.CONTINUABLE);
                    }
                }
            });
        } finally {
            old.ifPresent(Backup::close);
        }
    }

    /** An equal state is copied too, because the source's heartbeat may record an orderly close. */
    private static boolean isAhead(State newer, State older) {
        return Lineage.of(newer).isSameCluster(Lineage.of(older))
                && older.head().isBehind(newer.head());
    }

    private void requireMarked(BackupDirectory place) throws IOException {
        require(
                isMarked(place),
                place
                        + " is not marked for this move; use the same FROM and TO as when it began, or begin it without --finish");
    }

    private boolean isMarked(BackupDirectory place) throws IOException {
        return place.moveMarker(place.listWithoutMarker())
                .filter(marker::hasSameEnds)
                .isPresent();
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalStateException(otherwise);
        }
    }

    private static void run(BackupContext place, DirectoryJob.Work work) {
        DirectoryJob.attempt(place, work).ifPresent(why -> {
            throw new IllegalStateException(why);
        });
    }
}
