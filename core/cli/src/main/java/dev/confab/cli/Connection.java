package dev.confab.cli;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.PeerStatus;
import dev.confab.Status;
import dev.confab.cli.client.LateWriteGuard;
import dev.confab.cli.node.CommandOptions;
import dev.confab.gossip.DnsDiscovery;
import dev.confab.gossip.transport.ClusterSecret;
import dev.confab.gossip.transport.Tls;
import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.internal.api.LocalApi;
import dev.confab.internal.options.OptionGroups;
import dev.confab.sealing.SealKey;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * The way into one cluster. Immutable.
 *
 * @param place the seeds or the discovery, for messages
 * @param timeout how long the cluster may take to let a node in, and to answer a write
 */
public record Connection(ConfabOptions options, String place, Duration timeout) {

    /** The label of nodes that are commands, by which they can be told from applications; rollouts leave them out. */
    public static final String LABEL = "program";

    static final String LABEL_VALUE = "confab-cli";

    private static final String STAND_IN =
            "if a stored value fails the voters' start, run confab node with each one's options and data directory, and correct the value; ";

    /** @throws IllegalArgumentException if the settings are not enough or do not fit together */
    static Connection of(ConnectionSettings settings, Duration timeout) {
        return of(settings, timeout, List.of(), List.of());
    }

    /** Returns the connection of a node with those private keys for each of those prefixes. */
    static Connection of(
            ConnectionSettings settings, Duration timeout, Collection<String> prefixes, Collection<SealKey> keys) {
        ConfabOptions.Builder options = ofCommand(settings).historyOnDemand(true);
        prefixes.forEach(prefix -> keys.forEach(key -> options.unseal(prefix, key)));
        String place = settings.discovery().orElseGet(() -> String.join(", ", settings.seeds()));
        return new Connection(options.writeDeadline(timeout).build(), place, timeout);
    }

    /** Returns the options of a command's node, with a name of its own. Throws as {@link #of}. */
    static ConfabOptions.Builder ofCommand(ConnectionSettings settings) {
        return access(settings).node(nodeName()).label(LABEL, LABEL_VALUE);
    }

    /** Whether that node is a command that joins for a moment. */
    static boolean isCommand(PeerStatus node) {
        return LABEL_VALUE.equals(node.labels().get(LABEL));
    }

    /** Returns the options by which a node of any name reaches the cluster and is let in. Throws as {@link #of}. */
    static ConfabOptions.Builder access(ConnectionSettings settings) {
        List<String> seeds = settings.seeds();
        ConfabOptions.Builder options = ConfabOptions.builder().seeds(seeds);
        Optional<String> discovery = settings.discovery();
        discovery.map(DnsDiscovery::of).ifPresent(options::discovery);
        settings.find("cluster").ifPresent(options::cluster);
        settings.findSaid("advertise").ifPresent(options::advertise);
        boolean isProtected = protect(options, settings);
        String listen = settings.findSaid("listen")
                .or(() -> discovery.map(ListenAddress::towardsDiscovered))
                .orElseGet(() -> ListenAddress.towards(seeds));
        if (!isProtected && !ListenAddress.isLoopback(listen)) {
            throw new IllegalArgumentException("a cluster beyond this machine uses TLS: give --tls-certificate,"
                    + " --tls-key and --tls-authority; or --insecure if this one does not");
        }
        return options.listen(listen);
    }

    /** Sets the secret and TLS. Returns whether the node may listen beyond loopback. */
    private static boolean protect(ConfabOptions.Builder options, ConnectionSettings settings) {
        settings.find("secret-file").ifPresent(file -> options.secret(ClusterSecret.fromFile(Path.of(file))));
        Optional<Tls> tls = tls(settings);
        if (tls.isPresent()) {
            options.tls(tls.get());
            return true;
        }
        boolean isInsecure = settings.find("insecure").filter("true"::equals).isPresent();
        if (isInsecure) {
            options.insecure();
        }
        return isInsecure;
    }

    /** Returns the certificate and the voters' names, if there is a certificate. Throws as {@link #of}. */
    static Optional<Tls> tls(ConnectionSettings settings) {
        if (!settings.voters().isEmpty()
                && settings.firstGiven("tls.certificate", "tls.key-store").isEmpty()) {
            throw new IllegalArgumentException(
                    "--tls-voters needs TLS: give --tls-certificate, --tls-key and --tls-authority");
        }
        return OptionGroups.tls(new CommandOptions(settings));
    }

    /** Unique, as several commands may run at a time; the history tells it beside the author. */
    private static String nodeName() {
        String user = System.getProperty("user.name", "").replaceAll("[^A-Za-z0-9._-]", "-");
        String number = Integer.toString(new Random().nextInt(36 * 36 * 36 * 36 * 36), 36);
        return "cli-" + user.substring(0, Math.min(40, user.length())) + "-" + number;
    }

    /**
     * Joins, lets the task work with the node, and leaves, also if the user ends the program.
     *
     * @param complain receives the messages about a write that had no answer
     * @throws NotJoinedException if the cluster did not let it in
     */
    <T> T use(Consumer<String> complain, BiFunction<Confab, LateWriteGuard, T> task) {
        Confab confab = Confab.start(options);
        LateWriteGuard guard = new LateWriteGuard(confab, timeout, complain);
        Thread leave = new Thread(
                () -> {
                    try {
                        guard.onSignal();
                    } finally {
                        confab.close();
                    }
                },
                "confab-leave");
        Runtime.getRuntime().addShutdownHook(leave);
        try (confab) {
            awaitReady(confab);
            return guard.run(() -> task.apply(confab, guard));
        } finally {
            removeShutdownHook(leave);
        }
    }

    private void awaitReady(Confab confab) {
        try {
            confab.awaitReady(timeout);
        } catch (IllegalStateException e) {
            throw new NotJoinedException(
                    "no cluster let this command in at " + place + " within " + timeout.toMillis() + " ms: "
                            + advice(confab.status())
                            + (e.getCause() instanceof TimeoutException
                                    ? "it waits for: " + LocalApi.waitsFor(confab)
                                    : e.getMessage()),
                    e,
                    isBehindPeers(confab));
        }
    }

    /** Whether no leader is known, and a peer says that it has a newer copy than that node. */
    static boolean isBehindPeers(Confab confab) {
        return confab.leader().isEmpty()
                && confab.status().peers().stream()
                        .flatMap(peer -> peer.head().stream())
                        .anyMatch(confab.head()::isBehind);
    }

    private static String advice(Status status) {
        if (status.problem().isPresent()) {
            return "";
        }
        List<Head> heads =
                status.peers().stream().flatMap(peer -> peer.head().stream()).toList();
        if (heads.isEmpty() || status.leader().isPresent()) {
            return "check that it runs and can be reached from here, past any firewall, proxy or sidecar; "
                    + (status.leader().isPresent() ? "" : STAND_IN);
        }
        return heads.stream().allMatch(head -> head.epoch().equals(Epoch.NONE))
                ? "nodes answer, but none of them is in a cluster yet; "
                : "nodes answer, but no leader does; confab status with a longer --timeout names the silent voters, and confab recover"
                        + " helps if a majority of them is lost for good; " + STAND_IN;
    }

    static void removeShutdownHook(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            return; // it runs already
        }
    }
}
