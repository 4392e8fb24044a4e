package dev.confab.internal.gossip.transport;

import dev.confab.internal.gossip.transport.tls.KeyMaterial;
import dev.confab.internal.gossip.transport.tls.TlsFailure;
import dev.confab.internal.text.Shortage;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Says in one line why a connection failed. */
public final class FailureText {

    /** For a connection that fails. A node cannot tell these causes apart, so it names them all. */
    public static final String USUAL_CAUSES =
            "the usual causes are a wrong address or advertise, a firewall or network policy, and a proxy or sidecar in between";

    /** Nodes connect back to a member, which a tunnel does not allow. */
    public static final String THROUGH_A_TUNNEL =
            "Nobody can join through a tunnel or a forwarded port; use the URL of a node's HTTP API in place of seeds:"
                    + " --url for a command, confab.client.url for an application";

    static final String TLS_ON_BOTH_SIDES =
            "configure TLS on both sides or on neither, and exclude the port from any proxy or sidecar in between";

    private FailureText() {}

    /** Takes off what Netty and futures wrap around a cause. */
    public static Throwable cause(Throwable failure) {
        boolean isWrapper =
                (isOfNetty(failure) && failure instanceof DecoderException) || failure instanceof CompletionException;
        return isWrapper && failure.getCause() != null ? cause(failure.getCause()) : failure;
    }

    /** A node in memory may lack Netty, and {@code instanceof} would fail to load its class. */
    private static boolean isOfNetty(@Nullable Throwable failure) {
        return failure != null && failure.getClass().getName().startsWith("io.netty.");
    }

    /** Whether the other side closed or reset the connection, and said nothing. */
    static boolean isHangUp(Throwable failure) {
        Throwable cause = cause(failure);
        return cause instanceof SSLException
                ? String.valueOf(cause.getMessage()).matches("Connection closed while.*|SSLEngine closed already")
                : cause instanceof IOException;
    }

    /** Says why a handshake failed, with what this node knows of its own certificate. */
    static String describe(Throwable failure, Optional<KeyMaterial> own) {
        return own.isPresent() && cause(failure) instanceof SSLException tls && !(tls instanceof NotSslRecordException)
                ? TlsFailure.describe(tls, own.get())
                : describe(failure);
    }

    /** Without the names of exceptions, unless there is nothing else to say. */
    public static String describe(Throwable failure) {
        Throwable cause = cause(failure);
        if (SocketErrors.isRefusal(cause)) {
            return "nobody listens there";
        }
        if (isOfNetty(cause) && cause instanceof NotSslRecordException) {
            return "it does not speak TLS; " + TLS_ON_BOTH_SIDES;
        }
        String message = cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
        return Shortage.textOr(cause, cause instanceof SSLException ? "TLS: " + message : message);
    }
}
