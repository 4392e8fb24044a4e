package dev.confab.internal.rollout;

import dev.confab.gossip.wire.PeerId;
import dev.confab.rollout.Step;
import java.time.Duration;
import java.util.Locale;

/** Amounts as notes and previews say them. */
final class Wording {

    private Wording() {}

    static String nodes(long count) {
        return count == 1 ? "1 node" : count + " nodes";
    }

    /** For instance {@code 1m30s}. */
    static String duration(Duration duration) {
        return duration.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
    }

    /** Why a step that names a label cannot pass. */
    static String nobodyFor(Step step) {
        return "no node with " + step
                + " can try it: there is none in the audience, or its readers are cut off or needed as voters; check the node label, or advance by hand";
    }

    /** For instance {@code node orders-1}. The alias of a client says what it is. */
    static String named(PeerId holder) {
        return (ClientAlias.isAlias(holder.name()) ? "" : "node ") + holder;
    }
}
