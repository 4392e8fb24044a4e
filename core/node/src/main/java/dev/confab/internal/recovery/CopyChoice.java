package dev.confab.internal.recovery;

import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.backup.BackupCatalog;
import dev.confab.internal.backup.BackupLocation;
import dev.confab.internal.history.Backup;
import dev.confab.internal.local.ClusterBinding;
import dev.confab.internal.local.EpochCounter;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.node.CopySurvey;
import dev.confab.internal.node.CopySurvey.PeerCopy;
import dev.confab.internal.state.PermissionChanges;
import dev.confab.internal.state.Rules;
import dev.confab.internal.state.Timeline;
import dev.confab.internal.text.Escapes;
import dev.confab.runtime.UntrustedCopies;
import dev.confab.runtime.UntrustedCopyException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the newest of a node's own copy, the backups and a trusted follower's copy, and refuses if a living node has more. Writes nothing.
 * Used once, on the caller's thread.
 */
final class CopyChoice {

    /** How far a discarded copy can raise the next epoch above the known ones and the clock. Without a limit, a false claim would use up all epochs. */
    static final long EPOCH_LEAD_MAX = 1_000_000;

    private final NodeOptions options;
    private final long rival;
    private final List<PeerCopy> peers;
    private final List<PeerId> silent;
    private final Function<PeerCopy, Backup> download;
    private final List<String> notes = new ArrayList<>();

    private Backup kept;
    private String source = "the newest copy of the nodes that may vote";
    private List<String> permissionChanges = List.of();

    /**
     * Begins with the copy of a node that has caught up with the peers that it believes.
     *
     * @param rival the counter of the epoch that the node has refused, or 0; copies of it and of those between are given up
     * @param download blocks to fetch a follower's copy
     */
    CopyChoice(
            NodeOptions options,
            Backup own,
            long rival,
            CopySurvey.Result surveyed,
            Function<PeerCopy, Backup> download) {
        this.options = options;
        this.kept = own;
        this.rival = rival;
        this.peers = surveyed.copies();
        this.silent = surveyed.silent();
        this.download = download;
    }

    /** Blocks on the backups directory and the download. Throws an {@link IllegalStateException} if a newer copy may exist. */
    ChosenCopy choose(UntrustedCopies untrusted) {
        Optional<BackupCatalog> backups = backups();
        try {
            return choose(untrusted, backups);
        } finally {
            backups.ifPresent(BackupCatalog::close);
        }
    }

    private ChosenCopy choose(UntrustedCopies untrusted, Optional<BackupCatalog> backups) {
        backups.ifPresentOrElse(this::takeBackupIfNewer, () -> notes.add("no backups directory was checked"));
        requireCaughtUp();
        noteSilent();
        if (rival > 0) {
            notes.add("what only the nodes in epoch " + rival + " have is lost");
        }
        untrusted.trusted().ifPresent(this::takeFollowerIfNewer);
        discardOrRefuse(untrusted);
        Rules.requireKnown(kept.state(), source);
        long known = Math.max(
                Math.max(rival, head().epoch().counter()),
                backups.map(BackupCatalog::highestEpoch).orElse(0L));
        long plausible = Math.max(known, EpochCounter.clockAt(Instant.now())) + EPOCH_LEAD_MAX;
        long highest = peers.stream()
                .map(peer -> peer.head().epoch().counter())
                .filter(epoch -> epoch <= plausible)
                .reduce(known, Math::max);
        return new ChosenCopy(
                kept, highest, "the source is " + source + "; " + String.join("; ", notes), permissionChanges);
    }

    /** A follower's directory is not used: it could name one in which it has put a forged backup. */
    private Optional<BackupCatalog> backups() {
        if (options.backups() != null) {
            return Optional.of(catalog(options.backups()));
        }
        List<String> named = peers.stream()
                .filter(peer -> peer.isBelieved() && !peer.backups().isEmpty())
                .map(PeerCopy::backups)
                .distinct()
                .toList();
        Optional<BackupCatalog> mounted = named.stream()
                .map(BackupLocation::parse)
                .filter(this::isInUse)
                .findFirst()
                .map(this::catalog);
        if (mounted.isEmpty() && !named.isEmpty()) {
            throw new IllegalStateException("the living nodes keep backups in " + Escapes.line(named.get(0))
                    + ", which may be newer than their copies, but none can be read there from here. Mount that directory, or get credentials for that bucket, and name it"
                    + " with --backups or the option backups; if the backups are lost, name an empty directory");
        }
        return mounted;
    }

    private boolean isInUse(BackupLocation location) {
        try (BackupCatalog backups = catalog(location)) {
            return backups.isInUse();
        }
    }

    private BackupCatalog catalog(BackupLocation directory) {
        return new BackupCatalog(directory, options.cluster(), new SecureRandom(), options.dataDirectory());
    }

    private void takeBackupIfNewer(BackupCatalog backups) {
        backups.requireCurrent();
        Optional<BackupCatalog.Found> newest = backups.newest(clusterId());
        notes.add(newest.map(found -> "the newest backup in " + backups + " is at "
                        + found.backup().state().head())
                .orElse(backups + " has no backup of this cluster"));
        backups.lastWritten()
                .filter(file -> !newest.map(BackupCatalog.Found::file).equals(Optional.of(file)))
                .ifPresent(file -> notes.add(
                        "the last backup, " + file + ", is of another cluster or an older epoch and is not used"));
        newest.filter(found -> head().isBehind(found.backup().state().head()))
                .filter(found -> !isGivenUp(found.backup().state().head()))
                .ifPresent(found -> replace(found.backup(), "backup " + found.file()));
    }

    private void noteSilent() {
        if (!silent.isEmpty()) {
            notes.add("the members " + silent.stream().map(String::valueOf).collect(Collectors.joining(", "))
                    + " did not say how new their copies are; what only they have is lost");
        }
    }

    private void requireCaughtUp() {
        for (PeerCopy peer : ahead()) {
            if (peer.isBelieved()) {
                throw new IllegalStateException(
                        "node " + peer.node() + " has come to " + peer.head() + ", this node only to " + head()
                                + "; give the survey more time, or recover there. If it reports two clusters, stop the one that you give up");
            }
        }
    }

    private void takeFollowerIfNewer(String certificate) {
        PeerCopy follower = peers.stream()
                .filter(peer -> peer.certificate().equals(certificate))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no node that answers has the certificate " + certificate
                        + (peers.isEmpty()
                                ? "; no node answered"
                                : "; trust the certificate of one of these: " + CopySurvey.describe(peers))));
        if (!head().isBehind(follower.head())) {
            return;
        }
        Backup theirs = download.apply(follower);
        if (ClusterBinding.isForeign(clusterId(), theirs.state())) {
            throw new IllegalStateException("node " + follower.node() + " belongs to another cluster than " + source
                    + "; stop that node, or name the backups of its cluster");
        }
        permissionChanges = PermissionChanges.between(kept.state(), theirs.state());
        notes.add("compared with " + (head().revision() == 0 ? "an empty cluster" : source + " at " + head())
                + ", grants, mode and seals "
                + (permissionChanges.isEmpty() ? "are the same" : "differ: " + String.join(", ", permissionChanges)));
        replace(theirs, "the copy of the followers with certificate " + certificate);
    }

    private void replace(Backup newer, String newerSource) {
        if (!new Timeline(newer.state()).locate(head()).isReachedOrReplaced()) {
            throw new IllegalStateException("there are two timelines: " + newerSource + " is at "
                    + newer.state().head() + ", but lacks revisions of " + source + " at " + head()
                    + ". To keep the latter, name its own backups directory or an empty one, and trust no follower");
        }
        kept = newer;
        source = newerSource;
    }

    private void discardOrRefuse(UntrustedCopies untrusted) {
        List<PeerCopy> ahead = ahead();
        boolean hasCopy = head().revision() > 0;
        if (hasCopy && ahead.isEmpty()) {
            return;
        }
        if (hasCopy && untrusted.isDiscarding()) {
            notes.add("the newer copies of " + CopySurvey.describe(ahead) + " are discarded");
            return;
        }
        throw new UntrustedCopyException(
                (hasCopy ? source + " is at " + head() : "no voter or backup has a copy")
                        + ", but nodes without a voter's certificate have more: " + CopySurvey.describe(ahead)
                        + ". They could forge grants, so nothing was changed. Either trust one certificate (--trust NAME, or"
                        + " UntrustedCopies.trust), which first shows how permissions differ, or "
                        + (hasCopy ? "" : "name a directory with backups (--backups) and ")
                        + "lose their revisions (--discard-untrusted, or UntrustedCopies.discard)",
                ahead.stream().collect(Collectors.toMap(peer -> peer.node().name(), PeerCopy::certificate)));
    }

    /** The copies with revisions that the kept one lacks. */
    private List<PeerCopy> ahead() {
        return peers.stream()
                .filter(peer -> !isGivenUp(peer.head()))
                .filter(peer -> !new Timeline(kept.state()).locate(peer.head()).isReachedOrReplaced())
                .toList();
    }

    private boolean isGivenUp(Head other) {
        return other.epoch().counter() > head().epoch().counter()
                && other.epoch().counter() <= rival;
    }

    private Head head() {
        return kept.state().head();
    }

    private @Nullable UUID clusterId() {
        return kept.state().settings().isFounded() ? kept.state().settings().clusterId() : null;
    }
}
