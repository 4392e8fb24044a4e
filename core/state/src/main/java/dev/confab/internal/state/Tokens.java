package dev.confab.internal.state;

import dev.confab.gossip.wire.Epoch;
import dev.confab.model.Token;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.zip.CRC32C;

/** Makes the {@link Token} of a place in the history, and tells of which cluster one is. */
public final class Tokens {

    private Tokens() {}

    /** The place of a revision in that epoch of that cluster. */
    public static Token of(ClusterSettings settings, Epoch epoch, long revision) {
        int cluster = settings.isFounded() ? markOf(settings.clusterId()) : 0;
        return new Token(cluster, epoch.counter(), (int) epoch.id(), revision);
    }

    /** The place of that state. */
    public static Token of(State state) {
        return of(state.settings(), state.head().epoch(), state.revision());
    }

    /** Whether the token may be of that cluster. */
    public static boolean isOf(Token token, ClusterSettings settings) {
        return token.cluster() == 0 || token.cluster() == markOf(settings.clusterId());
    }

    /** Never 0, which says that the cluster is not known. */
    private static int markOf(UUID clusterId) {
        CRC32C mark = new CRC32C();
        ByteBuffer id = ByteBuffer.allocate(2 * Long.BYTES);
        id.putLong(clusterId.getMostSignificantBits()).putLong(clusterId.getLeastSignificantBits());
        mark.update(id.flip());
        return mark.getValue() == 0 ? 1 : (int) mark.getValue();
    }
}
