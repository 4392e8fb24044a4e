/** Added to the jar when it is packaged; the sources are compiled and tested on the class path. */
module dev.confab.gossip {
    requires com.esotericsoftware.kryo.kryo5;
    requires io.netty.buffer;
    requires io.netty.codec;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.resolver;
    requires io.netty.transport;
    requires org.slf4j;
    requires static transitive org.jspecify;

    exports dev.confab.gossip;
    exports dev.confab.gossip.membership;
    exports dev.confab.gossip.transport;
    exports dev.confab.gossip.wire;

    exports dev.confab.internal.access to dev.confab;
    exports dev.confab.internal.gossip to dev.confab;
    exports dev.confab.internal.gossip.broadcast to dev.confab;
    exports dev.confab.internal.gossip.membership to dev.confab;
    exports dev.confab.internal.gossip.transport to dev.confab;
    exports dev.confab.internal.gossip.transport.tls to dev.confab;
    exports dev.confab.internal.gossip.wire to dev.confab;
    exports dev.confab.internal.supervision to dev.confab;
    exports dev.confab.internal.text to dev.confab;
}
