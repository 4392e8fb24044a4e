package dev.confab.internal.gossip.broadcast;

import dev.confab.internal.gossip.broadcast.BroadcastMessage.Push;
import dev.confab.internal.gossip.broadcast.BroadcastMessage.Range;
import dev.confab.internal.gossip.broadcast.BroadcastMessage.Signed;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Signed messages that wait to be verified, one at a time. Consecutive pushes of one sender are joined, so that one verification covers them
 * all. Bounded in all and for each sender. Confined to the node loop.
 */
final class VerificationQueue {

    static final int MESSAGES_MAX = 32;
    static final int MESSAGES_PER_SENDER_MAX = 4;

    /** A message and who sent it. */
    record Waiting(Sender from, Signed signed, long bytes) {}

    private final VoterTrust trust;
    private final BroadcastOptions options;

    /** The first one is being verified. */
    private final List<Waiting> queue = new ArrayList<>();

    VerificationQueue(VoterTrust trust, BroadcastOptions options) {
        this.trust = trust;
        this.options = options;
    }

    /** Returns false if there is no room. */
    boolean offer(Sender from, Signed signed) {
        long bytes = signed.message().bytes();
        Waiting next = new Waiting(from, signed, bytes);
        if (queue.isEmpty()) {
            queue.add(next);
            verifyFirst();
            return true;
        }
        if (queue.stream().mapToLong(Waiting::bytes).sum() + bytes > options.earlyBytesMax()) {
            return false;
        }
        for (int i = queue.size() - 1; i > 0; i--) {
            if (queue.get(i).from().equals(from) && join(i, next)) {
                return true;
            }
        }
        long ofSender = queue.stream().filter(each -> each.from().equals(from)).count();
        return queue.size() < MESSAGES_MAX && ofSender < MESSAGES_PER_SENDER_MAX && queue.add(next);
    }

    /** Removes the message whose verification has ended, and starts that of the next. */
    Waiting remove() {
        Waiting verified = queue.remove(0);
        if (!queue.isEmpty()) {
            verifyFirst();
        }
        return verified;
    }

    private void verifyFirst() {
        Waiting first = queue.get(0);
        try {
            Signed signed = first.signed();
            trust.verify(first.from().node(), signed.message().lastHead(), signed.signature());
        } catch (Error e) {
            queue.clear(); // no result will come; the entries are pulled instead
            throw e;
        }
    }

    private boolean join(int index, Waiting next) {
        Waiting earlier = queue.get(index);
        long bytes = earlier.bytes() + next.bytes();
        if (earlier.signed().message() instanceof Push first
                && next.signed().message() instanceof Push second
                && first.forwardScope().equals(second.forwardScope())
                && first.lastHead().revision() + 1 == second.entries().get(0).revision()
                && first.entries().size() + second.entries().size() <= Range.ENTRIES_MAX
                && bytes <= options.rangeBytesMax()) {
            List<Entry> entries = Stream.concat(first.entries().stream(), second.entries().stream())
                    .toList();
            Signed both = new Signed(
                    new Push(first.forwardScope(), entries), next.signed().signature());
            queue.set(index, new Waiting(next.from(), both, bytes));
            return true;
        }
        return false;
    }
}
