package dev.confab.internal.local;

import dev.confab.access.TokenIssuer;
import dev.confab.gossip.Discovery;
import dev.confab.gossip.transport.Tls;
import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.history.HistoryOptions;
import dev.confab.internal.backup.BackupLocation;
import dev.confab.internal.gossip.membership.NodeMetadata;
import dev.confab.internal.gossip.membership.Seed;
import dev.confab.internal.gossip.transport.TlsAccess;
import dev.confab.internal.raft.TimeoutScale;
import dev.confab.internal.replica.Bundle;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.Limits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a node is started with, checked. Immutable.
 *
 * @param listen null for a node without a port
 * @param advertise null to be reached where it listens
 * @param dataDirectory null to keep nothing on disk
 * @param nodeMetadata what the node says of itself to the others
 * @param discovery null for none
 * @param isForced whether a voter forces its log to the disk before it acknowledges
 * @param voters how many voters there should be; 0 for as many as there were founders, and 3 at least
 * @param voterPatience how long a voter may be away before its seat goes to another node
 * @param bundle what is shown while the node has no configuration of its own; null for nothing
 * @param liveWithin how old a view may be to count as live
 * @param history the bounds of what the node remembers
 * @param isHistoryOnDemand whether that was asked for; see {@link #fetchesHistoryOnDemand}
 * @param tokenIssuers whose tokens the node accepts while it leads
 * @param keyring the private keys for sealed values
 * @param founders how many discovered nodes found a cluster; 0 if the seeds do
 * @param backups where automatic backups go; null for none
 * @param closeWithin how long closing the node may take
 * @param spreadsVoters whether this node, as the leader, moves votes to spread them
 * @param areBackupsOff whether it has no backups on purpose, although its cluster may have had some
 */
public record NodeOptions(
        String cluster,
        PeerId node,
        @Nullable Address listen,
        @Nullable Address advertise,
        List<Seed> seeds,
        @Nullable Path dataDirectory,
        TransportSecurity protection,
        boolean isForced,
        Duration electionTimeout,
        Duration heartbeatInterval,
        Limits limits,
        NodeMetadata nodeMetadata,
        @Nullable Discovery discovery,
        int voters,
        Duration voterPatience,
        @Nullable Bundle bundle,
        Duration liveWithin,
        HistoryOptions history,
        boolean isHistoryOnDemand,
        List<TokenIssuer> tokenIssuers,
        Keyring keyring,
        int founders,
        @Nullable BackupLocation backups,
        Duration closeWithin,
        boolean spreadsVoters,
        boolean areBackupsOff) {

    public NodeOptions {
        seeds = List.copyOf(seeds);
        tokenIssuers = List.copyOf(tokenIssuers);
    }

    /** Whether this node runs as a pod of a Deployment does: its name, address and directory may end with its process. */
    public boolean isReplaceable() {
        return founders > 0;
    }

    /** Whether this node has no data directory, and is not the voter of a cluster in memory either. It can never vote. */
    public boolean isFollowerInMemory() {
        Address reached = advertise == null ? listen : advertise;
        return dataDirectory == null
                && reached != null
                && (!seeds.isEmpty() || discovery != null)
                && seeds.stream().noneMatch(seed -> seed.means(node, reached));
    }

    /** Voters, spares and all histories on a disk stay whole, whatever was asked for. */
    public boolean fetchesHistoryOnDemand() {
        return isHistoryOnDemand && history.isOn() && isFollowerInMemory();
    }

    public boolean hasNamedVoters() {
        Tls tls = protection.tls();
        return tls != null && TlsAccess.TLS.get().voters(tls).isSet();
    }

    /** For calls that wait for the disk of a voter. */
    public TimeoutScale timeoutScale() {
        return TimeoutScale.of(electionTimeout);
    }
}
