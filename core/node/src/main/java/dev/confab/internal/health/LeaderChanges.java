package dev.confab.internal.health;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.Steppable;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** How often this node heard of another leader than before. Confined to the node loop, but for {@link #count}. */
public final class LeaderChanges implements Steppable {

    private final Supplier<Optional<PeerId>> leader;
    private final LongAdder count = new LongAdder();
    private @Nullable PeerId last;

    /** @param leader who leads, as far as this node knows */
    public LeaderChanges(Supplier<Optional<PeerId>> leader) {
        this.leader = leader;
    }

    /** How many changes there were since the start; the first leader is none. */
    public long count() {
        return count.sum();
    }

    /** That nobody leads for a moment is no change if the same node leads again. */
    @Override
    public void onTick() {
        PeerId now = leader.get().orElse(last);
        if (last != null && !last.equals(now)) {
            count.increment();
        }
        last = now;
    }

    /** The loop is woken when this node hears of another leader. */
    @Override
    public long nanosUntilDue() {
        return NEVER;
    }
}
