package dev.confab.internal.framework;

import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.Seed;
import dev.confab.internal.gossip.transport.FailureText;
import dev.confab.internal.gossip.transport.PortInUseException;
import dev.confab.internal.local.LocalAddresses;
import dev.confab.internal.local.PodDefaults;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The name of a node and the address on which it listens, where {@code confab.node} and {@code confab.listen} do not say: those of the seed
 * that is this machine, else the application's name with the host's, and port {@value PodDefaults#PORT}. Immutable.
 *
 * @param listen absent for a node that knows of no others: it stays on loopback
 */
record NodePlace(String name, Optional<String> listen) {

    private static final int NAME_CHARS_MAX = 64;

    /**
     * What is known of the place.
     *
     * @param application its name; may be empty
     * @param discovery the name by which others are found, with the port on which all of them listen
     */
    record Known(
            String application,
            @Nullable String node,
            @Nullable String listen,
            @Nullable String advertise,
            @Nullable String discovery,
            List<String> seeds) {

        /** Where other nodes are; one of the seeds may be this node itself. */
        List<Address> others() {
            Stream<Address> found = Stream.ofNullable(discovery).map(Address::parse);
            return Stream.concat(seeds.stream().map(seed -> Seed.parse(seed).address()), found)
                    .toList();
        }

        int port() {
            return discovery == null
                    ? PodDefaults.PORT
                    : Address.parse(discovery).port();
        }
    }

    /** @throws IllegalStateException if several seeds are this machine, or it does not know its name; the message says what to set */
    static NodePlace of(Known known) {
        Optional<Seed> own = own(known);
        String name = known.node() != null
                ? known.node()
                : own.flatMap(Seed::name).map(PeerId::name).orElseGet(() -> nameOf(known.application()));
        if (known.listen() != null || known.others().isEmpty()) {
            return new NodePlace(name, Optional.ofNullable(known.listen()));
        }
        int port = own.map(seed -> seed.address().port()).orElse(known.port());
        return new NodePlace(name, Optional.of(new Address(hostOf(known, own), port).toString()));
    }

    /** With {@code confab.founders} the defaults are those of {@code ConfabOptions}. */
    static NodePlace ofPod(Known known) {
        String name = known.node() != null ? known.node() : PodDefaults.name().name();
        return new NodePlace(name, Optional.ofNullable(known.listen()));
    }

    /** Adds advice if the port that is in use was taken from a seed, which may be a tunnel to another machine. */
    static UncheckedIOException explained(Known known, PortInUseException failure) {
        if (known.listen() != null) {
            return failure;
        }
        return own(known)
                .map(seed -> new UncheckedIOException(
                        "the seed " + seed.address()
                                + " is on this machine, so this node took it for its own address, but"
                                + " that port is in use. If another node has it, set confab.listen to a free port. "
                                + FailureText.THROUGH_A_TUNNEL,
                        failure.getCause()))
                .orElse(failure);
    }

    private static Optional<Seed> own(Known known) {
        List<Seed> own = known.seeds().stream()
                .map(Seed::parse)
                .filter(seed -> isOwn(known, seed))
                .toList();
        if (own.size() > 1) {
            throw new IllegalStateException("of confab.seeds at most one should be this machine, but "
                    + own.stream().map(seed -> seed.address().toString()).toList()
                    + " are; say in confab.listen which one this node is");
        }
        return own.stream().findFirst();
    }

    /** By name if both are known, else by the address that is set, else by the machine. */
    private static boolean isOwn(Known known, Seed seed) {
        if (known.node() != null && seed.name().isPresent()) {
            return seed.name().get().name().equals(known.node());
        }
        String reached = known.advertise() != null ? known.advertise() : known.listen();
        return reached != null
                ? seed.address().equals(Address.parse(reached))
                : LocalAddresses.isLocal(seed.address().host());
    }

    private static String hostOf(Known known, Optional<Seed> own) {
        if (known.advertise() != null) {
            return "0.0.0.0"; // others reach it elsewhere, as behind a NAT
        }
        return own.map(seed -> seed.address().host())
                .filter(LocalAddresses::isLocal)
                .or(() -> LocalAddresses.towards(known.others()))
                .orElseThrow(() -> new IllegalStateException(
                        "this machine should have a network to reach other nodes, but has none but loopback;"
                                + " say in confab.listen where to listen"));
    }

    static String nameOf(String application) {
        String host = LocalAddresses.hostName()
                .orElseThrow(() -> new IllegalStateException(
                        "this machine should know its own name, but does not; set confab.node"));
        String name = (application.isBlank() ? host : application + "-" + host).replaceAll("[^A-Za-z0-9._-]", "-");
        return name.substring(Math.max(0, name.length() - NAME_CHARS_MAX)); // the end is what differs between hosts
    }
}
