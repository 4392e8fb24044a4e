package dev.confab.cli.setup;

import java.security.KeyPair;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Makes the files of a cluster's directories, as texts by file name. Each directory gets a new key. Immutable.
 *
 * @param seeds with commas between them
 */
record ClusterFiles(String cluster, String seeds, Authority authority) {

    static final String AUTHORITY = "authority";
    static final String OPERATOR = "operator";
    static final String OPTIONS = "confab.properties";
    static final String CERTIFICATE = "node.pem";
    static final String TOKEN = "console.token";
    static final String SECRETS_KEY = "secrets.key";

    /** A service in the operator's shell would take a seed's place, with all rights and without a data directory. */
    private static final String NO_APPLICATION =
            "\n# For commands only: no application starts with this file.\nconfab.enabled=false\n";

    /** Voters and the operator share this name, so that a new voter needs no restart of the other nodes. */
    String voterName() {
        return "confab:" + cluster + ":voter";
    }

    String followerName(Host host) {
        return "confab:" + cluster + ":node:" + host.name();
    }

    /** Returns all files of a new cluster, by relative path. */
    Map<String, String> ofCluster(List<Host> voters) {
        byte[] random = new byte[32];
        new SecureRandom().nextBytes(random);
        String token = HexFormat.of().formatHex(random) + "\n";
        KeyPair secrets = Authority.newKeys("X25519", 255);
        String secretsKey = Pem.of(secrets.getPrivate());

        Map<String, String> all = new HashMap<>();
        all.put(AUTHORITY + "/" + Authority.CERTIFICATE_FILE, Pem.of(authority.certificate()));
        all.put(AUTHORITY + "/" + Authority.KEY_FILE, Pem.of(authority.key()));
        all.put(AUTHORITY + "/" + SECRETS_KEY, secretsKey);
        all.put(OPERATOR + "/" + TOKEN, token);
        all.put(OPERATOR + "/secrets.pub", Pem.of(secrets.getPublic()));
        ofMember(voterName(), null, NO_APPLICATION).forEach((name, text) -> all.put(OPERATOR + "/" + name, text));
        for (Host host : voters) {
            ofVoter(host, token, secretsKey).forEach((name, text) -> all.put(host.name() + "/" + name, text));
        }
        return all;
    }

    Map<String, String> ofVoter(Host host, String token, String secretsKey) {
        Map<String, String> files = ofMember(voterName(), host, nodeOptions(host) + consoleOptions(host));
        files.put(TOKEN, token);
        files.put(SECRETS_KEY, secretsKey);
        return files;
    }

    /** Has neither the console's token, which may write everything, nor the key for secrets. */
    Map<String, String> ofFollower(Host host) {
        return ofMember(followerName(host), host, nodeOptions(host));
    }

    private Map<String, String> ofMember(String name, @Nullable Host host, String ownOptions) {
        KeyPair keys = Authority.newKeys("RSA", 2048); // RSA signatures are faster to verify than EC ones
        return new HashMap<>(Map.of(
                OPTIONS,
                sharedOptions() + ownOptions,
                CERTIFICATE,
                Pem.of(authority.issue(keys.getPublic(), name, host)),
                "node.key",
                Pem.of(keys.getPrivate()),
                Authority.CERTIFICATE_FILE,
                Pem.of(authority.certificate())));
    }

    private String sharedOptions() {
        return "confab.cluster=" + cluster + "\n"
                + "confab.seeds=" + seeds + "\n"
                + "confab.tls.voters=" + voterName() + "\n"
                + "confab.tls.certificate=${config.directory}/node.pem\n"
                + "confab.tls.key=${config.directory}/node.key\n"
                + "confab.tls.authority=${config.directory}/authority.pem\n";
    }

    private static String nodeOptions(Host host) {
        return "\nconfab.node=" + host.name() + "\n"
                + "confab.labels.host=" + host.address().host() + "\n"
                + "confab.listen=" + host.listen(host.address().port()) + "\n"
                + "confab.advertise=" + host.address() + "\n"
                + "confab.data-directory=${config.directory}/data\n";
    }

    private static String consoleOptions(Host host) {
        return "\nconfab.http-api.listen=" + host.listen(host.api().port()) + "\n"
                + "confab.http-api.certificate=${config.directory}/node.pem\n"
                + "confab.http-api.key=${config.directory}/node.key\n"
                + "confab.http-api.console=true\n"
                + "confab.http-api.tokens=console=${config.directory}/console.token,SCHEMA,*\n";
    }
}
