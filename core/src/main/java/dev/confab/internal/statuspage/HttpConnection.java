package dev.confab.internal.statuspage;

import dev.confab.internal.text.Log;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Answers the requests of one connection in order, and closes it if it makes no progress. Confined to the server's thread. */
@SuppressWarnings("FutureReturnValueIgnored") // whatever fails here, the deadline closes the connection
final class HttpConnection extends SimpleChannelInboundHandler<HttpObject> {

    /** How many requests a client may send ahead of the answers. */
    static final int PIPELINED_MAX = 16;

    /** How many timeouts a connection may be idle between two requests. */
    private static final int IDLE_TIMEOUTS = 3;

    private static final Log log = Log.of(HttpConnection.class);

    private static final PageResponse TOO_SLOW =
            PageResponse.line(503, "the answer took too long; try again in a moment");

    private record Exchange(Supplier<CompletableFuture<PageResponse>> answer, boolean isLast) {}

    private final SocketChannel channel;
    private final HttpConnections connections;
    private final Function<PageRequest, CompletableFuture<PageResponse>> handler;
    private final Duration timeout;

    /** The first one is being answered. */
    private final Queue<Exchange> exchanges = new ArrayDeque<>();

    private boolean hasLastRequest;
    private boolean isInputClosed;
    private @Nullable Future<?> deadline;

    HttpConnection(
            SocketChannel channel,
            HttpConnections connections,
            Function<PageRequest, CompletableFuture<PageResponse>> handler,
            Duration timeout) {
        this.channel = channel;
        this.connections = connections;
        this.handler = handler;
        this.timeout = timeout;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        awaitClient(timeout);
    }

    /** No route reads a body, so its parts are dropped. */
    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
        if (part instanceof HttpRequest request) {
            onRequest(request);
        }
    }

    private void onRequest(HttpRequest request) {
        if (hasLastRequest || !channel.isActive()) {
            if (!exchanges.isEmpty()) {
                channel.config().setAutoRead(false); // the codec remembers each request that it decodes
            } else {
                channel.close();
            }
            return;
        }
        hasLastRequest = !HttpMessages.isKeepAlive(request) || exchanges.size() + 1 >= PIPELINED_MAX;
        exchanges.add(new Exchange(answer(request), hasLastRequest));
        if (exchanges.size() == 1) {
            begin(exchanges.element());
        }
    }

    private Supplier<CompletableFuture<PageResponse>> answer(HttpRequest request) {
        Throwable malformed = request.decoderResult().cause();
        try {
            if (malformed == null) {
                PageRequest read = HttpMessages.request(request, channel);
                return () -> handler.apply(read);
            }
        } catch (URISyntaxException e) {
            malformed = e;
        }
        PageResponse refusal = HttpMessages.refusal(malformed);
        return () -> CompletableFuture.completedFuture(refusal);
    }

    private void begin(Exchange exchange) {
        connections.remove(channel);
        CompletableFuture<PageResponse> answer = start(exchange);
        after(timeout, () -> answer.complete(TOO_SLOW));
        answer.exceptionally(HttpConnection::internalError)
                .thenAcceptAsync(response -> send(response, exchange.isLast()), channel.eventLoop());
    }

    private static CompletableFuture<PageResponse> start(Exchange exchange) {
        try {
            return exchange.answer().get();
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static PageResponse internalError(Throwable cause) {
        log.error("the status page could not answer; please report this", cause);
        return PageResponse.line(500, "an error in Confab; this node's log has it");
    }

    private void send(PageResponse response, boolean isLast) {
        after(timeout, channel::close);
        ChannelFuture sent = channel.writeAndFlush(HttpMessages.response(response, isLast));
        if (!sent.isDone()) {
            connections.addSending(channel);
        }
        sent.addListener(done -> onSent(done.isSuccess()));
    }

    private void onSent(boolean isSuccess) {
        exchanges.remove();
        if (!isSuccess || !channel.isActive() || (isInputClosed && exchanges.isEmpty())) {
            channel.close();
        } else if (!exchanges.isEmpty()) {
            begin(exchanges.element());
        } else if (hasLastRequest) {
            channel.shutdownOutput(); // closing with unread input would reset the connection and lose the answer
            awaitClient(timeout);
        } else {
            awaitClient(timeout.multipliedBy(IDLE_TIMEOUTS));
        }
    }

    private void awaitClient(Duration atMost) {
        after(atMost, channel::close);
        connections.addReceiving(channel);
    }

    /** Replaces the deadline. */
    private void after(Duration time, Runnable action) {
        cancelDeadline();
        deadline = channel.eventLoop().schedule(action, time.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void cancelDeadline() {
        if (deadline != null) {
            deadline.cancel(false);
        }
    }

    /** Clients such as {@code nc} close their side after the request and still read the answer. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        isInputClosed |= event instanceof ChannelInputShutdownEvent;
        if (isInputClosed && exchanges.isEmpty()) {
            channel.close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        cancelDeadline();
        connections.remove(channel);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        log.debug("the status page closes its connection with {}", channel.remoteAddress(), cause);
        channel.close();
    }
}
