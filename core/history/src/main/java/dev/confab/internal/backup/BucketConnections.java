package dev.confab.internal.backup;

import dev.confab.internal.proxy.Route;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.security.GeneralSecurityException;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import software.amazon.awssdk.http.SystemPropertyTlsKeyManagersProvider;

/**
 * Connects as the SDK does, but with TLS sockets whose buffers hide little of an upload, and are dropped by a close. {@link
 * HttpURLConnection} gives no access to a socket without TLS. Thread-safe.
 */
final class BucketConnections extends SSLSocketFactory {

    private static final int SEND_BUFFER_BYTES_MIN = 8 << 10;

    /** A larger upload keeps the buffer that the system tunes, since a fixed one would limit its speed. */
    private static final int SEND_BUFFER_BYTES_MAX = 128 << 10;

    private static final int BUFFERS_PER_UPLOAD = 16;

    private final SSLSocketFactory tls;
    private final int sendBufferBytes; // 0: the system's

    private BucketConnections(SSLSocketFactory tls, int sendBufferBytes) {
        this.tls = tls;
        this.sendBufferBytes = sendBufferBytes;
    }

    static BucketConnections create() throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(SystemPropertyTlsKeyManagersProvider.create().keyManagers(), null, null);
        return new BucketConnections(context.getSocketFactory(), 0);
    }

    /** A body that fits into the buffer looks sent at once, and then silent. The JDK reuses a socket only for the same factory. */
    BucketConnections forBody(long bytes) {
        long buffer = Math.max(bytes / BUFFERS_PER_UPLOAD, SEND_BUFFER_BYTES_MIN);
        return bytes <= 2 * buffer || buffer > SEND_BUFFER_BYTES_MAX ? this : new BucketConnections(tls, (int) buffer);
    }

    HttpURLConnection open(URI uri, Route route) throws IOException {
        HttpURLConnection connection = route.open(uri);
        if (connection instanceof HttpsURLConnection https) {
            https.setSSLSocketFactory(this);
        }
        connection.setConnectTimeout(2_000);
        connection.setReadTimeout((int) BucketClient.SOCKET_TIMEOUT.toMillis());
        return connection;
    }

    @Override
    public Socket createSocket(Socket plain, String host, int port, boolean autoClose) throws IOException {
        plain.setSoLinger(true, 0); // else a close waits for the blocked write, in order to send close_notify
        if (sendBufferBytes > 0) {
            plain.setSendBufferSize(sendBufferBytes);
        }
        return tls.createSocket(plain, host, port, autoClose);
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        throw new IOException("expected a connected socket");
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
        throw new IOException("expected a connected socket");
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        throw new IOException("expected a connected socket");
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
        throw new IOException("expected a connected socket");
    }

    @Override
    public String[] getDefaultCipherSuites() {
        return tls.getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return tls.getSupportedCipherSuites();
    }
}
