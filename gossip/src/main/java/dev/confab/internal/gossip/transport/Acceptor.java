package dev.confab.internal.gossip.transport;

import dev.confab.gossip.wire.Address;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Takes in the connections that others open, up to a limit. Those that have not said hello yet have a smaller one, and the
 * oldest of them makes room: whoever opens connections and is silent cannot keep nodes out, which say hello at once. Confined
 * to the transport thread.
 */
final class Acceptor extends ChannelInitializer<Channel> {

    /** Of the connections that others may hold, one in that many may be without a hello. */
    private static final int SILENT_PART = 4;

    private final BiConsumer<Hello, SocketAddress> onHello;
    private final Set<Channel> open = new HashSet<>();
    private final Set<Channel> silent = new LinkedHashSet<>();
    private final ConnectionContext connectionContext;

    /** @param onHello told who was let in, and from where it came */
    Acceptor(ConnectionContext connectionContext, BiConsumer<Hello, SocketAddress> onHello) {
        this.connectionContext = connectionContext;
        this.onHello = onHello;
    }

    @Override
    protected void initChannel(Channel channel) {
        int max = connectionContext.limits().inboundConnectionsMax();
        if (open.size() >= max) {
            reject(channel, Rejections.Reason.EXCESS_CONNECTION, "inboundConnectionsMax is " + max);
            return;
        }
        makeRoomAmongTheSilent(1 + max / SILENT_PART);
        open.add(channel);
        silent.add(channel);
        channel.closeFuture().addListener(closed -> {
            open.remove(channel);
            silent.remove(channel);
        });
        connectionContext.addServerTls(channel);
        channel.pipeline()
                .addLast(new FrameDecoder(), new FrameEncoder(), new ServerHandshake(connectionContext, hello -> {
                    silent.remove(channel);
                    trackInbound(channel, hello);
                    onHello.accept(hello, channel.remoteAddress());
                }));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        connectionContext.options().vitals().failed(failure);
        var unused = context.close();
    }

    private void trackInbound(Channel channel, Hello peer) {
        if (!peer.isSameNodeAs(connectionContext.self())) {
            ConnectionFailures failures = connectionContext.failures();
            List<Address> addresses = List.of(peer.advertised(), datagramSource(channel, peer));
            addresses.forEach(failures::onInboundOpened);
            channel.closeFuture().addListener(closed -> addresses.forEach(failures::onInboundClosed));
        }
    }

    /** Datagrams name an IP address as their sender, also if the peer advertises a host name. */
    private static Address datagramSource(Channel channel, Hello peer) {
        return channel.remoteAddress() instanceof InetSocketAddress remote
                ? new Address(
                        NetUtil.toAddressString(remote.getAddress()),
                        peer.advertised().port())
                : peer.advertised();
    }

    private void makeRoomAmongTheSilent(int max) {
        if (silent.size() >= max) {
            Channel oldest = silent.iterator().next();
            silent.remove(oldest);
            reject(oldest, Rejections.Reason.SILENT_CONNECTION, "it said no hello, and " + max + " others came");
        }
    }

    private void reject(Channel channel, Rejections.Reason reason, String detail) {
        connectionContext.rejections().count(reason, channel.remoteAddress(), detail);
        channel.close();
    }

    /** This node's identity has changed: whoever does not fit any more is told why and goes. */
    void checkAll() {
        forEachConnection(InboundConnection::check);
    }

    void reportProgress() {
        forEachConnection(InboundConnection::reportProgress);
    }

    private void forEachConnection(BiConsumer<InboundConnection, Channel> action) {
        for (Channel channel : new HashSet<>(open)) {
            InboundConnection connection = channel.pipeline().get(InboundConnection.class);
            if (connection != null) {
                action.accept(connection, channel);
            }
        }
    }

    void closeAll() {
        new HashSet<>(open).forEach(Channel::close);
    }
}
