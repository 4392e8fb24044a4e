package dev.confab.examples.secrets;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.format.ConfigFormat;
import dev.confab.sealing.SealKey;
import dev.confab.sealing.SealedException;
import java.nio.charset.StandardCharsets;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Base64;

/** Seals the prefixes of two tenants, writes a password without a private key, reads it with one, and rotates the key. Ends by itself. */
public final class Secrets {

    private static final String ACME = "prod/acme";
    private static final String GLOBEX = "prod/globex";
    private static final String ORDERS = "prod/acme/orders";
    private static final String PASSWORD = "db.password";
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private Secrets() {}

    /** Runs it; takes no arguments. */
    public static void main(String[] args) throws Exception {
        SealKey acmeKey = generateKey();
        SealKey globexKey = generateKey();
        try (Confab voter = start(ConfabOptions.builder().node("config-1"))) {
            voter.sealing(ACME).to(acmeKey.publicKey()).join();
            voter.sealing(GLOBEX).to(globexKey.publicKey()).join();
            voter.map(ORDERS).put(PASSWORD, "s3cret").join();
            System.out.print("every node stores " + voter.map(ORDERS).export(ConfigFormat.PROPERTIES));
            read("the writer, without a key", voter);

            try (Confab orders = start(follower(voter, "orders-1").unseal(ACME, acmeKey));
                    Confab globex = start(follower(voter, "globex-1").unseal(GLOBEX, globexKey))) {
                read("acme", orders);
                read("globex", globex);
            }
            rotate(voter, acmeKey, generateKey());
        }
    }

    /** Readers get the new key beside the old one, the prefix is sealed to it, and the values are written again. */
    private static void rotate(Confab voter, SealKey oldKey, SealKey newKey) {
        try (Confab orders =
                start(follower(voter, "orders-2").unseal(ACME, oldKey).unseal(ACME, newKey))) {
            voter.sealing(ACME).to(newKey.publicKey()).join();
            System.out.println(orders.sealing(ACME).reseal().join());
        }
        try (Confab orders = start(follower(voter, "orders-3").unseal(ACME, newKey))) {
            read("acme, with only the new key", orders);
        }
    }

    private static void read(String who, Confab confab) {
        try {
            System.out.println(who + ": " + confab.map(ORDERS).get(PASSWORD, "a default password"));
        } catch (SealedException e) {
            System.out.println(who + ": " + e);
        }
    }

    private static ConfabOptions.Builder follower(Confab voter, String name) {
        return ConfabOptions.builder().node(name).seeds(voter.status().address());
    }

    private static Confab start(ConfabOptions.Builder options) {
        return Confab.start(options.build()).awaitReady(PATIENCE);
    }

    /** Stands in for {@code openssl genpkey -algorithm X25519}. An application reads its key with {@code SealKey.pem(file)}. */
    private static SealKey generateKey() throws NoSuchAlgorithmException {
        byte[] key = KeyPairGenerator.getInstance("X25519")
                .generateKeyPair()
                .getPrivate()
                .getEncoded();
        String pem = "-----BEGIN PRIVATE KEY-----\n" + Base64.getEncoder().encodeToString(key)
                + "\n-----END PRIVATE KEY-----\n";
        return SealKey.pem(pem.getBytes(StandardCharsets.US_ASCII));
    }
}
