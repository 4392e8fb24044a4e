package dev.confab.internal.gossip.transport;

import dev.confab.gossip.wire.PeerId;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoop;

/**
 * What every connection of a node needs to know of its own side. Immutable.
 *
 * @param rejections where is counted what comes from strangers
 * @param loop the one thread on which all connections of the node live
 */
record ConnectionContext(
        Hello self,
        TransportOptions options,
        SubjectHandlers subjectHandlers,
        Rejections rejections,
        EventLoop loop,
        KeepAliveTimer keepAliveTimer) {

    /** What this node says of itself by now. */
    Hello hello() {
        return self.with(options.peerIdentity().get());
    }

    PeerId node() {
        return self.node();
    }

    TransportLimits limits() {
        return options.limits();
    }

    /** The hellos are exchanged, and the other side belongs to this cluster. */
    void trust(ChannelPipeline pipeline, Hello peer) {
        pipeline.get(FrameDecoder.class)
                .trust(limits().frameBytesMax(), unknown -> subjectHandlers.skipped(peer, unknown));
    }
}
