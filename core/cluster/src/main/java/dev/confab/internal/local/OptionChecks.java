package dev.confab.internal.local;

import dev.confab.gossip.wire.Address;
import dev.confab.internal.backup.BackupLocation;
import dev.confab.internal.text.OptionMessage;
import dev.confab.internal.text.OptionMessage.Name;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Refuses options that are valid one by one but do not fit together. */
public final class OptionChecks {

    private OptionChecks() {}

    /**
     * Checks all options.
     *
     * @param isSingle whether the node is meant to be a cluster of its own
     * @param api where it serves the HTTP API; null if it does not
     * @throws IllegalArgumentException if they do not fit together; the message says what to do
     */
    public static void check(NodeOptions options, boolean isSingle, @Nullable Address api) {
        if (options.isReplaceable()) {
            requireFoundingByDiscovery(options, isSingle);
            requireDirectories(options);
            requireBackups(options);
        }
        requirePurpose(options, isSingle);
        requireMemory(options);
        requireDirectoryOfLoneVoter(options, api);
        requireVotersForTokens(options);
    }

    private static void requireFoundingByDiscovery(NodeOptions options, boolean isSingle) {
        if (!options.seeds().isEmpty()) {
            throw OptionMessage.illegalArgument(
                    Name.FOUNDERS,
                    " and ",
                    Name.SEEDS,
                    " are two ways to found a cluster, and both are set;"
                            + " leave out the seeds: a node with founders also joins a cluster that its discovery finds");
        }
        if (isSingle) {
            throw OptionMessage.illegalArgument(
                    Name.FOUNDERS,
                    " and ",
                    Name.SINGLE,
                    " exclude each other; for one replica use ",
                    Name.ONE_FOUNDER,
                    " without ",
                    Name.SINGLE);
        }
        if (options.discovery() == null) {
            throw OptionMessage.illegalArgument(
                    Name.FOUNDERS,
                    " needs ",
                    Name.DISCOVERY,
                    " to find the other nodes, such as the name and port of a headless service");
        }
    }

    private static void requireDirectories(NodeOptions options) {
        Path data = options.dataDirectory();
        if (data == null) {
            throw OptionMessage.illegalArgument(
                    Name.FOUNDERS,
                    " needs ",
                    Name.DATA_DIRECTORY,
                    ", because this node may have to vote; an emptyDir is enough."
                            + " On a node that only follows, leave out founders");
        }
        if (options.backups() instanceof BackupLocation.Directory backups
                && backups.path().normalize().startsWith(data.toAbsolutePath().normalize())) {
            throw new IllegalArgumentException(
                    "backups must be a directory that all nodes share and that outlives them, was " + backups
                            + ", which is in this node's data directory; use a shared volume or a bucket");
        }
    }

    private static void requireBackups(NodeOptions options) {
        if (options.backups() == null && !options.areBackupsOff()) {
            throw OptionMessage.illegalArgument(
                    Name.FOUNDERS,
                    " needs ",
                    Name.BACKUPS,
                    ", a directory that all voters share or s3://BUCKET/PREFIX, because all values are lost when the last"
                            + " pod stops; to accept that, set ",
                    Name.NO_BACKUPS);
        }
    }

    private static void requirePurpose(NodeOptions options, boolean isSingle) {
        Address listen = options.listen();
        boolean isAlone = options.seeds().isEmpty() && options.discovery() == null;
        if (listen != null
                && isAlone
                && !isSingle
                && !LocalAddresses.resolve(listen).isLoopbackAddress()) {
            throw OptionMessage.illegalArgument(
                    "a node that listens on " + listen + " needs ",
                    Name.SEEDS,
                    ", the nodes to begin with; say ",
                    Name.SINGLE,
                    " if it is to be a cluster of its own");
        }
    }

    private static void requireMemory(NodeOptions options) {
        Address reached = options.advertise() == null ? options.listen() : options.advertise();
        boolean isVoter =
                reached != null && options.seeds().stream().anyMatch(seed -> seed.means(options.node(), reached));
        if (isVoter && options.nodeMetadata().isAgent()) {
            throw new IllegalArgumentException("an agent never votes, but " + options.node() + " at " + reached
                    + " is one of the seeds " + options.seeds() + "; give it another name and address");
        }
        if (isVoter && options.seeds().size() > 1 && options.dataDirectory() == null) {
            throw OptionMessage.illegalArgument(
                    "node " + options.node() + " is one of the seeds " + options.seeds()
                            + ", so it votes and must remember what it agreed to; give it a ",
                    Name.DATA_DIRECTORY);
        }
    }

    /** On loopback it may stay in memory, for tests and trials. */
    private static void requireDirectoryOfLoneVoter(NodeOptions options, @Nullable Address api) {
        if (options.dataDirectory() != null || options.isFollowerInMemory()) {
            return;
        }
        Optional<Address> open = Stream.of(options.listen(), api)
                .filter(Objects::nonNull)
                .filter(address -> !LocalAddresses.resolve(address).isLoopbackAddress())
                .findFirst();
        if (open.isPresent()) {
            throw OptionMessage.illegalArgument(
                    "node " + options.node() + " is the only voter of its cluster and listens beyond loopback, on "
                            + open.get() + ", but would forget all writes when it stops; give it a ",
                    Name.DATA_DIRECTORY);
        }
    }

    private static void requireVotersForTokens(NodeOptions options) {
        if (!options.tokenIssuers().isEmpty() && !options.hasNamedVoters()) {
            throw OptionMessage.illegalArgument(
                    Name.TOKENS,
                    " needs ",
                    Name.TLS,
                    " with ",
                    Name.TLS_VOTERS,
                    ", the names of the voters' certificates; without them any member could pose as the leader and collect tokens");
        }
    }
}
