package dev.confab.cli.setup;

import dev.confab.gossip.wire.Address;
import dev.confab.internal.gossip.transport.Loopback;
import dev.confab.internal.text.Escapes;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a node is to run. Names are not resolved: they may mean something else on this machine, or nothing yet. Immutable.
 *
 * @param name of the node and of its directory
 * @param address where the other nodes reach it
 */
record Host(String name, Address address) {

    private static final int PORT_DEFAULT = 7600;
    private static final int API_PORT_OFFSET = 2;
    private static final int PORT_MAX = 65_535 - API_PORT_OFFSET;

    /** The limit of a node's name, and of a certificate's common name. */
    private static final int NAME_LENGTH_MAX = 64;

    private static final Pattern HOST_AND_PORT =
            Pattern.compile("(?:\\[([\\da-f.]*:[\\da-f.:]*)]|([^\\[\\]:]+))(?::(\\d{1,9}))?");

    /** The last label begins with a letter, so that a mistyped IP address is no name. */
    private static final Pattern DNS_NAME =
            Pattern.compile("([a-z\\d]([a-z\\d-]{0,61}[a-z\\d])?\\.){0,32}[a-z]([a-z\\d-]{0,61}[a-z\\d])?");

    /** @throws IllegalArgumentException if the text is not a name or an IP address, with or without a port */
    static Host parse(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        Matcher parts =
                HOST_AND_PORT.matcher(lower.matches("[\\da-f.]*(:[\\da-f.]*){2,8}") ? "[" + lower + "]" : lower);
        if (!parts.matches()) {
            throw malformed(text);
        }
        String given = parts.group(1) == null ? parts.group(2) : parts.group(1);
        InetAddress ip = NetUtil.createInetAddressFromIpAddressString(given);
        if (ip == null && !DNS_NAME.matcher(given).matches()) {
            throw malformed(text);
        } else if (ip != null && (ip.isAnyLocalAddress() || ip.isMulticastAddress())) {
            throw wrong("the address at which other nodes reach a host", text);
        }
        int port = parts.group(3) == null ? PORT_DEFAULT : Integer.parseInt(parts.group(3));
        if (port < 1 || port > PORT_MAX) {
            throw wrong("a port from 1 to " + PORT_MAX + ", since the HTTP API takes that port plus 2", text);
        }
        String host = ip == null ? given : NetUtil.toAddressString(ip);
        String name = host.replace(':', '-') + (parts.group(3) == null ? "" : "-" + port);
        if (name.length() > NAME_LENGTH_MAX) {
            throw wrong("at most " + NAME_LENGTH_MAX + " characters, as in a shorter name or an IP address", text);
        } else if (name.equals(ClusterFiles.AUTHORITY) || name.equals(ClusterFiles.OPERATOR)) {
            throw new IllegalArgumentException(
                    "the directory " + name + " is not for a host; write this host as " + name + ":" + PORT_DEFAULT);
        }
        return new Host(name, new Address(host, port));
    }

    private static IllegalArgumentException malformed(String text) {
        return wrong("a host such as app-1.example.com, 10.0.0.1, 10.0.0.1:7600, fd00::1 or [fd00::1]:7600", text);
    }

    private static IllegalArgumentException wrong(String expected, String text) {
        return new IllegalArgumentException("expected " + expected + ", found " + Escapes.json(text));
    }

    /** @throws IllegalArgumentException if the two cannot be nodes of one cluster */
    void requireCompatible(Host other) {
        String both = other.address + " and " + address;
        int distance = Math.abs(address.port() - other.address.port());
        if (name.equals(other.name) || address.equals(other.address)) {
            throw new IllegalArgumentException("expected different hosts, or different ports, found " + both);
        } else if (address.host().equals(other.address.host()) && distance == API_PORT_OFFSET) {
            throw new IllegalArgumentException(
                    both + " collide, since a node's HTTP API takes its port plus 2; choose ports that are 10 apart");
        } else if (isLoopback() != other.isLoopback()) {
            throw new IllegalArgumentException("expected all hosts on loopback or none, found " + both
                    + "; other machines cannot reach a loopback address");
        }
    }

    Address api() {
        return new Address(address.host(), address.port() + API_PORT_OFFSET);
    }

    String console() {
        return "https://" + api() + "/console/";
    }

    /**
     * Where to listen in order to be reached at that port. That is on all interfaces, since the host's address may be that of a NAT, and
     * Debian resolves a machine's own name to 127.0.1.1. Nodes on loopback stay there, and can share a port.
     */
    Address listen(int port) {
        String all = address.host().contains(":") ? "::" : "0.0.0.0";
        return new Address(isLoopback() ? address.host() : all, port);
    }

    boolean isIp() {
        return NetUtil.createByteArrayFromIpAddressString(address.host()) != null;
    }

    private boolean isLoopback() {
        return Loopback.includes(address);
    }
}
