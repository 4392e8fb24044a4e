package dev.confab.internal.health;

import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.MemberView;
import dev.confab.internal.gossip.membership.Seed;
import dev.confab.internal.gossip.transport.ConnectionState;
import dev.confab.internal.gossip.transport.FailureText;
import dev.confab.internal.gossip.transport.OutboundConnectionEvent;
import dev.confab.internal.local.NodeOptions;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which of the nodes that this one is told of by its configuration, or by its disk, were reached since its start. Thread-safe.
 */
public final class SeedContacts {

    /** How long a seed may be silent before it is a problem: those of one deployment start one after the other. */
    static final Duration PATIENCE = Duration.ofSeconds(30);

    private final List<Seed> seeds;
    private final Set<Address> known;
    private final Map<Address, String> silent = new ConcurrentHashMap<>();
    private final Map<Address, Long> refusedSinceNanos = new ConcurrentHashMap<>();
    private final LongSupplier nanoTime;
    private final long beginNanos;

    /**
     * @param seeds those of the configuration, without this node
     * @param voters where the disk says that the other voters were
     */
    public SeedContacts(List<Seed> seeds, List<Seed> voters, LongSupplier nanoTime) {
        this.seeds = seeds;
        this.nanoTime = nanoTime;
        this.beginNanos = nanoTime.getAsLong();
        this.known = Stream.concat(seeds.stream(), voters.stream())
                .map(Seed::address)
                .collect(Collectors.toUnmodifiableSet());
        known.forEach(address -> silent.put(address, "it was not dialled yet"));
    }

    /** Takes note of a change of a connection that this node dialled. */
    public void onConnection(OutboundConnectionEvent event) {
        Address address = event.address();
        if (event.state() == ConnectionState.CONNECTED) {
            silent.remove(address);
        } else if (event.reason() != null) {
            silent.computeIfPresent(address, (seed, before) -> event.reason());
        }
        if (event.isNobodyThere()) {
            refusedSinceNanos.putIfAbsent(address, nanoTime.getAsLong());
        } else {
            refusedSinceNanos.remove(address);
        }
    }

    /** Whether neither the configuration nor the disk names another node. */
    boolean isAlone() {
        return known.isEmpty();
    }

    /** Whether the machines of all of them have said for that long that nobody listens there; false if there are none. */
    boolean isNobodyThere(Duration forAtLeast) {
        long now = nanoTime.getAsLong();
        return !known.isEmpty()
                && known.stream().allMatch(address -> {
                    Long since = refusedSinceNanos.get(address);
                    return since != null && now - since >= forAtLeast.toNanos();
                });
    }

    /** Names the seeds that were never reached; absent while there are none, and for a while after the start. */
    Optional<String> problem(Collection<MemberView> members) {
        if (nanoTime.getAsLong() - beginNanos < PATIENCE.toNanos()) {
            return Optional.empty();
        }
        String never = seeds.stream()
                .filter(seed -> silent.containsKey(seed.address()) && !isHeard(seed, members))
                .map(seed -> seed + " (" + silent.get(seed.address()) + ")")
                .collect(Collectors.joining(", "));
        return never.isEmpty()
                ? Optional.empty()
                : Optional.of("seeds that never answered since this node was started: " + never
                        + "; start them, or correct seeds(...); if they run, " + FailureText.USUAL_CAUSES);
    }

    /**
     * It may have dialled this node or answered by datagrams, or others know that it lives: then this node does not dial it, in a large
     * fleet for hours.
     */
    private static boolean isHeard(Seed seed, Collection<MemberView> members) {
        return members.stream()
                .filter(row ->
                        row.probePayload() != null || !row.member().state().isGone())
                .map(MemberView::member)
                .anyMatch(member -> seed.means(member.id(), member.address())
                        || seed.address().equals(member.address()));
    }

    /** Those of the configuration that are other nodes. */
    public static List<Seed> others(NodeOptions options, Address advertised) {
        PeerId self = options.node();
        return options.seeds().stream()
                .filter(seed -> !seed.means(self, advertised) && !seed.address().equals(advertised))
                .toList();
    }
}
