package dev.confab.internal.gossip.broadcast;

import dev.confab.gossip.wire.Head;
import dev.confab.internal.gossip.broadcast.BroadcastMessage.Answer;
import dev.confab.internal.gossip.broadcast.BroadcastMessage.Push;
import dev.confab.internal.gossip.broadcast.BroadcastMessage.Range;
import dev.confab.internal.gossip.broadcast.BroadcastMessage.Signed;
import dev.confab.internal.gossip.broadcast.BroadcastMessage.WithEntries;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Receives what peers without a voter's certificate send to a node that believes only voters. Their entries reach the log only if the hash
 * chain leads from the log's own head to a head that a voter signed. Everything else is at most a reason to pull: nothing of it is kept,
 * forwarded or reported as a clash. Confined to the node loop.
 */
final class FollowerMessages {

    /** The revisions of a push that could not be applied. They are forwarded when they have been pulled. */
    private record PendingForward(ForwardScope scope, long after, long upTo) {}

    private final EntryReceiver receiver;
    private final Puller puller;
    private final RecentSignatures signatures;
    private final VerificationQueue unverified;
    private @Nullable PendingForward pending;

    FollowerMessages(EntryReceiver receiver, Puller puller, RecentSignatures signatures, VerificationQueue unverified) {
        this.receiver = receiver;
        this.puller = puller;
        this.signatures = signatures;
        this.unverified = unverified;
    }

    /** Takes a push, or an answer to a pull. */
    void onMessage(Sender from, BroadcastMessage message, long nowNanos) {
        if (!(message instanceof Signed signed)) {
            forwardOrPull(from, message, false, nowNanos);
        } else if (!isOfOwnEpoch(signed.message().lastHead()) || !unverified.offer(from, signed)) {
            forwardOrPull(from, signed.message(), false, nowNanos);
        }
    }

    void onVerified(boolean isValid, long nowNanos) {
        VerificationQueue.Waiting verified = unverified.remove();
        WithEntries message = verified.signed().message();
        if (isValid) {
            apply(verified.from(), message);
            if (receiver.has(message.entries().get(message.entries().size() - 1))) {
                signatures.add(message.lastHead(), verified.signed().signature());
            }
        }
        boolean isAfterGap =
                message.entries().get(0).revision() - 1 > receiver.head().revision();
        forwardOrPull(verified.from(), message, isValid && isAfterGap, nowNanos);
    }

    /** Forwards what has arrived of a push that could not be applied. */
    void forwardPending() {
        long revision = receiver.head().revision();
        if (pending != null && revision > pending.after()) {
            receiver.forwardOwn(pending.scope(), pending.after(), revision);
            pending = revision < pending.upTo() ? new PendingForward(pending.scope(), revision, pending.upTo()) : null;
        }
    }

    /**
     * Only its epoch ties a head to this cluster: another one may have the same name, authority and voters' certificates. So an empty log
     * takes its first entries, and any log a new epoch, from a voter alone.
     */
    private boolean isOfOwnEpoch(Head head) {
        return receiver.head().revision() > 0
                && head.epoch().equals(receiver.head().epoch());
    }

    private void apply(Sender from, WithEntries message) {
        Head own = receiver.head();
        List<Entry> news = message.entries().stream()
                .dropWhile(entry -> entry.revision() <= own.revision())
                .toList();
        if (isOfOwnEpoch(message.lastHead()) && receiver.isContinuedBy(news)) {
            ForwardScope scope = message instanceof Range ? receiver.wayOfPulled() : ForwardScope.ENDS;
            news.forEach(entry -> receiver.take(from.node(), scope, entry));
        }
    }

    private void forwardOrPull(Sender from, BroadcastMessage message, boolean mayHaveSignature, long nowNanos) {
        if (message instanceof Answer answer) {
            puller.onFollowerAnswered(from.node(), answer.request());
        } else if (message instanceof Push push && !push.entries().isEmpty()) {
            forward(push);
            puller.onUnprovenHead(from.node(), push.lastHead(), mayHaveSignature, nowNanos);
        }
    }

    /** Forwards the log's own entries, never the sender's bytes. */
    private void forward(Push push) {
        Head first = push.entries().get(0).head();
        if (push.forwardScope().hasEnded() || !Distance.isNear(receiver.head(), first)) {
            return;
        }
        long after = first.revision() - 1;
        long upTo = after + push.entries().size();
        long revision = receiver.head().revision();
        if (upTo <= revision) {
            receiver.forwardOwn(push.forwardScope(), after, upTo);
        } else {
            pending = new PendingForward(push.forwardScope(), Math.min(after, revision), upTo);
        }
    }
}
