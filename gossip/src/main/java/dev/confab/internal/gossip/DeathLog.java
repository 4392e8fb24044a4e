package dev.confab.internal.gossip;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.text.Log;
import dev.confab.internal.text.NameList;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Logs the death of a member at once, and all that follow it closely in one line, with those that are back by then. Confined to the node loop. */
final class DeathLog {

    /** How long deaths are gathered: longer than a fleet takes to notice the loss of a zone. */
    static final long GATHER_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final Log log = Log.of(MembershipEvents.class);

    private final PeerId self;
    private final LongSupplier nanoTime;
    private final Set<String> failed = new LinkedHashSet<>();
    private final Set<String> back = new LinkedHashSet<>();
    private long gatherUntilNanos;

    DeathLog(PeerId self, LongSupplier nanoTime) {
        this.self = self;
        this.nanoTime = nanoTime;
        this.gatherUntilNanos = nanoTime.getAsLong();
    }

    void onFailed(Member member) {
        if (failed.isEmpty() && nanoTime.getAsLong() - gatherUntilNanos >= 0) {
            gatherUntilNanos = nanoTime.getAsLong() + GATHER_NANOS;
            String line = "[{}] {} at {} does not answer any more; it comes back by itself if it lives";
            log.warn(line, self, member.id(), member.address());
        } else {
            failed.add(member.id().name());
            back.remove(member.id().name());
        }
    }

    void onReturned(Member member) {
        if (failed.isEmpty()) {
            log.info("[{}] {} at {} is back", self, member.id(), member.address());
        } else {
            back.add(member.id().name());
        }
    }

    void onTick() {
        if (!failed.isEmpty() && nanoTime.getAsLong() - gatherUntilNanos >= 0) {
            String returns = back.isEmpty()
                    ? "they come back by themselves if they live"
                    : "these are back: " + NameList.of(back);
            log.warn("[{}] more nodes stopped answering: {}; {}", self, NameList.of(failed), returns);
            gatherUntilNanos = nanoTime.getAsLong() + GATHER_NANOS;
            failed.clear();
            back.clear();
        }
    }
}
