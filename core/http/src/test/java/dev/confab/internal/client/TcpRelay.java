package dev.confab.internal.client;

import dev.confab.fixtures.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** Passes each TCP connection to the next of its targets. With several it is a load balancer, and with one the port of a machine that can fail. Thread-safe. */
final class TcpRelay implements AutoCloseable {

    private static final int BACKLOG = 32;

    private final ServerSocket server = new ServerSocket(FreePorts.port(), BACKLOG, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final AtomicInteger connections = new AtomicInteger();
    private volatile List<String> targets;
    private volatile boolean isFrozen;

    TcpRelay(List<String> targets) throws IOException {
        this.targets = targets;
        threads.submit(this::accept);
    }

    int port() {
        return server.getLocalPort();
    }

    String address() {
        return "127.0.0.1:" + port();
    }

    int connections() {
        return connections.get();
    }

    /** Open connections stay, as after a failed health check. */
    void remove(String target) {
        targets = targets.stream().filter(other -> !other.equals(target)).toList();
    }

    /** As a stopped process: the kernel accepts connections, and nothing answers. */
    void freeze() {
        isFrozen = true;
    }

    /** New connections time out as well, since Linux drops their packets while the backlog is full. */
    void losePackets() throws IOException {
        freeze();
        try {
            for (int i = 0; i < 2 * BACKLOG; i++) {
                kept(new Socket()).connect(server.getLocalSocketAddress(), 200);
            }
        } catch (SocketTimeoutException e) {
            return;
        }
        throw new IllegalStateException("the backlog does not fill up");
    }

    private Void accept() throws IOException {
        while (!isFrozen) {
            Socket client = kept(server.accept());
            List<String> present = targets;
            URI target = URI.create("tcp://" + present.get(connections.getAndIncrement() % present.size()));
            threads.submit(() -> connect(client, target));
        }
        return null;
    }

    private Void connect(Socket client, URI target) throws IOException {
        Socket node = kept(new Socket());
        try {
            node.connect(new InetSocketAddress(target.getHost(), target.getPort()));
        } catch (IOException e) {
            client.close();
        }
        threads.submit(() -> copy(node, client));
        return copy(client, node);
    }

    private Void copy(Socket from, Socket to) throws IOException {
        byte[] bytes = new byte[16 << 10];
        try {
            int count;
            while ((count = from.getInputStream().read(bytes)) > 0 && !isFrozen) {
                to.getOutputStream().write(bytes, 0, count);
            }
        } finally {
            if (!isFrozen) {
                to.close();
            }
        }
        return null;
    }

    private Socket kept(Socket socket) throws IOException {
        sockets.add(socket);
        socket.setTcpNoDelay(true);
        return socket;
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdownNow();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
