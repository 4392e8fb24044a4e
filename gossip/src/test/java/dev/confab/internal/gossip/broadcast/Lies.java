package dev.confab.internal.gossip.broadcast;

import dev.confab.gossip.wire.Chain;
import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.internal.gossip.broadcast.BroadcastMessage.Push;
import dev.confab.internal.gossip.broadcast.BroadcastMessage.Range;
import dev.confab.internal.gossip.broadcast.BroadcastMessage.Signed;
import dev.confab.internal.gossip.simulation.SimulatedLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** Random messages of a member that knows its victim's log and has seen a signed message. */
public final class Lies {

    private static final byte[] INVENTED = {6, 6, 6};

    private Lies() {}

    public static BroadcastMessage to(SimulatedLog victim, @Nullable Signed seen, Random random) {
        if (random.nextInt(5) == 0) {
            return new BroadcastMessage.News(headBeside(victim.head(), random));
        }
        List<Entry> entries = new ArrayList<>();
        if (random.nextBoolean()) {
            entries.add(victim.following(INVENTED, victim.head().epoch()));
        }
        if (seen == null || random.nextBoolean()) {
            entries.add(new Entry(headBeside(victim.head(), random), INVENTED));
        }
        if (seen != null && (entries.isEmpty() || random.nextBoolean())) {
            seen.message()
                    .entries()
                    .forEach(real -> entries.add(random.nextBoolean() ? real : new Entry(real.head(), INVENTED)));
        }
        BroadcastMessage.WithEntries message = random.nextInt(3) == 0
                ? new Range(random.nextLong(), headBeside(victim.head(), random), entries)
                : new Push(new ForwardScope(random.nextLong(), 1 + random.nextInt(3)), entries);
        return seen == null || random.nextInt(4) == 0 ? message : new Signed(message, seen.signature());
    }

    /** An invented head: at that revision, just ahead or far ahead; of that epoch, a clashing one or the next. */
    public static Head headBeside(Head real, Random random) {
        byte[] chain = new byte[Chain.BYTES];
        random.nextBytes(chain);
        Epoch epoch = random.nextBoolean()
                ? real.epoch()
                : new Epoch(real.epoch().counter() + random.nextInt(2), random.nextLong());
        return new Head(epoch, real.revision() + random.nextInt(random.nextBoolean() ? 4 : 1_000), Chain.of(chain));
    }
}
