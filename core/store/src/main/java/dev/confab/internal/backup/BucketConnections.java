package dev.confab.internal.backup;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Locale;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import software.amazon.awssdk.http.SystemPropertyTlsKeyManagersProvider;
import software.amazon.awssdk.http.urlconnection.ProxyConfiguration;
import software.amazon.awssdk.utils.BinaryUtils;

/**
 * Connects as the SDK does, but with TLS sockets whose buffers hide little of an upload, and are dropped by a close. {@link
 * HttpURLConnection} gives no access to a socket without TLS. Thread-safe.
 */
final class BucketConnections extends SSLSocketFactory {

    private static final int SEND_BUFFER_BYTES_MIN = 8 << 10;

    /** A larger upload keeps the buffer that the system tunes, since a fixed one would limit its speed. */
    private static final int SEND_BUFFER_BYTES_MAX = 128 << 10;

    private static final int BUFFERS_PER_UPLOAD = 16;

    private final ProxyConfiguration proxy;
    private final SSLSocketFactory tls;
    private final int sendBufferBytes; // 0: the system's

    private BucketConnections(ProxyConfiguration proxy, SSLSocketFactory tls, int sendBufferBytes) {
        this.proxy = proxy;
        this.tls = tls;
        this.sendBufferBytes = sendBufferBytes;
    }

    static BucketConnections create() throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(SystemPropertyTlsKeyManagersProvider.create().keyManagers(), null, null);
        return new BucketConnections(ProxyConfiguration.builder().build(), context.getSocketFactory(), 0);
    }

    /** A body that fits into the buffer looks sent at once, and then silent. The JDK reuses a socket only for the same factory. */
    BucketConnections forBody(long bytes) {
        long buffer = Math.max(bytes / BUFFERS_PER_UPLOAD, SEND_BUFFER_BYTES_MIN);
        return bytes <= 2 * buffer || buffer > SEND_BUFFER_BYTES_MAX
                ? this
                : new BucketConnections(proxy, tls, (int) buffer);
    }

    HttpURLConnection open(URI uri) throws IOException {
        String host = uri.getHost().toLowerCase(Locale.ROOT);
        var connection = uri.toURL().openConnection();
        if (proxy.host() != null && proxy.nonProxyHosts().stream().noneMatch(host::matches)) {
            InetSocketAddress address = InetSocketAddress.createUnresolved(proxy.host(), proxy.port());
            connection = uri.toURL().openConnection(new Proxy(Proxy.Type.HTTP, address));
            if (proxy.username() != null && proxy.password() != null) {
                byte[] login = (proxy.username() + ":" + proxy.password()).getBytes(StandardCharsets.UTF_8);
                connection.setRequestProperty("Proxy-Authorization", "Basic " + BinaryUtils.toBase64(login));
            }
        }
        if (connection instanceof HttpsURLConnection https) {
            https.setSSLSocketFactory(this);
        }
        connection.setConnectTimeout(2_000);
        connection.setReadTimeout((int) BucketClient.SOCKET_TIMEOUT.toMillis());
        return (HttpURLConnection) connection;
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
