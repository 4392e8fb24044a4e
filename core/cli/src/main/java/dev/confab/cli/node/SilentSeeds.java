package dev.confab.cli.node;

import dev.confab.gossip.wire.Address;
import dev.confab.internal.api.message.NodeMessages.NodeView;
import java.net.InetSocketAddress;
import java.util.List;

/** The seeds that are none of the nodes that a command hears of: nobody tells a newcomer of each node that is gone. */
final class SilentSeeds {

    private SilentSeeds() {}

    /** Returns them as they are written. Takes the nodes of a status. May ask the resolver. */
    static List<String> of(List<String> seeds, List<NodeView> nodes) {
        return seeds.stream()
                .filter(seed ->
                        nodes.stream().noneMatch(node -> !node.state().equals(NodeView.SILENT) && isSame(seed, node)))
                .toList();
    }

    private static boolean isSame(String seed, NodeView node) {
        int equals = seed.indexOf('=');
        return equals < 0
                ? place(seed).equals(place(node.address()))
                : seed.substring(0, equals).equals(node.node());
    }

    private static InetSocketAddress place(String text) {
        Address address = Address.parse(text);
        return new InetSocketAddress(address.host(), address.port());
    }
}
