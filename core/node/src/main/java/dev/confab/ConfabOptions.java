package dev.confab;

import dev.confab.access.TokenIssuer;
import dev.confab.gossip.Discovery;
import dev.confab.gossip.transport.ClusterSecret;
import dev.confab.gossip.transport.Tls;
import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.history.HistoryOptions;
import dev.confab.http.HttpApi;
import dev.confab.internal.backup.BackupLocation;
import dev.confab.internal.client.ClientChecks;
import dev.confab.internal.client.ClientSettings;
import dev.confab.internal.frontend.ApiOptions;
import dev.confab.internal.frontend.PageOptions;
import dev.confab.internal.gossip.membership.NodeMetadata;
import dev.confab.internal.gossip.membership.Seed;
import dev.confab.internal.local.LocalAddresses;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.local.OptionChecks;
import dev.confab.internal.local.PodDefaults;
import dev.confab.internal.local.PodDefaults.Addresses;
import dev.confab.internal.local.TransportSecurity;
import dev.confab.internal.replica.Bundle;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.Limits;
import dev.confab.model.Limit;
import dev.confab.sealing.SealKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What a node is started with. Immutable; see {@link #builder}. */
public final class ConfabOptions {

    private final NodeOptions node;
    private final Duration writeDeadline;
    private final Duration liveStartWithin;
    private final boolean requiresEvidence;
    private final boolean hasShutdownHook;
    private final @Nullable PageOptions statusPage;
    private final @Nullable ApiOptions httpApi;
    private final @Nullable ClientSettings client;

    private ConfabOptions(NodeOptions node, @Nullable ClientSettings client, Builder builder) {
        this.client = client;
        this.node = node;
        this.httpApi = builder.httpApi;
        this.liveStartWithin = builder.liveStartWithin;
        this.requiresEvidence = builder.requiresEvidence;
        this.writeDeadline = builder.writeDeadline;
        this.hasShutdownHook = node.isReplaceable() && builder.allowsShutdownHook;
        this.statusPage = builder.statusPage == null
                ? null
                : new PageOptions(builder.statusPage, builder.isStatusPageShownBeyondLoopback);
    }

    /** Returns a builder with the defaults: a cluster of one on loopback, on a port that the system chooses, without a disk. */
    public static Builder builder() {
        return new Builder();
    }

    NodeOptions node() {
        return node;
    }

    /** The same, for what only a node can do. */
    NodeOptions ofMember() {
        if (client != null) {
            throw new UnsupportedOperationException(
                    "a client has only its layers, so it cannot recover or restore a cluster; use the options of a node");
        }
        return node;
    }

    @Nullable
    ClientSettings client() {
        return client;
    }

    Duration liveWithin() {
        return node.liveWithin();
    }

    Duration liveStartWithin() {
        return liveStartWithin;
    }

    boolean requiresEvidence() {
        return requiresEvidence;
    }

    Duration writeDeadline() {
        return writeDeadline;
    }

    boolean hasShutdownHook() {
        return hasShutdownHook;
    }

    @Nullable
    PageOptions statusPage() {
        return statusPage;
    }

    @Nullable
    ApiOptions httpApi() {
        return httpApi;
    }

    /** Collects options. Not thread-safe. */
    public static final class Builder {

        private static final Address LOOPBACK = new Address("127.0.0.1", 0);
        private static final Duration VOTER_PATIENCE = Duration.ofMinutes(2);
        private static final Duration CLOSE_WITHIN_MIN = Duration.ofSeconds(5);
        private static final Duration CLOSE_WITHIN_MAX = Duration.ofMinutes(10);

        private String cluster = "confab";
        private @Nullable PeerId node;
        private @Nullable Address listen;
        private @Nullable Address advertise;
        private List<Seed> seeds = List.of();
        private @Nullable Path dataDirectory;
        private @Nullable Tls tls;
        private @Nullable ClusterSecret secret;
        private final List<TokenIssuer> tokenIssuers = new ArrayList<>();
        private Keyring keyring = Keyring.EMPTY;
        private @Nullable ClientOptions client;
        private boolean isInsecure;
        private boolean isSingle;
        private Durability durability = Durability.FSYNC;
        private Duration electionTimeout = Duration.ofMillis(500);
        private Duration heartbeatInterval = Duration.ofMillis(100);
        private Duration writeDeadline = Duration.ofSeconds(5);
        private Duration liveWithin = Duration.ofSeconds(20);
        private Duration liveStartWithin = Duration.ofSeconds(3);
        private boolean requiresEvidence;
        private Limits limits = Limits.DEFAULT;
        private SortedMap<String, String> labels = new TreeMap<>();
        private boolean isEphemeral;
        private @Nullable Discovery discovery;
        private int founders;
        private @Nullable BackupLocation backups;
        private boolean areBackupsOff;
        private @Nullable Duration closeWithin;
        private boolean allowsShutdownHook = true;
        private int voters;
        private @Nullable Duration voterPatience;
        private boolean spreadsVoters = true;
        private @Nullable Bundle bundle;
        private HistoryOptions history = HistoryOptions.DEFAULT;
        private boolean isHistoryOnDemand;
        private @Nullable Address statusPage;
        private boolean isStatusPageShownBeyondLoopback;
        private @Nullable ApiOptions httpApi;

        private Builder() {}

        /** The cluster's name: nodes of other clusters are turned away. Default: {@code confab}. */
        public Builder cluster(String name) {
            if (name.isBlank() || name.chars().anyMatch(Character::isISOControl)) {
                throw new IllegalArgumentException(
                        "cluster must have visible characters and no control characters, was \"" + name + "\"");
            }
            this.cluster = name;
            return this;
        }

        /**
         * This node's name, unique in the cluster: 1 to 64 characters of {@code A-Z a-z 0-9 . _ -}. Default: {@code node}; with {@link
         * #founders}, the host name.
         */
        public Builder node(String name) {
            this.node = PeerId.of(name);
            return this;
        }

        /**
         * Where to listen, {@code host:port}; port 0 lets the system choose. A host name must be one that the seeds on other machines can
         * use, unless {@link #advertise} names another. Default: {@code 127.0.0.1:0}; with {@link #founders}, all interfaces and
         * the discovery's port.
         */
        public Builder listen(String address) {
            this.listen = Address.parse(address);
            return this;
        }

        /**
         * Where others reach this node, if that is not where it listens. Default with {@link #founders}, if the node listens on all
         * interfaces: this machine's IP address, which in a pod is the pod's.
         */
        public Builder advertise(String address) {
            this.advertise = Address.parse(address);
            return this;
        }

        /**
         * The nodes to begin with, {@code host:port} or {@code name=host:port}, the same list on all of them. Those that are
         * in the list themselves are the first voters, so they need a data directory; 3 or 5 of them. All others join.
         */
        public Builder seeds(String... addresses) {
            return seeds(List.of(addresses));
        }

        /** As {@link #seeds(String...)}. */
        public Builder seeds(List<String> addresses) {
            List<Seed> parsed = new ArrayList<>();
            addresses.forEach(address -> parsed.add(Seed.parse(address)));
            if (parsed.size() > Seed.SEEDS_MAX) {
                throw new IllegalArgumentException(
                        "seeds must be at most " + Seed.SEEDS_MAX + ", were " + parsed.size() + "; 3 or 5 are enough");
            }
            this.seeds = parsed;
            return this;
        }

        /**
         * Finds more nodes than the seeds, so that this one gets to its cluster also when all seeds are gone; for DNS there is
         * {@link dev.confab.gossip.DnsDiscovery}. Asked every few seconds, on a thread of its own. A node with a discovery and
         * without seeds joins whom it finds, and waits for as long as there is nobody.
         */
        public Builder discovery(Discovery value) {
            this.discovery = Objects.requireNonNull(value, "discovery");
            return this;
        }

        /**
         * Lets that many of the nodes that the {@link #discovery} finds found the cluster, in place of seeds: 1 to 7, at most the number of
         * replicas, and the same on all nodes. For processes that are replaced under new names and with empty directories, such as the
         * pods of a Kubernetes Deployment. Default: the seeds found the cluster.
         *
         * <p>Needs a {@link #discovery}, a {@link #dataDirectory} and {@link #backups(String) backups}, which may be {@code none}, and
         * excludes {@link #seeds} and {@link #single}. It changes the defaults of {@link #node}, {@link #listen}, {@link #advertise},
         * {@link #voterPatience} and {@link #closeWithin}. The node is ready
         * only when it has joined and could take over a vote; a bundle does not count. A {@linkplain #withoutShutdownHook shutdown hook}
         * closes it.
         */
        public Builder founders(int count) {
            if (count < 1 || count > 7) {
                throw new IllegalArgumentException("founders must be 1 to 7, was " + count + "; 3 is usual");
            }
            this.founders = count;
            return this;
        }

        /**
         * A directory that all voters share and that outlives them. The leader writes a backup there after changes, and a cluster that is
         * founded begins with the newest one. With {@link #founders}, one node continues a cluster that closed in order. Default: none;
         * with {@link #founders} it must be set.
         */
        public Builder backups(Path directory) {
            this.backups = new BackupLocation.Directory(Objects.requireNonNull(directory, "directory"));
            return this;
        }

        /**
         * As {@link #backups(Path)}, in a directory or at {@code s3://bucket/prefix}. A bucket needs the AWS SDK, which finds credentials,
         * region and endpoint as usual, and a prefix that {@code confab backups init} has prepared. {@code none} turns backups off,
         * also in a running cluster or with {@link #founders}. A blank text sets nothing. A bucket takes options, as in {@code ?region=eu-west-1&sse=AES256}.
         *
         * @throws IllegalArgumentException for any other URL
         */
        public Builder backups(String location) {
            this.areBackupsOff = Objects.requireNonNull(location, "location").equals("none")
                    && !Files.isDirectory(Path.of(location));
            this.backups = areBackupsOff || location.isBlank() ? null : BackupLocation.parse(location);
            return this;
        }

        /**
         * How long {@link Confab#close} may take, 5 s to 10 minutes. Voters that close at the same time hand over one after the other, so
         * give them most of the time that the platform allows before it kills the process. Default: 5 s; with {@link #founders}, 20 s.
         */
        public Builder closeWithin(Duration atMost) {
            if (atMost.compareTo(CLOSE_WITHIN_MIN) < 0 || atMost.compareTo(CLOSE_WITHIN_MAX) > 0) {
                throw new IllegalArgumentException("closeWithin must be 5 s to 10 minutes, was " + atMost);
            }
            this.closeWithin = atMost;
            return this;
        }

        /**
         * Leaves out the shutdown hook that closes a node with {@link #founders} on SIGTERM. For an application that still writes, or needs
         * new values, while it shuts down: the JVM runs all hooks at the same time. It must then close the node itself, or every
         * deployment loses voters.
         */
        public Builder withoutShutdownHook() {
            this.allowsShutdownHook = false;
            return this;
        }

        /**
         * Says something of this node that all others see. At most 8, together at most 256 bytes. The labels {@code region}, {@code zone}
         * and {@code host} say where it runs, so that the voters can {@linkplain #spreadVoters spread}.
         */
        public Builder label(String name, String value) {
            SortedMap<String, String> more = new TreeMap<>(labels);
            more.put(Objects.requireNonNull(name, "name"), Objects.requireNonNull(value, "value"));
            new NodeMetadata(more, isEphemeral); // refuses what is too much, here where it is said
            this.labels = more;
            return this;
        }

        /**
         * Says that this node may vanish at any time: it becomes a voter only if no other node can.
         */
        public Builder ephemeral() {
            this.isEphemeral = true;
            return this;
        }

        /**
         * Where this node keeps what it agreed to and a copy of the configuration; its own alone. Created if missing. Without
         * one nothing outlives the process. A voter needs one, unless it is the only voter and listens only on loopback, with its
         * HTTP API too.
         */
        public Builder dataDirectory(Path directory) {
            this.dataDirectory = Objects.requireNonNull(directory, "directory");
            return this;
        }

        /**
         * A configuration that the application ships, written by {@link Confab#bundle}: what is read on this node, and what
         * listeners are told of, while it has no configuration of its own, neither from its disk nor from others. It is never
         * mixed with that, goes to no other node, and its values have version 0. As soon as the node is ready, reads switch
         * and listeners hear of one difference; also where the cluster has just been formed, and has no values yet. With
         * {@link #founders}, {@link Confab#awaitReady} does not fall back on it.
         *
         * <p>It is read at every start: one that is missing, damaged, too large or of another format is an {@link
         * IllegalStateException} there, so that the tests of the application find it.
         */
        public Builder bundle(Path file) {
            this.bundle = Bundle.file(Objects.requireNonNull(file, "file"));
            return this;
        }

        /**
         * As {@link #bundle}, from the class path.
         *
         * @param resource its name without a slash in front, as {@link ClassLoader#getResourceAsStream} takes it
         */
        public Builder bundleResource(String resource, ClassLoader loader) {
            this.bundle = Bundle.resource(
                    Objects.requireNonNull(resource, "resource"), Objects.requireNonNull(loader, "loader"));
            return this;
        }

        /** What an acknowledged write survives; the same on all voters. Default: {@link Durability#FSYNC}. */
        public Builder durability(Durability value) {
            this.durability = value;
            return this;
        }

        /** Protects all connections with TLS 1.3, certificates required on both sides. Renewed files are used without a restart. */
        public Builder tls(Tls value) {
            this.tls = Objects.requireNonNull(value, "tls");
            return this;
        }

        /**
         * Lets the failure detector use datagrams on the same port number, sealed with this secret, the same on all nodes.
         * Without one its probes travel by connections, as they do where datagrams do not get through, as where a firewall lets
         * only TCP pass, and to nodes that advertise a host name instead of an IP address. All else always travels by
         * connections.
         */
        public Builder secret(ClusterSecret value) {
            this.secret = Objects.requireNonNull(value, "secret");
            return this;
        }

        /**
         * Accepts the tokens of this identity provider; the same on all voters, and of no use on other nodes. Call it once for each issuer.
         * Needs {@link Tls#voters} and {@code com.nimbusds:nimbus-jose-jwt}. Default: no tokens.
         *
         * @throws IllegalArgumentException if an earlier issuer has the same {@code iss} or the same name, or if both have no name
         */
        public Builder tokens(TokenIssuer issuer) {
            Objects.requireNonNull(issuer, "issuer");
            for (TokenIssuer earlier : tokenIssuers) {
                if (earlier.issuer().equals(issuer.issuer())) {
                    throw new IllegalArgumentException(
                            "the token issuer " + issuer.issuer()
                                    + " is given twice; give it once, and have it put one audience into all tokens for this cluster");
                }
                if (earlier.name().equals(issuer.name())) {
                    throw new IllegalArgumentException(
                            "the token issuers " + earlier.issuer() + " and " + issuer.issuer()
                                    + issuer.name()
                                            .map(name -> " are both named " + name)
                                            .orElse(" both have no name")
                                    + ", so their users would mix; give the new one a name of its own, such as named(\"ci\") for user@ci:<subject>");
                }
            }
            tokenIssuers.add(issuer);
            return this;
        }

        /** As {@link #tokens(TokenIssuer)} with {@link TokenIssuer#of(String, String, String)}: the keys are at an HTTPS address. */
        public Builder tokens(String issuer, String audience, String keys) {
            return tokens(TokenIssuer.of(issuer, audience, keys));
        }

        /** As {@link #tokens(TokenIssuer)} with {@link TokenIssuer#of(String, String, Path)}: the keys are in a file. */
        public Builder tokens(String issuer, String audience, Path keys) {
            return tokens(TokenIssuer.of(issuer, audience, keys));
        }

        /**
         * Decrypts the values under that {@linkplain Sealing sealed} prefix with this key. Call it once for each key: during a rotation, with
         * the old and the new one. This node then never sends plaintext there, so its writes fail until the prefix is sealed. Voters need no key.
         *
         * @throws IllegalArgumentException if the prefix has a wildcard or an empty segment
         */
        public Builder unseal(String prefix, SealKey key) {
            keyring = keyring.with(prefix, Objects.requireNonNull(key, "key"));
            return this;
        }

        /** Lets the node listen beyond loopback without TLS: whoever reaches the port can read and write everything. */
        public Builder insecure() {
            this.isInsecure = true;
            return this;
        }

        /** Says that a node beyond loopback without seeds is meant to be a cluster of its own. It needs a {@link #dataDirectory}. */
        public Builder single() {
            this.isSingle = true;
            return this;
        }

        /**
         * How long a voter waits for its leader before it calls an election, at least 200 ms. Each failed election doubles the wait, up to
         * eight times this value, until the next commit. From 500 ms to 30 s, the timeouts of votes, replication and voter changes grow
         * in proportion. Default: 500 ms.
         */
        public Builder electionTimeout(Duration timeout) {
            if (timeout.compareTo(Duration.ofMillis(200)) < 0) {
                throw new IllegalArgumentException("electionTimeout must be >= 200 ms, was " + timeout);
            }
            this.electionTimeout = timeout;
            this.heartbeatInterval = timeout.dividedBy(5);
            return this;
        }

        /**
         * How long a write may take, unless the call says otherwise. Default: 5 s. The time in which the leader answers earlier writes of
         * this node does not count: a burst of large values is slowed down, and does not fail.
         */
        public Builder writeDeadline(Duration deadline) {
            this.writeDeadline = Writes.requireDeadline(deadline);
            return this;
        }

        /**
         * How old a view may be to count as live, at least one second. A node learns the age of its view by asking one peer per
         * second: in a fleet of N nodes it is about log2(N) seconds as a rule, and twice that now and then. Default: 20 s.
         */
        public Builder liveWithin(Duration age) {
            if (age.compareTo(Duration.ofSeconds(1)) < 0) {
                throw new IllegalArgumentException("liveWithin must be >= 1 s, was " + age);
            }
            this.liveWithin = age;
            return this;
        }

        /**
         * How long {@link Confab#awaitReady} waits for the cluster to confirm or replace the copy on this node's disk. Longer, and an
         * application starts later where the cluster is down; shorter, and it may read old values at its start. Zero serves the copy at
         * once. A node without others has only its own log to wait for, and may take four times as long. A client with several addresses
         * waits up to 4 s longer while one has neither answered nor failed. Default: 3 s.
         */
        public Builder liveStartWithin(Duration atMost) {
            if (atMost.isNegative()) {
                throw new IllegalArgumentException("liveStartWithin must be >= 0, was " + atMost);
            }
            this.liveStartWithin = atMost;
            return this;
        }

        /**
         * Whether this application, while it tries a rollout's candidates, is pending until a check vouches for it: one of its own, or enough
         * HTTP requests. The step then waits, and pauses. Without it, a rollout step also passes on instances that only ran. Default: false.
         */
        public Builder rolloutRequireEvidence(boolean isRequired) {
            this.requiresEvidence = isRequired;
            return this;
        }

        /**
         * How many voters there should be: 3, 5 or 7; the same on all nodes. Where there are fewer, nodes with a data directory
         * become voters. Default: as many as there were seeds at the beginning, and 3 at least.
         */
        public Builder voters(int count) {
            if (count != 3 && count != 5 && count != 7) {
                throw new IllegalArgumentException("voters must be 3, 5 or 7, was " + count);
            }
            this.voters = count;
            return this;
        }

        /**
         * How long a voter may be unreachable before another node votes in its place, at least one second; the same on all nodes.
         * Default: 2 minutes; with {@link #founders}, 10 s.
         */
        public Builder voterPatience(Duration patience) {
            if (patience.compareTo(Duration.ofSeconds(1)) < 0) {
                throw new IllegalArgumentException("voterPatience must be >= 1 s, was " + patience);
            }
            this.voterPatience = patience;
            return this;
        }

        /**
         * Whether the leader moves votes to spread them over regions, zones and hosts (see {@link #label}); the same on all nodes. It moves
         * one after each {@link #voterPatience} in which all voters were up. Default: true.
         */
        public Builder spreadVoters(boolean isOn) {
            this.spreadsVoters = isOn;
            return this;
        }

        /**
         * How much is remembered of what was, on this node's disk where it has one; past any of these bounds the oldest goes, on all nodes
         * once one with these bounds leads: see {@link HistoryOptions}. Default: {@link HistoryOptions#DEFAULT}; {@code
         * HistoryOptions.DEFAULT.off()} for nothing on this node.
         */
        public Builder history(HistoryOptions value) {
            this.history = Objects.requireNonNull(value, "history");
            return this;
        }

        /**
         * Whether this node keeps only the last 2 MiB of the commits that it applied, and fetches others from its peers when they are read.
         * That saves the download and the heap of the whole history. In return such reads block on the network and throw {@link
         * dev.confab.history.HistoryUnavailableException} in an outage, and a recovery finds less history on this node. Has no effect on a
         * voter, or on any node with a {@link #dataDirectory}. Default: false.
         */
        public Builder historyOnDemand(boolean isOn) {
            this.isHistoryOnDemand = isOn;
            return this;
        }

        /**
         * Serves a page about this node and its cluster over HTTP at that {@code host:port}, for browsers and {@code curl}; it only reads. To
         * other machines it answers {@code /live}, {@code /ready} and {@code /metrics} alone. Needs {@code netty-codec-http}.
         * Default: none.
         */
        public Builder statusPage(String address) {
            this.statusPage = Address.parse(address);
            return this;
        }

        /**
         * Shows the {@linkplain #statusPage status page} to other machines too: names of nodes, namespaces and keys, and who changed what,
         * without values. Whoever reaches the port can read it.
         */
        public Builder statusPageBeyondLoopback() {
            this.isStatusPageShownBeyondLoopback = true;
            return this;
        }

        /** Serves the HTTP API, through which programs that are no members read and write. Needs {@code netty-codec-http}. Default: none. */
        public Builder httpApi(HttpApi api) {
            this.httpApi = ApiOptions.OF.get().apply(Objects.requireNonNull(api, "api"));
            return this;
        }

        /**
         * Makes this application a client instead of a node. It then uses only its name and labels, the data directory, the bundle, the
         * keys for sealed values, {@link #insecure}, and the times for freshness and closing. Seeds, a discovery, founders, backups, a
         * status page and the HTTP API are refused. Its default name is the host's.
         */
        public Builder client(ClientOptions value) {
            this.client = Objects.requireNonNull(value, "value");
            return this;
        }

        /** One of the limits that the cluster is founded with; means nothing to a node that joins a cluster. */
        public Builder limit(Limit limit, long max) {
            this.limits = limits.with(limit, max);
            return this;
        }

        /**
         * Returns the options. May look up host names.
         *
         * @throws IllegalArgumentException where they do not fit together; the message says what to do
         */
        public ConfabOptions build() {
            if (client != null) {
                return buildClient(client.settings());
            }
            return build(
                    founders > 0 && discovery != null
                            ? PodDefaults.addresses(listen, advertise, discovery)
                            : new Addresses(Objects.requireNonNullElse(listen, LOOPBACK), advertise));
        }

        private ConfabOptions build(Addresses addresses) {
            PeerId name =
                    Objects.requireNonNullElseGet(node, () -> founders > 0 ? PodDefaults.name() : PeerId.of("node"));
            NodeOptions options = nodeOptions(name, addresses, history, keyring);
            if (httpApi != null) {
                httpApi.check(!tokenIssuers.isEmpty() || options.hasNamedVoters());
            }
            OptionChecks.check(options, isSingle, httpApi == null ? null : httpApi.address());
            return new ConfabOptions(options, null, this);
        }

        private ConfabOptions buildClient(ClientSettings settings) {
            PeerId name = Objects.requireNonNullElseGet(
                    node, () -> PodDefaults.name(LocalAddresses.hostName().orElse("client")));
            // A client gets no seals beyond its layers, so a key for another prefix would look misplaced.
            Keyring keys = keyring.onlyFor(settings.layers());
            NodeOptions options = nodeOptions(name, new Addresses(null, null), history.off(), keys);
            ClientChecks.check(options, settings, statusPage != null || httpApi != null);
            return new ConfabOptions(options, settings, this);
        }

        private NodeOptions nodeOptions(PeerId name, Addresses addresses, HistoryOptions kept, Keyring keys) {
            boolean isPod = founders > 0;
            return new NodeOptions(
                    cluster,
                    name,
                    addresses.listen(),
                    addresses.advertise(),
                    seeds,
                    dataDirectory,
                    new TransportSecurity(tls, secret, isInsecure),
                    durability == Durability.FSYNC,
                    electionTimeout,
                    heartbeatInterval,
                    limits,
                    new NodeMetadata(labels, isEphemeral),
                    discovery,
                    voters,
                    Objects.requireNonNullElse(voterPatience, isPod ? PodDefaults.VOTER_PATIENCE : VOTER_PATIENCE),
                    bundle,
                    liveWithin,
                    kept,
                    isHistoryOnDemand,
                    tokenIssuers,
                    keys,
                    founders,
                    backups,
                    Objects.requireNonNullElse(closeWithin, isPod ? PodDefaults.CLOSE_WITHIN : CLOSE_WITHIN_MIN),
                    spreadsVoters,
                    areBackupsOff && backups == null);
        }

        ConfabOptions buildInMemory() {
            return build(new Addresses(null, null));
        }
    }
}
