package dev.confab.cli.agent;

import dev.confab.ClientOptions;
import dev.confab.ConfabOptions;
import dev.confab.cli.Connection;
import dev.confab.cli.ConnectionSettings;
import dev.confab.cli.TokenSource;
import dev.confab.cli.node.CommandOptions;
import dev.confab.cli.ofrep.OfrepOptions;
import dev.confab.gossip.wire.Address;
import dev.confab.internal.layers.NamespaceLabel;
import dev.confab.internal.local.LocalAddresses;
import dev.confab.internal.local.PodDefaults;
import dev.confab.internal.options.ClientProperties;
import dev.confab.internal.options.LayerOptions;
import dev.confab.internal.options.OptionTable;
import dev.confab.internal.options.OptionTexts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The options of {@code confab agent}, checked. Used once. */
final class AgentSettings {
    static final String FILES = "agent.files";
    static final String SPLAY = "agent.splay";
    static final String CHECK_DIRECTORY = "agent.check-directory";
    static final String ALL_LAYERS = "--all-layers";
    static final String SEAL_KEY_WITH_OFREP =
            "an agent with --ofrep takes no seal key, since anybody can read its port;"
                    + " give --unseal, --key-file and confab.unseal to a second agent";
    private static final String URL = "url";

    private static final String UNUSED_URL =
            "--url, because it has seeds or a discovery; to read through the URL, give --seeds= --discovery=";

    /** A rollout with the default observation time waits about that long for a node. */
    private static final Duration SPLAY_MAX = Duration.ofMinutes(5);

    private final CommandOptions source;
    private final ConfabOptions.Builder options = ConfabOptions.builder();
    private final LayerOptions layers;
    private final List<ManagedFile> files;
    private final Optional<OfrepOptions> ofrep;
    private final CheckDirectories checkDirectories;
    private final Duration splay;
    private final boolean isUrlUnused;

    /** @throws IllegalArgumentException if an option is missing, or a value is not one that its option takes */
    AgentSettings(ConnectionSettings settings, Map<String, String> labels, boolean isOnce) {
        this.source = new CommandOptions(settings);
        source.refuseMistypedVariables();
        String namespace = source.text("namespace")
                .orElseThrow(() -> new IllegalArgumentException("an agent needs a NAMESPACE, or confab.namespace"));
        this.layers = readLayers(namespace, settings.findSaid(LayerOptions.LAYERS));
        this.files = source.groups(FILES, FileOptions.class).values().stream()
                .map(file -> new ManagedFile(file, layers.optional()))
                .toList();
        if (files.stream().map(ManagedFile::path).distinct().count() < files.size()) {
            throw new IllegalArgumentException("two files of this agent have the same path; name each once");
        }
        this.ofrep = OfrepOptions.find(source);
        if (ofrep.isPresent()) {
            refuseBesideOfrep(isOnce);
        } else if (files.isEmpty()) {
            throw new IllegalArgumentException("an agent needs --to FILE or confab.agent.files, or --ofrep HOST:PORT");
        }
        this.checkDirectories = new CheckDirectories(
                source.text(CHECK_DIRECTORY).orElse(null),
                settings.environment().get("TMPDIR"),
                files.stream().map(ManagedFile::path).toList());
        this.splay =
                source.made(SPLAY, () -> source.find(SPLAY, Duration.class)).orElse(Duration.ZERO);
        if (splay.isNegative() || splay.compareTo(SPLAY_MAX) > 0) {
            throw new IllegalArgumentException("--splay must be at most " + SPLAY_MAX.toMinutes() + "m, was "
                    + source.text(SPLAY).orElseThrow() + "; for slower changes, use a rollout");
        }
        List<Address> others = Stream.concat(settings.findAll("seeds").stream(), source.text("discovery").stream())
                .map(seed -> Address.parse(seed.substring(seed.indexOf('=') + 1)))
                .toList();
        Optional<ClientOptions> client = others.isEmpty() ? findClient(settings) : Optional.empty();
        if (client.isEmpty() && (others.isEmpty() || source.text("founders").isPresent())) {
            throw new IllegalArgumentException(
                    "an agent founds no cluster: give it --seeds or --discovery, and leave out confab.founders;"
                            + " or give it --url, for which CONFAB_URL and confab.url do not stand in");
        }
        this.isUrlUnused = client.isEmpty() && settings.findSaid(URL).isPresent();
        options.node(defaultName(isOnce && source.text("data-directory").isEmpty()))
                .label("application", namespace.substring(namespace.lastIndexOf('/') + 1));
        client.ifPresentOrElse(found -> ClientProperties.read(source, found, options), () -> readNode(others));
        List<String> mistyped = ignored().stream()
                .filter(name -> OptionTexts.folded(name).startsWith("confabagent"))
                .toList();
        if (!mistyped.isEmpty()) { // a file would be written without its check
            throw new IllegalArgumentException("an agent has no options " + mistyped
                    + "; a file takes the names of the flags, see confab help agent; OFREP has "
                    + OfrepOptions.IN_A_FILE);
        }
        labels.forEach(options::label);
        // Leaders of all releases leave a command out of rollouts. See NodeMetadata.isAgent.
        options.label(Connection.LABEL, isOnce ? "confab-cli" : "confab-agent");
        if (isOnce) {
            options.label("agent", "once");
        } else if (client.isEmpty()) {
            NamespaceLabel.set(options::label, namespace);
        }
    }

    private void refuseBesideOfrep(boolean isOnce) {
        if (isOnce) {
            throw new IllegalArgumentException("--ofrep serves until the agent is stopped; leave out --once");
        }
        if (Stream.of("unseal.prefix", "unseal.keys", "unseal[0].prefix", "unseal[0].keys")
                .anyMatch(name -> source.text(name).isPresent())) {
            throw new IllegalArgumentException(SEAL_KEY_WITH_OFREP);
        }
    }

    private void readNode(List<Address> others) {
        options.historyOnDemand(true)
                .listen(new Address(LocalAddresses.towards(others).orElse("127.0.0.1"), 0).toString());
        OptionTable.read(source, options, true);
    }

    /** Only the flag counts: a shell may have {@code CONFAB_URL} and an operator's token for other commands. */
    private Optional<ClientOptions> findClient(ConnectionSettings settings) {
        if (settings.findSaid(URL).isEmpty()) {
            return ClientProperties.find(source);
        }
        ClientProperties.refuseMember(source, URL);
        ClientOptions client = ClientProperties.of(source, URL, layers).token(TokenSource.require(settings));
        return Optional.of(ClientProperties.trusting(source, "url-authority", client));
    }

    private LayerOptions readLayers(String namespace, Optional<String> flag) {
        if (flag.filter(String::isBlank).isPresent()) { // an unset shell variable must not take keys out of a file
            throw new IllegalArgumentException(ALL_LAYERS + " must be namespaces with commas between them, was empty");
        }
        String spelling = flag.isPresent() ? ALL_LAYERS : source.spelling(LayerOptions.LAYERS);
        return LayerOptions.read(source, List.of(namespace.split("/", -1)), spelling);
    }

    /** The same at each start, as a data directory demands, unless the process may run beside an agent for the same file. */
    private String defaultName(boolean isTemporary) {
        Object first =
                files.isEmpty() ? ofrep.orElseThrow().address() : files.get(0).path();
        long number =
                isTemporary ? ProcessHandle.current().pid() : first.toString().hashCode() & 0xffff;
        return PodDefaults.name(
                        "agent-" + number + "-" + LocalAddresses.hostName().orElse("host"))
                .name();
    }

    ConfabOptions options() {
        return options.build();
    }

    LayerOptions layers() {
        return layers;
    }

    List<ManagedFile> files() {
        return files;
    }

    Optional<OfrepOptions> ofrep() {
        return ofrep;
    }

    CheckDirectories checkDirectories() {
        return checkDirectories;
    }

    Duration splay() {
        return splay;
    }

    List<String> ignored() {
        return Stream.concat(source.unread().stream(), isUrlUnused ? Stream.of(UNUSED_URL) : Stream.empty())
                .toList();
    }
}
