package dev.confab.writemodel;

import dev.confab.fixtures.FreePorts;
import dev.confab.gossip.wire.Address;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Relays on loopback before nodes named {@code node-<number>}, which can hold a node back or cut it off. Thread-safe. */
final class Relays implements AutoCloseable {

    private static final int NOBODY = -1;
    private static final Pattern NAME = Pattern.compile("node-(\\d)");

    private final Set<Closeable> open = ConcurrentHashMap.newKeySet();
    private final Set<Link> links = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile CountDownLatch released = new CountDownLatch(0);
    private volatile int held = NOBODY;
    private volatile int cut = NOBODY;

    private record Link(int dialer, int called, Socket socket) {

        boolean has(int node) {
            return dialer == node || called == node;
        }
    }

    /** Returns the address that the node which listens there must advertise. */
    String relay(int node, String listen) throws IOException {
        ServerSocket server = new ServerSocket(FreePorts.port(), 50, InetAddress.getLoopbackAddress());
        open.add(server);
        threads.submit(() -> {
            while (!server.isClosed()) {
                Socket dialer = server.accept();
                open.add(dialer);
                threads.submit(() -> connect(dialer, node, Address.parse(listen)));
            }
            return null;
        });
        return "127.0.0.1:" + server.getLocalPort();
    }

    /** The node receives nothing until {@link #release}. It can still send, and nothing is lost. */
    void hold(int node) {
        released = new CountDownLatch(1);
        held = node;
    }

    void release() {
        held = NOBODY;
        released.countDown();
    }

    /** Breaks the node's connections, and allows no new ones until {@link #heal}. */
    void cut(int node) throws IOException {
        cut = node;
        for (Link link : links) {
            if (link.has(node)) {
                link.socket().close();
            }
        }
    }

    void heal() {
        cut = NOBODY;
    }

    /** The first name in the hello is the dialer's. A failure closes both sockets, which is all that a node would see. */
    private Void connect(Socket dialer, int called, Address listen) throws IOException, InterruptedException {
        try (dialer;
                Socket node = new Socket(listen.host(), listen.port())) {
            DataInputStream in = new DataInputStream(dialer.getInputStream());
            byte[] hello = in.readNBytes(in.readInt());
            Matcher name = NAME.matcher(new String(hello, StandardCharsets.ISO_8859_1));
            Link link = new Link(name.find() ? Integer.parseInt(name.group(1)) : called, called, dialer);
            links.add(link);
            if (!link.has(cut)) {
                node.getOutputStream()
                        .write(ByteBuffer.allocate(Integer.BYTES + hello.length)
                                .putInt(hello.length)
                                .put(hello)
                                .array());
                threads.submit(() -> copy(node, dialer, link.dialer()));
                copy(dialer, node, called);
            }
            return null;
        }
    }

    private Void copy(Socket from, Socket to, int receiver) throws IOException, InterruptedException {
        try (to) {
            to.setTcpNoDelay(true);
            byte[] bytes = new byte[16 << 10];
            for (int count; (count = from.getInputStream().read(bytes)) > 0; ) {
                if (receiver == held) {
                    released.await();
                }
                to.getOutputStream().write(bytes, 0, count);
            }
            return null;
        }
    }

    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        for (Closeable socket : open) {
            socket.close();
        }
    }
}
