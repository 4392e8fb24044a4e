package dev.confab.internal.gossip.broadcast;

import dev.confab.gossip.wire.PeerId;
import java.util.Arrays;
import java.util.Collection;

/** Peers in one order, as a circle. Immutable. */
final class Ring {

    private final int order;
    private final TreePosition[] treePositions;

    Ring(Collection<PeerId> peers, int order) {
        this.order = order;
        this.treePositions = peers.stream()
                .map(peer -> TreePosition.of(peer, order))
                .sorted()
                .toArray(TreePosition[]::new);
    }

    int size() {
        return treePositions.length;
    }

    TreePosition place(int index) {
        return treePositions[index];
    }

    boolean contains(PeerId peer) {
        return Arrays.binarySearch(treePositions, TreePosition.of(peer, order)) >= 0;
    }

    /** Where the first one after that place is; the size where there is none. */
    int after(TreePosition treePosition) {
        int found = Arrays.binarySearch(treePositions, treePosition);
        return found >= 0 ? found + 1 : -found - 1;
    }

    /** How many there are up to and with that position; so, where the first one behind it is. */
    int countTo(long position) {
        int low = 0;
        int high = treePositions.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (treePositions[middle].position() <= position) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** The peer before that one, which must be on the circle. */
    PeerId previous(PeerId peer) {
        int own = after(TreePosition.of(peer, order)) - 1;
        return treePositions[Math.floorMod(own - 1, treePositions.length)].peer();
    }

    /** The next one on the circle; the peer itself where it is alone. */
    PeerId next(PeerId peer) {
        int after = after(TreePosition.of(peer, order));
        return treePositions.length == 0 ? peer : treePositions[after % treePositions.length].peer();
    }
}
