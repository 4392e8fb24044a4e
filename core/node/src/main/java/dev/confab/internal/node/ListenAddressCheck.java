package dev.confab.internal.node;

import dev.confab.gossip.wire.Address;
import dev.confab.internal.gossip.membership.Seed;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;

/**
 * Refuses a host name to listen on that means this machine only. Debian writes the machine's own name as 127.0.1.1 into {@code /etc/hosts}:
 * the node would start, reach the others, and never be reached.
 */
final class ListenAddressCheck {

    private ListenAddressCheck() {}

    /** Looks a name up. */
    @FunctionalInterface
    interface Resolver {
        InetAddress resolve(String host) throws UnknownHostException;
    }

    /**
     * Checks a node that advertises where it listens.
     *
     * @throws IllegalStateException if that is a name which is loopback here, and there are seeds on other machines
     */
    static void check(Address listen, List<Seed> seeds, Resolver resolver) {
        if (isIp(listen.host())) {
            return;
        }
        List<Seed> elsewhere = seeds.stream()
                .filter(seed -> !isThisMachine(seed.address().host(), listen.host()))
                .toList();
        if (elsewhere.isEmpty()) {
            return;
        }
        InetAddress ip;
        try {
            ip = resolver.resolve(listen.host());
        } catch (UnknownHostException e) {
            return; // the transport says so
        }
        if (ip.isLoopbackAddress()) {
            throw new IllegalStateException(
                    "listen is " + listen + ", and " + listen.host() + " is the loopback address "
                            + ip.getHostAddress() + " on this machine, so the seeds " + elsewhere
                            + " cannot reach this node; listen on an IP address of the network, or correct /etc/hosts");
        }
    }

    /** By the text alone: seeds may be unknown for now, and looking them up may take long. */
    private static boolean isThisMachine(String host, String listen) {
        return host.equalsIgnoreCase(listen)
                || host.equalsIgnoreCase("localhost")
                || host.startsWith("127.")
                || host.equals("::1")
                || host.equals("0:0:0:0:0:0:0:1");
    }

    private static boolean isIp(String host) {
        return host.indexOf(':') >= 0 || host.matches("[0-9.]+");
    }
}
