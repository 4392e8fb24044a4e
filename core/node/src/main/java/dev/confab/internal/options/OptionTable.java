package dev.confab.internal.options;

import dev.confab.ConfabOptions;
import dev.confab.Durability;
import dev.confab.gossip.DnsDiscovery;
import dev.confab.gossip.transport.ClusterSecret;
import dev.confab.model.Limit;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** All properties {@code confab.*}. The front ends read them by this table, and a test makes Spring's metadata and the reference page from it. */
public final class OptionTable {

    public static final String PREFIX = "confab.";

    public static final String ERROR_RISE = "rollout-error-rise";
    public static final String ERROR_RISE_DEFAULT = "5%";

    private static final String TEXTS = "java.util.List<java.lang.String>";

    public static final List<Option> ALL = List.of(
            Option.of("namespace", String.class)
                    .forApplications()
                    .is(
                            "Namespace of the application, such as prod/acme/orders; it is read over prod/acme, prod and global. Without one no node starts, and an application that names a cluster fails."),
            Option.of(LayerOptions.LAYERS, TEXTS)
                    .forApplications()
                    .is(
                            "All layers of the application, highest first, if it also reads shared namespaces: confab.namespace, its parents and global in their usual order, with the shared ones among them. At most 16. Write optional: before a shared one that need not have a key."),
            Option.of(ClientProperties.URL, TEXTS)
                    .forApplications()
                    .is(
                            "URL of a node's HTTP API, such as https://config.acme.example, or up to 16 URLs of one cluster; if one fails, the client takes the next. Makes the application a client instead of a node: it opens no port, only reads, and holds only its layers."),
            Option.of(ClientProperties.TOKEN_FILE, String.class)
                    .forApplications()
                    .is(
                            "File with the client's access token, which must have READ on all its layers. It is read for each request, so it can be replaced."),
            Option.of(ClientProperties.AUTHORITY, String.class)
                    .forApplications()
                    .is(
                            "PEM file with the certificate authorities to trust for the client's URL, instead of the JVM's."),
            Option.of(ClientProperties.REPORTS + "=true", Boolean.class)
                    .forApplications()
                    .is(
                            "Whether the client reports what it applies, rejects and reads. Turn it off on a laptop, so that it cannot fail a --wait or pause a rollout."),
            Option.of(ClientProperties.ROLLOUTS + "=false", Boolean.class)
                    .forApplications()
                    .is(
                            "Whether the client tries the candidates of rollouts, and can abort them. Turn it on for services, and not on a laptop. It needs reports."),
            Option.of("cluster=confab", String.class, ConfabOptions.Builder::cluster)
                    .is("Name of the cluster. Nodes of clusters with other names are turned away."),
            Option.of("node", String.class, ConfabOptions.Builder::node)
                    .is(
                            "Name of this node, unique in the cluster and the same after each restart. By default that of its seed, or the application's name with the host's; with founders, the host name."),
            Option.of("listen", String.class, ConfabOptions.Builder::listen)
                    .is(
                            "Where this node listens, host:port. By default its address in the seeds, else port 7600; without seeds a free port on loopback; with founders, all interfaces and the discovery's port."),
            Option.of("advertise", String.class, ConfabOptions.Builder::advertise)
                    .is(
                            "Where others reach this node, host:port, if that is not where it listens. By default with founders, the pod's IP address."),
            Option.of("seeds", TEXTS)
                    .readBy(OptionGroups::setSeeds)
                    .is(
                            "The nodes to begin with, host:port or name=host:port, the same list on all nodes. They are the first voters: 3 or 5, each with a data directory. An application needs seeds, a discovery, a client's URL, single or in-memory."),
            Option.of("discovery", String.class, (to, name) -> to.discovery(DnsDiscovery.of(name)))
                    .is(
                            "host:port of a DNS name with an address for each node, such as a headless service. Finds the cluster when all seeds are gone."),
            Option.of("founders", Integer.class, ConfabOptions.Builder::founders)
                    .is(
                            "How many discovered nodes found the cluster, in place of seeds: 1 to 7, at most the number of replicas. For the pods of a Kubernetes Deployment; needs discovery, data-directory and backups."),
            Option.flag("single", ConfabOptions.Builder::single)
                    .is(
                            "Whether a node without seeds or a discovery is meant to be a cluster of its own. Only confab node on loopback may leave it out."),
            Option.of("data-directory", String.class, (to, path) -> to.dataDirectory(Path.of(path)))
                    .is(
                            "Where this node keeps its Raft log and a copy of the configuration. No other node may use it. Without one nothing outlives the process, so a voter needs one unless it is alone on loopback. A client keeps its layers there."),
            Option.of("backups", String.class, (to, location) -> to.backups(location))
                    .is(
                            "A directory that all voters share and that outlives them, or s3://bucket/prefix. The leader writes a backup there after changes, and a cluster that is founded begins with the newest one. Required with founders. To do without, or to turn them off in a running cluster, set none."),
            Option.of("bundle", String.class, OptionGroups::setBundle)
                    .forApplications()
                    .is(
                            "Configuration that the application ships for a start without the others: a file, or classpath: and the name of a resource."),
            Option.of("durability=fsync", Durability.class, ConfabOptions.Builder::durability)
                    .is("What an acknowledged write survives; the same on all voters."),
            Option.of("tls.certificate", String.class)
                    .readBy((from, to) -> OptionGroups.tls(from).ifPresent(to::tls))
                    .is("PEM file with the certificate of this node."),
            Option.of("tls.key", String.class).is("PEM file with the private key of this node, without a password."),
            Option.of("tls.authority", String.class)
                    .is("PEM file with the certificates of the authority of this cluster."),
            Option.of("tls.key-store", String.class)
                    .is("PKCS#12 store with the key and the certificate of this node, in place of PEM files."),
            Option.of("tls.key-store-password", String.class).is("Password of the key store."),
            Option.of("tls.trust-store", String.class)
                    .is("PKCS#12 store with the certificates of the authority of this cluster."),
            Option.of("tls.trust-store-password", String.class).is("Password of the trust store."),
            Option.of("tls.voters", TEXTS)
                    .is(
                            "Names of the certificates that may vote, the same on all nodes: a certificate's URI, else its first DNS name, else its common name. Only they are believed about what the cluster has agreed."),
            Option.groups("tokens", IssuerProperties.class, (issuer, to) -> to.tokens(issuer.toIssuer()))
                    .is(
                            "Several identity providers, each with issuer, audience and, but for one, a name. The same on all voters. Needs confab.tls.voters and com.nimbusds:nimbus-jose-jwt."),
            Option.of("tokens.issuer", String.class)
                    .is(
                            "The claim iss of the one identity provider whose tokens the voters accept. Needs confab.tls.voters and com.nimbusds:nimbus-jose-jwt."),
            Option.of("tokens.audience", String.class).is("What the claim aud of a token must be or contain."),
            Option.of("tokens.client-id", String.class)
                    .is(
                            "For Amazon Cognito: accepts tokens without aud that have this client_id and token_use=access."),
            Option.of("tokens.keys", String.class)
                    .is(
                            "The https:// address of the provider's JSON Web Key Set (jwks_uri), or a file with it. By default the issuer's discovery document names it."),
            Option.of("tokens.groups-claim=groups", String.class)
                    .is("The claim with the groups. Dots lead into objects, as in realm_access.roles."),
            Option.of("tokens.name-claim", String.class)
                    .is("A claim that the history shows beside the subject, such as email or preferred_username."),
            Option.of("tokens.name", String.class)
                    .is(
                            "Makes the principals user@<name>:<subject> and group@<name>:<group>, instead of user:<subject> and group:<group>."),
            Option.of("tokens.authority", String.class)
                    .is(
                            "PEM file with the certificate authorities to trust when the keys are fetched, instead of the JVM's."),
            Option.groups("unseal", UnsealProperties.class, UnsealProperties::addTo)
                    .forApplications()
                    .is(
                            "Several sealed prefixes whose values this node decrypts, each with prefix and keys. Needs org.bouncycastle:bcprov-jdk18on."),
            Option.of("unseal.prefix", String.class)
                    .forApplications()
                    .is(
                            "The one sealed prefix whose values this node decrypts, such as prod/acme. Needs org.bouncycastle:bcprov-jdk18on."),
            Option.of("unseal.keys", TEXTS)
                    .forApplications()
                    .is(
                            "The private keys of that prefix, each a PEM file or the PEM text itself. Give the old and the new one during a rotation. Read at the start."),
            Option.of("secret-file", String.class, (to, path) -> to.secret(ClusterSecret.fromFile(Path.of(path))))
                    .is(
                            "File with the secret of the cluster, which lets nodes probe each other with authenticated datagrams."),
            Option.flag("insecure", ConfabOptions.Builder::insecure)
                    .is(
                            "Whether the node may listen beyond loopback without TLS: whoever reaches the port can read and write everything. For a client, whether its URL may be http:// beyond loopback."),
            Option.of("voters", Integer.class, ConfabOptions.Builder::voters)
                    .is(
                            "How many voters there should be: 3, 5 or 7. By default as many as there were seeds, 3 at least."),
            Option.of("voter-patience=2m", Duration.class, ConfabOptions.Builder::voterPatience)
                    .is(
                            "How long a voter may be unreachable before another node votes in its place. By default with founders, 10s."),
            Option.of("spread-voters=true", Boolean.class, ConfabOptions.Builder::spreadVoters)
                    .is("Whether the leader moves votes to spread them over regions, zones and hosts."),
            Option.map("labels", String.class, String.class, to -> to::label)
                    .is("What all other nodes see of this one; region, zone and host say where it runs. At most 8."),
            Option.flag("ephemeral", ConfabOptions.Builder::ephemeral)
                    .is("Whether this node may vanish at any time: it votes only if no other can."),
            Option.of("http-api.listen", String.class)
                    .readBy(OptionGroups::setHttpApi)
                    .is(
                            "Where this node serves the HTTP API, host:port. Without it there is none. Needs io.netty:netty-codec-http."),
            Option.of("http-api.certificate", String.class)
                    .is(
                            "PEM file with the certificate of the HTTP API and its intermediate certificates. Needed beyond loopback."),
            Option.of("http-api.key", String.class)
                    .is("PEM file with the key of that certificate, without a password."),
            Option.of("http-api.insecure=false", Boolean.class)
                    .is("Whether the HTTP API may listen beyond loopback without TLS, as behind a proxy that has it."),
            Option.of("http-api.tokens", TEXTS)
                    .is(
                            "Files of bearer tokens, each as NAME=FILE,RIGHT,PREFIX, such as ci=/run/secrets/ci,WRITE,prod/acme. The prefix * is everything. NAME=FILE,LAYERS,NAMESPACE reads only the layers of one application; added layers may follow."),
            Option.of("http-api.clients-file", String.class)
                    .is(
                            "File with a line NAME=FILE,LAYERS,NAMESPACE for each application. It is reread each second, so adding or removing a line needs no restart."),
            Option.of("http-api.console=false", Boolean.class)
                    .is("Whether the HTTP API's port also serves the console, at /console/."),
            Option.of("http-api.proposals", String.class)
                    .is("Turns on proposals in the console, and names the namespace below which they are stored."),
            Option.of("http-api.approvals", TEXTS)
                    .is(
                            "Prefixes in which the node writes a proposal with its own certificate once a second person approves it. Needs proposals."),
            Option.of("http-api.login.issuer", String.class)
                    .is(
                            "The OpenID provider with which people log in to the console; confab.tokens must accept its tokens. Without it they paste a token."),
            Option.of("http-api.login.client-id", String.class).is("The console's public client at that provider."),
            Option.of("http-api.login.scope=openid", String.class)
                    .is("The scope with which the provider issues access tokens for Confab."),
            Option.of("http-api.login.audience", String.class).is("The parameter audience of the login, for Auth0."),
            Option.of("http-api.login.origins", TEXTS)
                    .is(
                            "Origins beside the issuer's to which the console may connect, for a token endpoint on another host."),
            Option.of("status-page", String.class, ConfabOptions.Builder::statusPage)
                    .is(
                            "Where this node shows its status page, host:port. Other machines get /live, /ready and /metrics alone. Without one there is no page."),
            Option.flag("status-page-beyond-loopback", ConfabOptions.Builder::statusPageBeyondLoopback)
                    .is("Whether other machines see the status page too, without values."),
            Option.of("write-deadline=5s", Duration.class, ConfabOptions.Builder::writeDeadline)
                    .is("How long a write may take."),
            Option.of("live-within=20s", Duration.class, ConfabOptions.Builder::liveWithin)
                    .is("How old a view may be to count as live."),
            Option.of("live-start-within=3s", Duration.class, ConfabOptions.Builder::liveStartWithin)
                    .is(
                            "How long a start waits for the cluster to confirm the copy on disk. A client with several addresses waits up to 4 s longer while one is silent."),
            Option.of("rollout-require-evidence=false", Boolean.class, ConfabOptions.Builder::rolloutRequireEvidence)
                    .is(
                            "Whether a rollout waits, and then pauses, until a check vouches for this instance. Without it, a rollout step also passes on instances that only ran."),
            Option.of("close-within", Duration.class, ConfabOptions.Builder::closeWithin)
                    .is(
                            "How long closing the node may take, 5s to 10m. Voters that close at the same time hand over one after the other, so give them most of the pod's grace period. 5s by default, 20s with confab.founders."),
            Option.of("ready-within=1m", Duration.class)
                    .forApplications()
                    .is(
                            "How long a start waits for a configuration to read before the application gives up. By default with founders, without a limit."),
            Option.of("election-timeout=500ms", Duration.class, ConfabOptions.Builder::electionTimeout)
                    .is("How long a voter waits for its leader before it calls an election."),
            Option.of("history.enabled=true", Boolean.class)
                    .readBy(OptionGroups::setHistory)
                    .is("Whether this node remembers earlier revisions."),
            Option.of("history.commits=1000", Integer.class).is("How many commits are remembered for each namespace."),
            Option.of("history.age=90d", Duration.class).is("How old a remembered commit may be."),
            Option.of("history.size=64MiB", "org.springframework.util.unit.DataSize")
                    .is("How large the history may be."),
            Option.of("history.on-demand=false", Boolean.class, ConfabOptions.Builder::historyOnDemand)
                    .is(
                            "Whether a follower without a data directory keeps only the newest commits, and fetches others when they are read. It cannot read those in an outage. In confab agent the default is true."),
            Option.map("limits", Limit.class, Long.class, to -> to::limit)
                    .is("Limits that a cluster is founded with, such as namespace-keys."),
            Option.of("exact-values=true", Boolean.class)
                    .forApplications()
                    .is(
                            "Whether Spring reads values as settings do: $${ is an escape, and no value is run as an expression. With false, whoever may write a value can run code in a Spring application."),
            Option.of("configure-logging=false", Boolean.class)
                    .forApplications()
                    .is(
                            "Whether Spring Boot sets up the log again with the stored logging.file.name, logging.file.path and the keys that the application's logging file asks for. Writers then choose the log's path."),
            Option.of("configure-pool=false", Boolean.class)
                    .forApplications()
                    .is(
                            "Whether Spring Boot's HikariCP pool follows changes of its user, password, maximum-pool-size and minimum-idle. A new login is tried on one connection first."),
            Option.of(ERROR_RISE + "=" + ERROR_RISE_DEFAULT, String.class)
                    .forApplications()
                    .is(
                            "By how many percentage points the share of HTTP server errors may rise while the application tries a rollout's candidates. More aborts the rollout, and the same rise of slow requests pauses it. To do without the check of requests, set off."),
            Option.of("in-memory", Boolean.class)
                    .forApplications()
                    .is(
                            "Whether the node has neither port nor disk and is alone; by default in each context of Spring's test framework, and with spring.context.exit=onRefresh. The options of a real node do not count then."),
            Option.of("initial-values", String.class)
                    .forApplications()
                    .is(
                            "A bundle, or a directory as for confab plan, with the values that a node in memory begins with; may begin with classpath:. A real node ignores it."),
            Option.of("enabled=true", Boolean.class)
                    .forApplications()
                    .is(
                            "Whether the application has a node. Without one there is no Confab bean, and Live has the values of the other property sources."));

    private OptionTable() {}

    /** Sets the options that the source has; throws an {@link IllegalArgumentException} that names one which is refused. */
    public static void read(OptionSource source, ConfabOptions.Builder options, boolean isApplication) {
        for (Option option : ALL) {
            if (isApplication || !option.isForApplications()) {
                option.reader().accept(source, options);
            }
        }
    }
}
