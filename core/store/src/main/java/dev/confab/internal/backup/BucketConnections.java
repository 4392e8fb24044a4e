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

/** Connects as the SDK does, but with TLS sockets that can be closed while a write blocks. Thread-safe. */
final class BucketConnections extends SSLSocketFactory {

    private final ProxyConfiguration proxy = ProxyConfiguration.builder().build();
    private final SSLSocketFactory tls;

    BucketConnections() throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(SystemPropertyTlsKeyManagersProvider.create().keyManagers(), null, null);
        tls = context.getSocketFactory();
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
