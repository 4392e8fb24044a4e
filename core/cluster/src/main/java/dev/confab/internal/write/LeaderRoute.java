package dev.confab.internal.write;

import dev.confab.access.InvalidTokenException;
import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.concurrent.Failures;
import dev.confab.internal.gossip.transport.Hello;
import dev.confab.internal.gossip.transport.TransportException;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.raft.Answer;
import dev.confab.internal.raft.AnswersCodec;
import dev.confab.internal.raft.Attempt;
import dev.confab.internal.raft.BackupState;
import dev.confab.internal.raft.Ledger;
import dev.confab.internal.raft.NotLeaderException;
import dev.confab.internal.raft.NotTakenException;
import dev.confab.internal.raft.StaleAttemptException;
import dev.confab.internal.raft.VoterId;
import dev.confab.internal.state.access.Caller;
import dev.confab.model.NoQuorumException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the leader and brings it batches: to this node's own ledger where that leads, else over the network. A node that does
 * not vote follows its {@link LeaderSearch}. Also the other end: takes batches that peers bring. Thread-safe.
 */
public final class LeaderRoute implements Route {

    private static final String SUBJECT = "ledger.attempt";

    /** Less than {@link CommandSender#ATTEMPT_MAX}: a sender that gives up waiting cannot know that nothing was written. */
    private static final Duration TOKEN_WAIT_MAX = Duration.ofMillis(500);

    /** An empty attempt without a ticket, which writes nothing. A leader refuses it as stale; other nodes answer with a referral. */
    private static final Attempt QUESTION = new Attempt(0, 1, Attempt.NO_TICKET);

    private final PeerId self;
    private final Callers callers;
    private final Function<PeerId, Optional<Address>> addresses;
    private final LeaderSearch search;
    private final LeaderLookup lookup;
    private volatile Supplier<BackupState> ownBackups = () -> BackupState.UNUSED;
    private volatile BackupState leadersBackups = BackupState.UNUSED;
    private volatile Supplier<Optional<String>> writeRefusal = Optional::empty;
    private volatile @Nullable Membership member;
    private volatile @Nullable PeerId hint;
    private volatile @Nullable Confirmation confirmed; // the hint, if that node itself answered as the leader

    /** A node that answered as the leader, with the incarnation that it had before it was asked. */
    private record Confirmation(PeerId leader, long incarnation) {}

    /** This node's ledger, and as whom it is counted there. */
    private record Membership(Ledger ledger, VoterId self) {

        boolean isVoting() {
            return ledger.isOpen() && ledger.voters().isVoting(self);
        }
    }

    /** Makes a route without a ledger. */
    public LeaderRoute(
            PeerId self, Callers callers, Function<PeerId, Optional<Address>> addresses, LeaderSearch search) {
        this.self = self;
        this.callers = callers;
        this.addresses = addresses;
        this.search = search;
        this.lookup = search.lookup(this::leader, this::askWhoLeads);
        callers.serve(SUBJECT, this::onAttempt);
    }

    /** Sets what this node says of the backups while it leads. */
    public void reportBackups(Supplier<BackupState> state) {
        ownBackups = state;
    }

    /** While that reason is present, this node takes no attempt from its peers. */
    public void refuseWritesWhile(Supplier<Optional<String>> reason) {
        writeRefusal = reason;
    }

    public Optional<String> writeRefusal() {
        return writeRefusal.get();
    }

    /** What the leader said with its last answer. */
    BackupState backups() {
        return leadersBackups;
    }

    /** Tells the route that this node has a ledger now. */
    public void opened(Ledger own, VoterId as) {
        member = new Membership(own, as);
    }

    /** Tells the route that this node has no ledger any more. */
    public void closed() {
        Ledger own = voting();
        if (own != null) {
            hint = own.leader().filter(leader -> !leader.equals(self)).orElse(null);
            confirmed = null;
        }
        member = null;
    }

    private @Nullable Ledger ledger() {
        Membership now = member;
        return now == null ? null : now.ledger();
    }

    @Override
    public Optional<PeerId> leader() {
        Ledger own = voting();
        return own == null ? Optional.ofNullable(hint) : own.leader();
    }

    @Override
    public boolean isProgressing() {
        return leader().flatMap(addresses)
                .filter(callers.transfers()::isProgressing)
                .isPresent();
    }

    /**
     * As {@link #leader}, but never on the word of a third node, which may be long out of date. A leader's own word counts until its
     * incarnation grows, as it does when that node restarts or stops leading.
     */
    public Optional<PeerId> confirmedLeader() {
        Ledger own = voting();
        return own != null
                ? own.leader()
                : Optional.ofNullable(confirmed)
                        .filter(last -> search.incarnation(last.leader()) == last.incarnation())
                        .map(Confirmation::leader);
    }

    /** Asks who leads, unless this node votes. The future never fails; {@link #confirmedLeader} then has the answer. */
    public CompletableFuture<Void> lookUpLeader() {
        return voting() == null ? lookup.run() : CompletableFuture.completedFuture(null);
    }

    /** Asks that peer who leads. Only the leader's own answer changes the hint, since a concurrent write may have a newer one. */
    private CompletableFuture<Optional<PeerId>> askWhoLeads(PeerId peer) {
        Optional<Address> address = peer.equals(self) ? Optional.empty() : addresses.apply(peer);
        if (address.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        long incarnation = search.incarnation(peer);
        byte[] question = QUESTION.encode(BatchFactory.ofPending(List.of()));
        return callers.deliver(address.get(), SUBJECT, BearerToken.NONE, question, CommandSender.ATTEMPT_MAX)
                .thenApply(answers -> AnswersCodec.decode(answers, said -> leadersBackups = said))
                .handle((answers, failure) -> {
                    Throwable cause = failure == null ? null : Failures.unwrap(failure);
                    if (isFromLeader(cause)) {
                        learn(peer, incarnation, failure);
                        return Optional.of(peer);
                    }
                    return cause instanceof NotLeaderException notLeader
                            ? notLeader.leader().filter(named -> !named.equals(peer))
                            : Optional.empty();
                });
    }

    /**
     * This node's ledger if that is open and votes, and so hears who leads. To one that was invited and not made a member no leader speaks,
     * nor to one that is a member no more and was not told; both would wait for one for a minute.
     */
    private @Nullable Ledger voting() {
        Membership now = member;
        return now != null && now.isVoting() ? now.ledger() : null;
    }

    @Override
    public CompletableFuture<List<Answer>> deliver(Attempt attempt, byte[] items, BearerToken token, Duration atMost) {
        Ledger own = ledger();
        if (own != null && own.isLeader()) {
            leadersBackups = ownBackups.get();
            return prove(callers.ownCertificate(), token).thenCompose(caller -> own.propose(caller, attempt, items));
        }
        Ledger voting = voting();
        PeerId target = voting == null ? leaderOrNext() : voting.leader().orElse(null);
        Optional<Address> address = target == null ? Optional.empty() : addresses.apply(target);
        if (target == null || target.equals(self) || address.isEmpty()) {
            hint = null; // it may name a node that this one will never hear of
            confirmed = null;
            return CompletableFuture.failedFuture(new NotLeaderException(null));
        }
        long incarnation = search.incarnation(target);
        return callers.deliver(address.get(), SUBJECT, token, attempt.encode(items), atMost)
                .thenApply(answers -> AnswersCodec.decode(answers, said -> leadersBackups = said))
                .whenComplete((answers, failure) -> learn(target, incarnation, failure))
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(translated(failure)));
    }

    private CompletableFuture<Caller> prove(String certificate, BearerToken token) {
        return callers.proveWithin(certificate, token, TOKEN_WAIT_MAX);
    }

    /** Sends a request to whoever leads, which may be this node; see {@link Callers#request}. */
    public CompletableFuture<byte[]> ask(String subject, BearerToken token, byte[] payload, Duration atMost) {
        return leader().flatMap(addresses)
                .map(address -> callers.request(address, subject, token, payload, atMost))
                .orElseGet(() ->
                        CompletableFuture.failedFuture(new NoQuorumException("no leader is known; try again", null)));
    }

    private @Nullable PeerId leaderOrNext() {
        PeerId known = hint;
        return known != null ? known : search.next();
    }

    /** What is said to be led by the one that was asked, or by this node, is old: to believe it would be to go round for ever. */
    private void learn(PeerId asked, long incarnation, @Nullable Throwable failure) {
        Throwable cause = failure == null ? null : Failures.unwrap(failure);
        boolean leads = isFromLeader(cause);
        if (cause instanceof TransportException) {
            search.onSilent(asked);
        }
        confirmed = leads ? new Confirmation(asked, incarnation) : null;
        if (leads) {
            search.onFound();
            hint = asked;
        } else if (cause instanceof NotLeaderException notLeader) {
            Optional<PeerId> named = notLeader.leader().filter(leader -> !leader.equals(asked) && !leader.equals(self));
            hint = search.onNotLeader(asked, named).orElse(null);
        } else {
            hint = null;
        }
    }

    private static boolean isFromLeader(@Nullable Throwable cause) {
        return cause == null
                || cause instanceof StaleAttemptException
                || cause instanceof InvalidTokenException
                || cause instanceof TokenPendingException;
    }

    private static RuntimeException translated(Throwable failure) {
        Throwable cause = Failures.unwrap(failure);
        if (cause instanceof TransportException lost) {
            boolean isSurelyNotTaken = switch (lost.kind()) {
                case NOT_SENT, NO_HANDLER, REFUSED -> true;
                case UNANSWERED, REMOTE -> false;
            };
            return isSurelyNotTaken ? new NotTakenException(lost.getMessage(), lost) : lost;
        }
        return cause instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(cause);
    }

    private CompletableFuture<byte[]> onAttempt(Hello from, BearerToken token, byte[] request) {
        WireReader reader = WireReader.of(request);
        Attempt attempt = Attempt.read(reader);
        byte[] items = reader.readRaw(reader.remaining());
        Ledger own = ledger();
        if (own == null || writeRefusal().isPresent() || (token.isPresent() && !own.isLeader())) {
            return referral();
        }
        return prove(from.certificate(), token)
                .thenCompose(caller -> own.propose(caller, attempt, items))
                .thenApply(answers -> AnswersCodec.encode(answers, ownBackups.get()))
                .exceptionallyCompose(failure -> refusal(Failures.unwrap(failure)));
    }

    private CompletableFuture<byte[]> refusal(Throwable cause) {
        if (cause instanceof StaleAttemptException stale) {
            return CompletableFuture.completedFuture(AnswersCodec.encodeStaleAttempt(stale.ticket()));
        }
        return cause instanceof NotLeaderException ? referral() : CompletableFuture.failedFuture(cause);
    }

    private CompletableFuture<byte[]> referral() {
        Ledger own = voting();
        return CompletableFuture.completedFuture(
                AnswersCodec.encodeNotLeader(own == null ? search.referral(hint) : own.leader()));
    }
}
