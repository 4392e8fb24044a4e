package dev.confab.released;

import static dev.confab.testing.TestAuthority.VOTER;
import static dev.confab.testing.TestCluster.PATIENCE;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.ConfigMap;
import dev.confab.access.Grant;
import dev.confab.access.Right;
import dev.confab.sealing.SealKey;
import dev.confab.testing.TestAuthority;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * Writes the files of a cluster of one with enforced grants and a sealed prefix whose key was rotated, and a plan for it. Nothing in them
 * falls due, and they hold no certificate. Uses released API alone. See {@code released/README.md}.
 */
public final class ReleasedAccess {

    public static final String ORDERS = "prod/acme/orders";
    public static final String SECRETS = "prod/acme/secrets";

    static final String BILLING = "prod/acme/billing";
    static final String TENANT = "orders.acme.example";

    private static final String CLUSTER = "released";
    private static final String X25519_PKCS8_HEADER = "302e020100300506032b656e04220420";

    private ReleasedAccess() {}

    /**
     * Takes a directory and the jar of the command line. Writes {@code data}, {@code backups}, {@code bundle}, {@code config}, {@code
     * plan.json} and {@code expected.txt} into the directory.
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path home = Path.of(arguments[0]);
        Path backups = Files.createDirectories(home.resolve("backups"));
        try (Confab confab = start(voter(home.resolve("data")).backups(backups))) {
            seal(confab);
            grant(confab);
            ReleasedData.takeSnapshot(confab, home.resolve("data"));
            confab.access().revoke("cert:" + TENANT, BILLING).join();
            confab.sealing(SECRETS).to(key(2).publicKey()).join();
            confab.map(SECRETS).put("changed", "on the second key").join();
            Files.writeString(home.resolve("expected.txt"), describe(confab));
            confab.bundle(home.resolve("bundle"));
            writeConfig(home.resolve("config"));
            run(confab, arguments[1], "plan", home + "/config", "--out", home + "/plan.json");
        }
    }

    /** The options of the voter, which has both keys. */
    public static ConfabOptions.Builder voter(Path directory) {
        return node("config-1", VOTER)
                .dataDirectory(directory)
                .unseal(SECRETS, key(1))
                .unseal(SECRETS, key(2));
    }

    static ConfabOptions.Builder node(String name, String certificateName) {
        return ConfabOptions.builder()
                .cluster(CLUSTER)
                .node(name)
                .listen("127.0.0.1:0")
                .tls(TestAuthority.tls(certificateName).voters(VOTER));
    }

    public static Confab start(ConfabOptions.Builder options) {
        return Confab.start(options.build()).awaitReady(PATIENCE);
    }

    /** How the command line joins that voter as an administrator. */
    public static Map<String, String> environment(Confab voter, Path home) {
        return Map.of(
                "HOME", home.toString(),
                "CONFAB_CLUSTER", CLUSTER,
                "CONFAB_SEEDS", voter.status().address(),
                "CONFAB_TLS_CERTIFICATE", TestAuthority.certificate(VOTER).toString(),
                "CONFAB_TLS_KEY", TestAuthority.key(VOTER).toString(),
                "CONFAB_TLS_AUTHORITY", TestAuthority.authority().toString(),
                "CONFAB_TLS_VOTERS", VOTER);
    }

    /** All its bytes are that number, so it needs no file and protects nothing. */
    static SealKey key(int number) {
        HexFormat hex = HexFormat.of();
        byte[] der = hex.parseHex(
                X25519_PKCS8_HEADER + hex.toHexDigits((byte) number).repeat(32));
        String pem = "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
                .formatted("PRIVATE KEY", Base64.getEncoder().encodeToString(der));
        return SealKey.pem(pem.getBytes(US_ASCII));
    }

    private static void seal(Confab confab) {
        confab.map(ORDERS).put("pool.max", "10").join();
        confab.map(ORDERS).put("pool.old", "x").join();
        confab.sealing(SECRETS).to(key(1).publicKey()).join();
        ConfigMap secrets = confab.map(SECRETS).as("alice");
        secrets.put("first", "Grüße, 世界 😀").join();
        secrets.put("empty", "").join();
        secrets.put("changed", "on the first key").join();
        secrets.label("first-key").join();
    }

    private static void grant(Confab confab) {
        confab.access().grant("cert:" + TENANT, ORDERS, Right.WRITE).join();
        confab.access().grant("cert:" + TENANT, BILLING, Right.WRITE).join();
        confab.access().grant("user:alice", "prod/acme", Right.SCHEMA).join();
        confab.access().grant("group@ci:release", "prod", Right.READ).join();
        confab.access().grant("group:platform", Grant.EVERYTHING, Right.ADMIN).join();
        confab.access().enforce().join();
    }

    private static void writeConfig(Path config) throws IOException {
        Files.createDirectories(config.resolve("prod/acme"));
        Files.writeString(config.resolve(ORDERS + ".yml"), "pool.max: 20\ngreeting: Grüße\n");
        Files.writeString(config.resolve(ORDERS + ".schema"), "pool.max: type=integer max=100\n");
        String sealed = key(2).publicKey().seal(SECRETS, "planned", "from the plan");
        Files.writeString(config.resolve(SECRETS + ".yml"), "planned: '" + sealed + "'\n");
    }

    /** Runs the command line in that jar as an administrator of the voter's cluster, and returns its standard output. */
    static String run(Confab voter, String jar, String... arguments) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("java", "-Duser.name=ci", "-jar", jar));
        words.addAll(List.of(arguments));
        ProcessBuilder command = new ProcessBuilder(words);
        command.environment().putAll(environment(voter, Files.createTempDirectory("home")));
        Process process = command.redirectError(Redirect.INHERIT).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() != 0) {
            throw new IllegalStateException("confab " + arguments[0] + " failed: " + output);
        }
        return output;
    }

    /** Leaves out the history, which is compacted as the files grow old. */
    static String describe(Confab confab) {
        List<String> lines = new ArrayList<>();
        lines.add("rules " + confab.status().rules());
        lines.add("mode " + confab.access().mode().name());
        for (Grant grant : confab.access().grants()) {
            lines.add("grant " + grant.principal() + " " + grant.namespace() + " "
                    + grant.right().name());
        }
        confab.sealedPrefixes().forEach((prefix, key) -> lines.add("sealed " + prefix + " " + key.id()));
        lines.add(
                "label first-key " + confab.map(SECRETS).at("first-key").toMap().get("changed"));
        return String.join("\n", lines) + "\n" + values(confab);
    }

    static String values(Confab confab) {
        StringBuilder text = new StringBuilder("# values\n");
        for (String namespace : List.of(ORDERS, SECRETS)) {
            confab.map(namespace)
                    .toMap()
                    .forEach((key, value) -> text.append(namespace + " " + key + "=" + value + "\n"));
        }
        return text.toString();
    }
}
