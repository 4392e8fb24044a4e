package dev.confab.cli;

import dev.confab.gossip.wire.Address;
import dev.confab.internal.gossip.transport.Loopback;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

/** Where a command listens for the nodes, which connect back to it. Asks the resolver, so it may block. */
public final class ListenAddress {

    private ListenAddress() {}

    /**
     * Returns the address from which this machine would send to the first seed that has a route, and a free port. The name of a stopped
     * container or pod does not resolve. A name that leads to loopback comes last: Debian resolves a machine's own name to 127.0.1.1,
     * and nodes on other machines could not connect back.
     *
     * @throws IllegalArgumentException if no seed has a route
     */
    static String towards(List<String> seeds) {
        return towards(seeds, ListenAddress::towards);
    }

    /** Finds the address from which this machine would send to a seed. */
    interface Routes {
        String towards(Address seed) throws IOException;
    }

    static String towards(List<String> seeds, Routes routes) {
        List<String> failures = new ArrayList<>();
        List<String> local = new ArrayList<>();
        for (String seed : seeds) {
            try {
                Address address = Address.parse(seed.substring(seed.indexOf('=') + 1));
                String own = routes.towards(address);
                if (Loopback.includes(address) || !isLoopback(own)) {
                    return own;
                }
                local.add(own);
            } catch (IOException e) {
                failures.add(seed + " (" + e.getMessage() + ")");
            }
        }
        if (!local.isEmpty()) {
            return local.get(0);
        }
        throw new IllegalArgumentException(
                "a seed must be a host that can be reached from here, was " + String.join(", ", failures));
    }

    /**
     * As {@link #towards(List)}, for the name of a discovery.
     *
     * @throws NotJoinedException if it has no address, as a headless service without pods
     */
    static String towardsDiscovered(String name) {
        try {
            return towards(Address.parse(name));
        } catch (IOException e) {
            throw new NotJoinedException(
                    "--discovery " + name + " has no address that can be reached from here (" + e.getMessage()
                            + "): check the name, and that a node runs",
                    e);
        }
    }

    private static String towards(Address address) throws IOException {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(
                    new InetSocketAddress(InetAddress.getByName(address.host()), address.port())); // sends nothing
            return new Address(socket.getLocalAddress().getHostAddress(), 0).toString();
        }
    }

    /** Whether only this machine reaches it. */
    public static boolean isLoopback(String address) {
        try {
            return InetAddress.getByName(Address.parse(address).host()).isLoopbackAddress();
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
