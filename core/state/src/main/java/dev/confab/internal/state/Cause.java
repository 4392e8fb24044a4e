package dev.confab.internal.state;

import dev.confab.gossip.wire.PeerId;
import dev.confab.model.Limit;

/**
 * Who asked for a change, through which node, and why. Immutable.
 *
 * @param author for whom it was done: as the application says, by default the node itself
 * @param node the name of the node that asked; what an application says of its author, this node vouches for
 * @param reason may be empty
 */
public record Cause(String author, String node, String reason) {

    /** For a command that is only tried. No limit refuses an empty author. */
    public static final Cause TRIAL = new Cause("", "trial", "");

    public Cause {
        NameRules.requireText(author, "an author");
        PeerId.of(node);
        NameRules.requireText(reason, "a reason");
    }

    /** Returns this with its texts cut to those limits, for what Confab proposes by itself: no limit may stop an expiry or an abort. */
    public Cause cutTo(Limits limits) {
        return new Cause(
                NameRules.cutToBytes(author, limits.max(Limit.AUTHOR_BYTES)),
                node,
                NameRules.cutToBytes(reason, limits.max(Limit.REASON_BYTES)));
    }
}
