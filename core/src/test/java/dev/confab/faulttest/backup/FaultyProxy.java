package dev.confab.faulttest.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.faulttest.backup.RequestFaults.Fault;
import dev.confab.testing.TestAuthority;
import dev.confab.testing.TestS3;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/** An HTTP proxy on loopback that injects {@link RequestFaults}. Each connection carries one request. Thread-safe. */
final class FaultyProxy implements AutoCloseable {
    private static final Pattern LENGTH = Pattern.compile("(?im)^content-length: *(\\d+)");
    private static final String PASSWORD = "changeit";
    private static final int PIECE_BYTES = 50_000;
    private static final Duration SLOW_PIECE = Duration.ofMillis(50);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue<Socket> connections = new ConcurrentLinkedQueue<>();
    private final Queue<Request> late = new ConcurrentLinkedQueue<>();
    private final Lock slowLink = new ReentrantLock(true);
    private final TestS3 store;
    private final RequestFaults faults;
    private final Path home;
    private final Optional<SSLSocketFactory> tls;
    private final ServerSocket server;

    private record Request(String head, Path body, Fault fault) {}

    FaultyProxy(TestS3 store, RequestFaults faults, boolean hasTls, Path home)
            throws IOException, GeneralSecurityException {
        this.store = store;
        this.faults = faults;
        this.home = Files.createDirectories(home);
        this.tls = hasTls ? Optional.of(serverTls()) : Optional.empty();
        this.server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        threads.execute(this::accept);
    }

    /** For a process that reaches the store through this proxy. */
    Map<String, String> environment() {
        Map<String, String> environment = new HashMap<>(store.environment());
        String scheme = tls.isPresent() ? "https" : "http";
        environment.put("AWS_ENDPOINT_URL_S3", scheme + "://localhost:" + server.getLocalPort());
        return environment;
    }

    /** Returns the flags with which a JVM trusts this proxy. */
    String[] trustFlags() throws IOException, GeneralSecurityException {
        KeyStore trusted = emptyKeyStore();
        trusted.setCertificateEntry("authority", certificate(TestAuthority.authority()));
        Path file = home.resolve("trusted.p12");
        try (OutputStream out = Files.newOutputStream(file)) {
            trusted.store(out, PASSWORD.toCharArray());
        }
        return new String[] {"-Djavax.net.ssl.trustStore=" + file, "-Djavax.net.ssl.trustStorePassword=" + PASSWORD};
    }

    /** Hands the store the uploads that this fault has held back. */
    void deliverLate(Fault fault) throws IOException {
        for (Request request : List.copyOf(late)) {
            if (request.head().startsWith("PUT") && request.fault() == fault && late.remove(request)) {
                forward(request, OutputStream.nullOutputStream());
            }
        }
    }

    private void accept() {
        try {
            while (!server.isClosed()) {
                Socket connection = server.accept();
                connections.add(connection);
                threads.execute(() -> serve(connection));
            }
        } catch (IOException e) {
            // The proxy is closed.
        }
    }

    private void serve(Socket connection) {
        try (connection) {
            connection.setTcpNoDelay(true);
            Socket client = tls.isPresent() ? tls.get().createSocket(connection, null, true) : connection;
            if (exchange(new BufferedInputStream(client.getInputStream()), client.getOutputStream())) {
                client.close();
            } else {
                connection.setSoLinger(true, 0);
            }
        } catch (IOException e) {
            // The client has given up.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns false if the connection is to be reset. */
    private boolean exchange(InputStream in, OutputStream out) throws IOException, InterruptedException {
        String head = readHead(in);
        Matcher length = LENGTH.matcher(head);
        long bytes = length.find() ? Long.parseLong(length.group(1)) : 0;
        Fault fault = faults.draw(head.substring(0, head.indexOf(" HTTP/")), bytes);
        Request request = new Request(head, Files.createTempFile(home, "body", ""), fault);
        if (head.toLowerCase(Locale.ROOT).contains("expect: 100-continue")) {
            out.write("HTTP/1.1 100 Continue\r\n\r\n".getBytes(UTF_8));
        }
        boolean isCut = fault == Fault.RESET || fault == Fault.SILENT;
        receive(in, request.body(), isCut ? bytes / 2 : bytes, fault == Fault.SLOW);
        switch (fault) {
            case NONE, SLOW, STALL -> {
                Thread.sleep(fault == Fault.STALL ? RequestFaults.DELAY.toMillis() : 0);
                forward(request, out);
                return true;
            }
            case LOST_ANSWER -> forward(request, OutputStream.nullOutputStream());
            case RESET_AND_LATE, SILENT_AND_LATE -> late.add(request);
            case RESET, SILENT -> Files.delete(request.body());
        }
        if (fault.isSilent()) {
            new CountDownLatch(1).await(); // until the close interrupts it
        }
        return false;
    }

    private static String readHead(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException();
            }
            head.append((char) next);
        }
        return head.toString();
    }

    private void receive(InputStream in, Path file, long bytes, boolean isSlow)
            throws IOException, InterruptedException {
        byte[] piece = new byte[PIECE_BYTES];
        try (OutputStream out = Files.newOutputStream(file)) {
            for (long left = bytes; left > 0; left -= PIECE_BYTES) {
                int count = (int) Math.min(left, PIECE_BYTES);
                if (in.readNBytes(piece, 0, count) < count) {
                    throw new EOFException();
                }
                out.write(piece, 0, count);
                if (isSlow) {
                    crossSlowLink();
                }
            }
        }
    }

    /** The sleep is the time that a piece takes on the link. */
    private void crossSlowLink() throws InterruptedException {
        slowLink.lock();
        try {
            TimeUnit.NANOSECONDS.sleep(SLOW_PIECE.toNanos());
        } finally {
            slowLink.unlock();
        }
    }

    /** The two headers that it changes are not signed. */
    private void forward(Request request, OutputStream answer) throws IOException {
        String head = request.head()
                .replaceAll("(?im)^(connection|expect):.*\r\n", "")
                .replaceFirst("\r\n", "\r\nConnection: close\r\n");
        int port = URI.create(store.environment().get("AWS_ENDPOINT_URL_S3")).getPort();
        try (Socket upstream = new Socket(InetAddress.getLoopbackAddress(), port)) {
            connections.add(upstream);
            upstream.getOutputStream().write(head.getBytes(UTF_8));
            Files.copy(request.body(), upstream.getOutputStream());
            Files.delete(request.body());
            upstream.getInputStream().transferTo(answer);
        }
    }

    private static SSLSocketFactory serverTls() throws IOException, GeneralSecurityException {
        String pem = Files.readString(TestAuthority.key("localhost"));
        byte[] key = Base64.getMimeDecoder().decode(pem.replaceAll("-----.*-----", ""));
        KeyStore keys = emptyKeyStore();
        keys.setKeyEntry(
                "proxy",
                KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key)),
                PASSWORD.toCharArray(),
                new Certificate[] {certificate(TestAuthority.certificate("localhost"))});
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        return context.getSocketFactory();
    }

    private static KeyStore emptyKeyStore() throws IOException, GeneralSecurityException {
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(null, null);
        return keys;
    }

    private static Certificate certificate(Path pem) throws IOException, GeneralSecurityException {
        try (InputStream in = Files.newInputStream(pem)) {
            return CertificateFactory.getInstance("X.509").generateCertificate(in);
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdownNow();
        for (Socket connection : connections) {
            connection.close();
        }
    }
}
