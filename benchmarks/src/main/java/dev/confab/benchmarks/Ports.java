package dev.confab.benchmarks;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/** Addresses on loopback for the nodes of a benchmark. Thread-safe. */
public final class Ports {

    // Below the ports of outgoing connections, one of which could take the port of a node while it restarts.
    private static final int FIRST = 20_000;
    private static final int COUNT = 10_000;

    private static int next = ThreadLocalRandom.current().nextInt(COUNT);

    private Ports() {}

    /** A new address whose port, and the one after it, were free a moment ago. */
    public static synchronized String freeAddress() {
        for (int tries = 0; tries < COUNT / 2; tries++) {
            next = (next + 2) % COUNT;
            int port = FIRST + next;
            if (isFree(port) && isFree(port + 1)) {
                return "127.0.0.1:" + port;
            }
        }
        throw new IllegalStateException("no port is free");
    }

    public static List<String> freeAddresses(int count) {
        return Stream.generate(Ports::freeAddress).limit(count).toList();
    }

    public static int of(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    private static boolean isFree(int port) {
        try {
            new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
            new DatagramSocket(port, InetAddress.getLoopbackAddress()).close();
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
