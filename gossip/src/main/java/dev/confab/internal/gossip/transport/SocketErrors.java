package dev.confab.internal.gossip.transport;

import io.netty.channel.ConnectTimeoutException;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes socket errors that Java tells apart only by the system's text, which may be in any language. If a text is not the English
 * one, the error is provoked on loopback and the texts are compared. Thread-safe.
 */
final class SocketErrors {

    private static final int CONNECT_TIMEOUT_MILLIS = 1_000;

    /** Null until it is learned. */
    private static volatile @Nullable String refusalText;

    private static CompletableFuture<?> learning = CompletableFuture.completedFuture(true);

    private SocketErrors() {}

    /** Whether the connection was refused. False if in doubt: a timeout has the same type, and does not prove that no node runs there. */
    static boolean isRefusal(@Nullable Throwable failure) {
        return failure instanceof ConnectException
                && (text(failure).contains("refused") || hasText(failure, refusalText));
    }

    /** Whether {@link #isRefusal} can judge this failure only after {@link #learnRefusal}. */
    static boolean needsLearning(@Nullable Throwable failure) {
        return refusalText == null
                && failure instanceof ConnectException
                && !(failure instanceof ConnectTimeoutException)
                && !isRefusal(failure);
    }

    /** Learns the text of a refusal on a short-lived thread, which concurrent callers share. */
    static synchronized CompletableFuture<?> learnRefusal() {
        if (refusalText == null && learning.isDone()) {
            learning = CompletableFuture.runAsync(
                    SocketErrors::provokeRefusal,
                    task -> HostResolver.daemon(task, "confab-socket-errors").start());
        }
        return learning;
    }

    /** The port stays bound, so nobody else can listen on it. Unlike a plain socket, a channel uses no SOCKS proxy. */
    private static void provokeRefusal() {
        try (SocketChannel closedPort = SocketChannel.open();
                SocketChannel client = SocketChannel.open()) {
            client.socket().connect(closedPort.bind(anyLoopbackPort()).getLocalAddress(), CONNECT_TIMEOUT_MILLIS);
        } catch (ConnectException e) {
            refusalText = text(e);
        } catch (IOException ignored) {
            // out of ports or descriptors, for example; the next failed connection tries again
        }
    }

    /** Whether a bind failed because the port is in use, and not because of a foreign address or a missing privilege. */
    static boolean isPortInUse(Throwable failure) {
        return text(failure).contains("already in use") || hasText(failure, provokePortInUse());
    }

    private static @Nullable String provokePortInUse() {
        try (SocketChannel first = SocketChannel.open();
                SocketChannel second = SocketChannel.open()) {
            first.bind(anyLoopbackPort());
            try {
                second.bind(first.getLocalAddress());
                return null;
            } catch (BindException e) {
                return text(e);
            }
        } catch (IOException e) {
            return null;
        }
    }

    private static InetSocketAddress anyLoopbackPort() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    }

    /** A text without letters proves nothing: in a charset without Chinese, both a refusal and a timeout read "????". */
    static boolean hasText(Throwable failure, @Nullable String expected) {
        String text = text(failure);
        return text.equals(expected) && text.chars().anyMatch(Character::isLetter);
    }

    /** The system's text, without the address that Netty and the JDK append. */
    private static String text(Throwable failure) {
        return String.valueOf(failure.getMessage()).split(": ", 2)[0];
    }
}
