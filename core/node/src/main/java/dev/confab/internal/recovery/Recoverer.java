package dev.confab.internal.recovery;

import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.backup.RestoredSchedules;
import dev.confab.internal.gossip.membership.FoundingRecord;
import dev.confab.internal.gossip.transport.Hello;
import dev.confab.internal.gossip.transport.TlsAccess;
import dev.confab.internal.history.Backup;
import dev.confab.internal.local.ClusterBinding;
import dev.confab.internal.local.DataDirectory;
import dev.confab.internal.local.EpochCounter;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.node.CopySurvey;
import dev.confab.internal.node.CopySurvey.PeerCopy;
import dev.confab.internal.node.Node;
import dev.confab.internal.raft.VoterId;
import dev.confab.internal.replica.DiskCopy;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Rules;
import dev.confab.internal.state.State;
import dev.confab.internal.state.access.Grants;
import dev.confab.internal.state.rollout.InterruptedRollouts;
import dev.confab.internal.text.Log;
import dev.confab.runtime.NewestCopy;
import dev.confab.runtime.Recovered;
import dev.confab.runtime.RecoveryNotForcedException;
import dev.confab.runtime.UntrustedCopies;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Begins a new epoch on a stopped node's directory, for a cluster whose majority is lost for good: looks around as a
 * node that does not vote, takes the newest copy (see {@link CopyChoice}), and makes its node the only voter of the next
 * epoch.
 *
 * <p>What the voters' logs hold beyond the copies is not looked at: a write that a voter has in its log alone, though
 * it may have been acknowledged, is lost. One durable write of the identity makes the step: before it only the
 * copy may have advanced, after it the old log is out of use, and kept.
 *
 * <p>The node of a command begins with an empty directory instead, and relies on the {@link RecoverySurvey}.
 */
public final class Recoverer {

    private static final Log log = Log.of(Recoverer.class);
    private static final long LOOK_MILLIS = 50;
    private static final Duration SYNC_MAX = Duration.ofSeconds(2);

    private final NodeOptions options;
    private final Path place;
    private final Random random = new SecureRandom();
    private Address address = new Address("unknown", 0);

    /** What the node knew when it stopped; it had caught up from {@code own} to {@code reached}. */
    private record Surveyed(
            Head own, Head reached, long votedEpoch, Map<PeerId, Head> heard, List<PeerId> silent, CopyChoice choice) {}

    private Recoverer(NodeOptions options, Path place) {
        this.options = options;
        this.place = place;
    }

    /**
     * Blocks for as long as it looks around, and some seconds more.
     *
     * @param survey how long to wait for other nodes to answer
     * @throws IllegalStateException where it must not be done, or was not forced; no epoch has begun then
     */
    public static Recovered recover(NodeOptions options, Duration survey, boolean isForced, UntrustedCopies untrusted) {
        TlsAccess.objectionToVoting(options.protection().tls()).ifPresent(why -> {
            throw new IllegalStateException("to recover a cluster, " + why);
        });
        Path place = options.dataDirectory();
        if (place == null || (!startsEmpty(options) && !DiskCopy.isIn(place))) {
            throw new IllegalStateException("dataDirectory " + place
                    + " has no copy of the configuration to recover from; choose the node with the newest one");
        }
        Recoverer recoverer = new Recoverer(options, place);
        Surveyed surveyed = recoverer.look(survey);
        ChosenCopy copy = surveyed.choice().choose(untrusted);
        EpochCounter epoch = EpochCounter.above(Math.max(surveyed.votedEpoch(), copy.highestEpoch()), Instant.now());
        String account = Stream.concat(Stream.of(copy.describe()), copy.content().omissions().stream())
                .collect(Collectors.joining("; "));
        State kept = copy.content().state();
        InterruptedRollouts rollouts = InterruptedRollouts.in(kept);
        RestoredSchedules schedules = RestoredSchedules.in(kept, Instant.now());
        Recovered found = new Recovered(
                epoch.value(),
                copy.head(),
                surveyed.own(),
                surveyed.heard(),
                surveyed.silent(),
                rollouts.phases(),
                Grants.of(kept).mode(),
                kept.time(),
                copy.permissionChanges(),
                account + rollouts.describe() + schedules.describe() + epoch.describe(),
                schedules.all());
        if (!isForced) {
            throw new RecoveryNotForcedException(found);
        }
        recoverer.begin(found, copy.content(), !copy.head().equals(surveyed.reached()));
        log.warn("[{}] recovered: {}", options.node(), found.describe());
        epoch.awaitPassed();
        return found;
    }

    /** Returns the copy that a recovery would keep, also if there is nothing to recover. Blocks as {@link #recover}. */
    public static NewestCopy findNewestCopy(NodeOptions options, Duration survey, UntrustedCopies untrusted) {
        CopyChoice choice;
        try (Node node = Node.observe(options)) {
            new RecoverySurvey(node, () -> false).awaitCopy(survey);
            if (hasLeader(node, options)) {
                return new ChosenCopy(
                        FollowerDownload.withHistory(node),
                        node.head().epoch().counter(),
                        "a leader confirms it",
                        List.of());
            }
            CopySurvey.Result peers = copiesOfPeers(node);
            choice = choice(node, options, FollowerDownload.withHistory(node), peers);
        }
        return choice.choose(untrusted);
    }

    /** A member that is refused for its release is silent, yet it may have a majority and a newer copy. */
    private static CopySurvey.Result copiesOfPeers(Node node) {
        CopySurvey.Result peers = node.surveys().copies().join();
        node.nodeHealth().refusedMember().ifPresent(reason -> {
            throw new IllegalStateException("nothing was done, since the cluster may be alive: " + reason);
        });
        return peers;
    }

    /** Choose only after that node has stopped: a download needs its port. */
    private static CopyChoice choice(Node node, NodeOptions options, Backup own, CopySurvey.Result peers) {
        List<Hello> connected = node.nodeHealth().connectedPeers().all();
        return new CopyChoice(
                options,
                own,
                node.local().rivalEpoch().counter(),
                peers,
                follower -> connected.stream()
                        .filter(peer -> peer.node().equals(follower.node())
                                && peer.certificate().equals(follower.certificate()))
                        .findFirst()
                        .map(peer -> FollowerDownload.fetch(options, follower, peer.advertised()))
                        .orElseThrow(() -> new IllegalStateException(
                                "node " + follower.node() + " no longer answers; try again")));
    }

    /** The command line's temporary node has no copy of its own. */
    private static boolean startsEmpty(NodeOptions options) {
        return !options.nodeMetadata().isApplication();
    }

    private Surveyed look(Duration survey) {
        try (Node node = Node.observe(options)) {
            Head own = node.head();
            address = node.cluster().self().address();
            List<PeerId> silent = startsEmpty(options)
                    ? new RecoverySurvey(node, () -> hasLeader(node, options)).survey(survey)
                    : surveyOwnVoters(node, survey);
            CopySurvey.Result peers = copiesOfPeers(node);
            State reached = node.replica().state();
            return new Surveyed(
                    own,
                    reached.head(),
                    node.local().identity().epoch(),
                    peers.copies().stream()
                            .collect(Collectors.toMap(PeerCopy::node, PeerCopy::head, (newer, older) -> newer)),
                    silent,
                    choice(node, options, Backup.of(reached), peers));
        }
    }

    /** Returns the silent ones of the voters that the directory names. */
    private List<PeerId> surveyOwnVoters(Node node, Duration survey) {
        long untilNanos = System.nanoTime() + survey.toNanos();
        while (System.nanoTime() - untilNanos < 0) {
            pause();
        }
        Rules.requireKnown(node.replica().state(), "the copy in dataDirectory " + place);
        FoundingRecord record = node.local()
                .founding()
                .orElseThrow(() -> new IllegalStateException("dataDirectory " + place + " was in no cluster yet"));
        List<VoterId> voters = node.local().votersOnDisk(record);
        List<PeerId> silent = silent(node, voters);
        requireNoMajority(voters, silent);
        if (hasLeader(node, options)) {
            throw new IllegalStateException(
                    "a leader answers, so a majority of its voters is alive: start this node as it is, there is nothing to recover");
        }
        return silent;
    }

    private List<PeerId> silent(Node node, List<VoterId> voters) {
        return voters.stream()
                .filter(voter -> !voter.node().equals(options.node()))
                .filter(voter -> !node.cluster().peerProgress().hasHeard(voter))
                .map(VoterId::node)
                .toList();
    }

    /** This node counts, too: it would be started as it is. */
    private void requireNoMajority(List<VoterId> voters, List<PeerId> silent) {
        int alive = voters.size() - silent.size();
        if (voters.size() > 1 && alive > voters.size() / 2) {
            throw new IllegalStateException(alive + " of the " + voters.size() + " voters " + voters
                    + " are here, which is a majority: start this node as it is, there is nothing to recover");
        }
    }

    /** Voters that this directory does not know, of an epoch that was recovered before, answer through their leader. */
    private static boolean hasLeader(Node node, NodeOptions options) {
        Duration deadline = options.timeoutScale().apply(SYNC_MAX);
        try {
            node.write(options.node().name(), "", new Command.Sync(), deadline).join();
            return true;
        } catch (CompletionException e) {
            return false;
        }
    }

    private void begin(Recovered found, Backup copy, boolean isFromElsewhere) {
        try (copy;
                DataDirectory directory = DataDirectory.open(
                        place, options.cluster(), options.node(), random.nextLong(), System.currentTimeMillis())) {
            if (isFromElsewhere) {
                Restorer.install(directory, options, copy);
            }
            Head kept = DiskCopy.in(options.node(), place, (task, delay) -> {}, DiskCopy.INTERVAL, System::nanoTime)
                    .load(state -> ClusterBinding.isForeign(directory.identity().clusterId(), state))
                    .head();
            if (!kept.equals(found.kept())) {
                throw new IllegalStateException("the copy at " + found.kept() + " did not get to the disk, " + kept
                        + " is there; free space in " + place + " or make it writable, then recover again");
            }
            UUID cluster = copy.state().settings().clusterId();
            directory.become(directory.identity().aloneIn(cluster, found.epoch(), address, random.nextLong()));
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "dataDirectory " + place
                            + " could not take the copy; free space there or make it writable, then recover again",
                    e);
        }
    }

    static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while it looked around; nothing was changed", e);
        }
    }
}
