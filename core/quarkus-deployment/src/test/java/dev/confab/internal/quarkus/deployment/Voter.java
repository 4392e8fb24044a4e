package dev.confab.internal.quarkus.deployment;

import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.Transaction;
import dev.confab.fixtures.FreePorts;
import dev.confab.rollout.PendingRestarts;
import dev.confab.sealing.SealKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The node that a {@link HotelProcess} joins, and through which a test writes. */
final class Voter implements AutoCloseable {

    private static final String NAMESPACE = "prod/hotel";

    final Confab confab;
    private Set<String> stored = Set.of();

    Voter() {
        this(ConfabOptions.builder());
    }

    Voter(ConfabOptions.Builder options) {
        this.confab = Confab.start(options.build()).awaitReady(HotelProcess.PATIENCE);
    }

    /** The properties with which an application joins, and those others. */
    List<String> joinProperties(String... others) {
        return Stream.concat(
                        Stream.of(
                                "confab.node=hotel",
                                "confab.listen=" + FreePorts.address(),
                                "confab.seeds=" + confab.status().address()),
                        Stream.of(others))
                .toList();
    }

    /** Replaces all values in one commit, and waits for the application. Returns its rejection, or an empty text. */
    String store(Map<String, String> values) {
        if (values.isEmpty() && stored.isEmpty()) {
            return "";
        }
        Transaction transaction = confab.transaction();
        for (String key : stored) {
            if (!values.containsKey(key)) {
                transaction = transaction.remove(NAMESPACE, key);
            }
        }
        for (Map.Entry<String, String> value : values.entrySet()) {
            transaction = transaction.put(NAMESPACE, value.getKey(), value.getValue());
        }
        long revision = transaction.onlyIfChanged().commit().join().revision();
        stored = Set.copyOf(values.keySet());
        return String.join(
                "",
                confab.awaitApplied(revision, 1.0, HotelProcess.PATIENCE)
                        .join()
                        .rejecting()
                        .values());
    }

    /** The beans or reasons of each key that is reported as not in effect. */
    Map<String, String> pending() {
        PendingRestarts restarts = await().atMost(HotelProcess.PATIENCE)
                .until(
                        () -> confab.pendingRestarts().join(),
                        answer -> answer.silent().isEmpty());
        return restarts.keys().stream()
                .collect(Collectors.toMap(
                        PendingRestarts.Key::key, PendingRestarts.Key::bean, (one, other) -> one + ", " + other));
    }

    /** Seals the namespace to a new key. Returns the properties with which an application joins and reads it. */
    List<String> seal(Path directory) throws GeneralSecurityException, IOException {
        return seal(directory, NAMESPACE);
    }

    /** As {@link #seal(Path)}, for that prefix. */
    List<String> seal(Path directory, String prefix) throws GeneralSecurityException, IOException {
        byte[] key = KeyPairGenerator.getInstance("X25519")
                .generateKeyPair()
                .getPrivate()
                .getEncoded();
        Path file = Files.writeString(
                directory.resolve("seal.key"),
                "-----BEGIN PRIVATE KEY-----\n" + Base64.getEncoder().encodeToString(key)
                        + "\n-----END PRIVATE KEY-----\n");
        confab.sealing(prefix).to(SealKey.pem(file).publicKey()).join();
        return joinProperties("confab.unseal.prefix=" + prefix, "confab.unseal.keys=" + file.getFileName());
    }

    @Override
    public void close() {
        confab.close();
    }
}
