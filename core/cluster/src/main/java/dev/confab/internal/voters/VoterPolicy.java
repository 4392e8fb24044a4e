package dev.confab.internal.voters;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.raft.VoterChange;
import dev.confab.internal.raft.VoterId;
import dev.confab.internal.raft.Voters;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what a leader does next for its group to have as many living voters as it should: at most one step, from what
 * is so now. It remembers nothing, so another leader goes on where this one ended. Immutable.
 *
 * <p>A newcomer comes up without a vote first, which costs the group nothing; one that takes too long makes room for
 * another, where there is one. Then a voter that is dead goes before the newcomer gets its vote, for of four with a
 * dead one three must agree, and of three two; one that lives and wants to leave goes after it. What would leave no
 * majority the ledger refuses ({@code raft.VoterChanges}). Last, where one voter too many makes their number even, it goes.
 * While members close for good, {@link ClosingPolicy} decides instead; if closed voters would take the majority, {@link ShrinkPolicy}.
 *
 * @param target how many voters there should be
 * @param patience how long a voter may be away before its seat goes to another
 * @param mayTakeHolders whether a node gives up the candidates of a rollout if voters are missing and no other node can vote
 */
record VoterPolicy(int target, Duration patience, boolean mayTakeHolders) {

    /** A newcomer that is away for so long is let go, and another is asked. */
    static final Duration NEWCOMER_PATIENCE = Duration.ofSeconds(10);

    /**
     * A node as this leader sees it. Immutable.
     *
     * @param id the node with the disk that it has now
     * @param absence for how long it has been away; zero while it is there
     * @param isWilling false where it is not to be asked: it said lately that it cannot vote, or did not come up
     * @param isEphemeral whether it is to vote only where nobody else can
     */
    record Peer(VoterId id, Duration absence, boolean isWilling, boolean isEphemeral, Location location) {

        boolean isThere() {
            return absence.isZero();
        }

        Peer unwilling() {
            return new Peer(id, absence, false, isEphemeral, location);
        }
    }

    /**
     * What is so now. Immutable.
     *
     * @param self the leader
     * @param unchanged for how long the same have voted
     * @param caughtUp members without a vote that could take one at once
     * @param late members without a vote that take too long to catch up, see {@link CatchUpTimer}
     * @param peers all other nodes that could vote, and all other members of the group
     * @param leaving voters that want to go
     * @param wanted who is to vote because an operator said so
     * @param inRollouts nodes that get no vote: the value that they try may kill them
     * @param pinned the nodes that an operator has promoted or demoted
     * @param location the leader's
     * @param withBackups the nodes that are known to have backups; the leader may be one
     * @param seeds the nodes that {@linkplain ClosedVoters#isSeed count as seeds}; the leader may be one
     */
    record Situation(
            VoterId self,
            Voters voters,
            Duration unchanged,
            Set<VoterId> caughtUp,
            Set<VoterId> late,
            List<Peer> peers,
            Set<VoterId> leaving,
            Set<VoterId> wanted,
            Set<PeerId> inRollouts,
            PinnedVoters.Pins pinned,
            Location location,
            Set<VoterId> withBackups,
            Set<VoterId> seeds) {

        Optional<Peer> peer(VoterId id) {
            return peers.stream().filter(peer -> peer.id().equals(id)).findFirst();
        }

        /** Whether that other node is known, and not away. */
        boolean isThere(VoterId id) {
            return peer(id).filter(Peer::isThere).isPresent();
        }

        /** Whether it has been away for that long, or its disk is gone. */
        private boolean isAwayFor(Duration time, VoterId id) {
            return isSuperseded(id)
                    || peer(id).filter(peer -> peer.absence().compareTo(time) >= 0)
                            .isPresent();
        }

        boolean hasCandidates(VoterId id) {
            return inRollouts.contains(id.node());
        }

        private Situation withoutRollouts() {
            return with(peers, leaving, wanted, Set.of());
        }

        Situation withRequests(Set<VoterId> toLeave, Set<VoterId> toVote) {
            return with(peers, toLeave, toVote, inRollouts);
        }

        /** Without the other nodes, of which there may be thousands. */
        Situation ofMembersOnly() {
            List<Peer> members =
                    peers.stream().filter(peer -> voters.isMember(peer.id())).toList();
            return with(members, leaving, wanted, inRollouts);
        }

        private Situation with(List<Peer> nodes, Set<VoterId> go, Set<VoterId> come, Set<PeerId> holders) {
            return new Situation(
                    self,
                    voters,
                    unchanged,
                    caughtUp,
                    late,
                    nodes,
                    go,
                    come,
                    holders,
                    pinned,
                    location,
                    withBackups,
                    seeds);
        }

        /** Whether other nodes have backups, and that one is not known to. */
        boolean lacksBackups(VoterId id) {
            return !withBackups.isEmpty() && !withBackups.contains(id);
        }

        Location locationOf(VoterId id) {
            return id.equals(self) ? location : peer(id).map(Peer::location).orElse(Location.UNKNOWN);
        }

        /** Where the voters are, except for some. */
        List<Location> locationsWithout(Set<VoterId> some) {
            return voters.voting().stream()
                    .filter(id -> !some.contains(id))
                    .map(this::locationOf)
                    .toList();
        }

        Placement placement() {
            return Placement.of(locationsWithout(Set.of()));
        }

        /** Another disk lives under that voter's name, so its own is gone. */
        boolean isSuperseded(VoterId voter) {
            return !peer(voter).isPresent()
                    && peers.stream().anyMatch(peer -> peer.id().node().equals(voter.node()) && peer.isThere());
        }
    }

    /** The next step; absent where all is as it should be, or where nothing can be done. */
    Optional<VoterChange> next(Situation now) {
        if (!now.voters().isConfirmed()) {
            return Optional.empty();
        }
        List<VoterId> dead =
                otherVoters(now).filter(id -> now.isAwayFor(patience, id)).toList();
        List<VoterId> leaving = otherVoters(now)
                .filter(id -> now.leaving().contains(id) && !dead.contains(id))
                .toList();
        int staying = now.voters().voting().size() - dead.size() - leaving.size();
        boolean isWanted = !wanted(now).isEmpty();
        Optional<VoterId> newcomer = newcomer(now);
        if (staying >= target && !isWanted) {
            return Stream.concat(dead.stream(), leaving.stream())
                    .findFirst()
                    .or(() -> newcomer)
                    .or(() -> oneTooMany(now))
                    .<VoterChange>map(VoterChange.Remove::new)
                    .filter(change -> !change.id().equals(now.self()));
        }
        if (newcomer.isEmpty()) {
            return Stream.of(now, mayTakeHolders ? now.withoutRollouts() : now)
                    .filter(each -> mayGrow(each, dead, leaving, isWanted))
                    .flatMap(each -> best(each, dead, leaving).stream())
                    .findFirst()
                    .map(VoterChange.Add::new);
        }
        return seat(now, newcomer.get(), dead);
    }

    /** For a leader without backups: the node with backups that should lead, and get a vote first if it has none. */
    static Optional<VoterId> leaderWithBackups(Situation now) {
        if (!now.lacksBackups(now.self())
                || !now.wanted().isEmpty()
                || !now.leaving().isEmpty()) {
            return Optional.empty();
        }
        return now.peers().stream()
                .filter(peer -> peer.isThere() && !now.lacksBackups(peer.id()))
                .filter(peer -> peer.isWilling() || now.voters().isVoting(peer.id()))
                .map(Peer::id)
                .filter(id -> !now.hasCandidates(id)
                        && !now.late().contains(id)
                        && !now.pinned().isDemoted(id))
                .min(Comparator.comparing((VoterId id) -> !now.voters().isVoting(id))
                        .thenComparing(id -> !now.voters().isMember(id))
                        .thenComparing(
                                id -> now.peer(id).filter(Peer::isWilling).isEmpty())
                        .thenComparing(Comparator.naturalOrder()));
    }

    /** How many voters are not given up for dead. */
    long countLiving(Situation now) {
        return 1 + otherVoters(now).filter(id -> !now.isAwayFor(patience, id)).count();
    }

    /** The nodes that are there and do not vote. */
    static List<Peer> spare(Situation now) {
        return now.peers().stream()
                .filter(peer -> peer.isThere() && !now.voters().isVoting(peer.id()))
                .toList();
    }

    /** Whether voters are missing, and it would add some of those nodes if nothing kept them from voting. */
    boolean couldGrow(Situation now, List<Peer> nodes) {
        long living = countLiving(now);
        int voting = now.voters().voting().size();
        boolean isOneEnough = living < voting || voting % 2 == 0;
        return living < target
                && (isOneEnough
                        ? !nodes.isEmpty()
                        : nodes.stream().filter(peer -> !peer.isEphemeral()).count() >= 2);
    }

    /** Whether a newcomer is catching up, and is not late. */
    static boolean isNewcomerCatchingUp(Situation now) {
        return newcomer(now)
                .filter(id -> !now.caughtUp().contains(id) && !now.late().contains(id))
                .isPresent();
    }

    /**
     * Four voters endure no more than three, and a cut in the middle stops them. They are left where a voter that was replaced did
     * not go after all. Some time passes first: an operator who wants five promotes one after the other.
     */
    private Optional<VoterId> oneTooMany(Situation now) {
        int voting = now.voters().voting().size();
        boolean isOneTooMany =
                voting > target && voting % 2 == 0 && now.unchanged().compareTo(patience) >= 0;
        List<Peer> alive = otherVoters(now)
                .flatMap(id -> now.peer(id).stream())
                .filter(Peer::isThere)
                .toList();
        return isOneTooMany && alive.size() == voting - 1
                ? alive.stream()
                        .max(Comparator.comparing((Peer peer) -> !now.pinned().isPromoted(peer.id()))
                                .thenComparing(preference(now, peer -> now.locationsWithout(Set.of(peer.id())))))
                        .map(Peer::id)
                : Optional.empty();
    }

    private Optional<VoterChange> seat(Situation now, VoterId newcomer, List<VoterId> dead) {
        if (now.isAwayFor(NEWCOMER_PATIENCE, newcomer) || isOneTooSlow(now, newcomer) || now.hasCandidates(newcomer)) {
            return Optional.of(new VoterChange.Remove(newcomer));
        }
        if (!now.caughtUp().contains(newcomer)
                || now.peer(newcomer).filter(peer -> !peer.isThere()).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(dead.isEmpty() ? new VoterChange.Promote(newcomer) : new VoterChange.Remove(dead.get(0)));
    }

    /** Who waits for a vote already: the one that an operator wants first, then one that could take it at once. */
    private static Optional<VoterId> newcomer(Situation now) {
        return now.voters()
                .learners()
                .min(Comparator.comparing((VoterId id) -> !now.wanted().contains(id))
                        .thenComparing(id -> !now.caughtUp().contains(id))
                        .thenComparing(Comparator.naturalOrder()));
    }

    /** The voters other than the leader. */
    static Stream<VoterId> otherVoters(Situation now) {
        return now.voters().voting().stream().filter(id -> !id.equals(now.self()));
    }

    /** Where nobody else can come, a slow one is better than none. */
    private static boolean isOneTooSlow(Situation now, VoterId newcomer) {
        return now.late().contains(newcomer)
                && candidates(now, wanted(now)).findAny().isPresent();
    }

    /** Two voters endure no more than one, and four no more than three: a group grows by two, or not at all. */
    private boolean mayGrow(Situation now, List<VoterId> dead, List<VoterId> leaving, boolean isWanted) {
        int voting = now.voters().voting().size();
        boolean replaces = !dead.isEmpty() || !leaving.isEmpty();
        return replaces
                || isWanted
                || voting % 2 == 0
                || candidates(now, Set.of()).filter(peer -> !peer.isEphemeral()).count() >= 2;
    }

    private Optional<VoterId> best(Situation now, List<VoterId> dead, List<VoterId> leaving) {
        Set<VoterId> going = Stream.concat(dead.stream(), leaving.stream()).collect(Collectors.toSet());
        List<Location> others = now.locationsWithout(going);
        Comparator<Peer> order = preference(now, peer -> others);
        Optional<Peer> needed = neededSeed(now, going);
        return candidates(now, wanted(now))
                .min(order)
                .filter(peer -> now.seeds().contains(peer.id())
                        || needed.filter(seed -> order.compare(seed, peer) < 0).isEmpty())
                .map(Peer::id);
    }

    /**
     * The closing seed without which the seeds lose their majority, if the group can do without it for a restart. It keeps its vote from a
     * worse node, since the seed that was restarted before it may be unable to take that vote yet.
     */
    private static Optional<Peer> neededSeed(Situation now, Set<VoterId> going) {
        List<VoterId> voting = now.voters().voting();
        boolean isNeeded = going.size() == 1
                && voting.size() > 2
                && wanted(now).isEmpty()
                && otherVoters(now).allMatch(now::isThere)
                && voting.stream().filter(now.seeds()::contains).count() == voting.size() / 2 + 1;
        return going.stream()
                .filter(id -> isNeeded && now.seeds().contains(id))
                .findFirst()
                .flatMap(now::peer);
    }

    /** The best voter first: one that has backups, stays, is farthest from the others, and was promoted or is a seed. */
    static Comparator<Peer> preference(Situation now, Function<Peer, List<Location>> others) {
        return Comparator.comparing((Peer peer) -> now.lacksBackups(peer.id()))
                .thenComparing(Peer::isEphemeral)
                .thenComparing(peer -> now.pinned().isDemoted(peer.id()))
                .thenComparingLong(peer -> peer.location().overlap(others.apply(peer)))
                .thenComparing(peer -> !now.pinned().isPromoted(peer.id()))
                .thenComparing(peer -> !now.seeds().contains(peer.id()))
                .thenComparing(Peer::id);
    }

    /** Those who could come; only those that an operator wants, where he wants any. */
    private static Stream<Peer> candidates(Situation now, Collection<VoterId> wanted) {
        return now.peers().stream()
                .filter(peer -> peer.isThere() && !now.voters().isMember(peer.id()))
                .filter(peer -> !now.leaving().contains(peer.id()))
                .filter(peer -> !now.hasCandidates(peer.id()))
                .filter(peer -> wanted.isEmpty() ? peer.isWilling() : wanted.contains(peer.id()));
    }

    private static Set<VoterId> wanted(Situation now) {
        return now.wanted().stream().filter(id -> !now.voters().isVoting(id)).collect(Collectors.toSet());
    }
}
