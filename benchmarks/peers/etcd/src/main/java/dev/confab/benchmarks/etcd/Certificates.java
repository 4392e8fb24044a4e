package dev.confab.benchmarks.etcd;

import io.etcd.jetcd.ClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;

/** Mutual TLS between etcd and its clients, from the stores that Confab's members read. */
record Certificates(Path directory) {

    private static final char[] PASSWORD = "benchmark".toCharArray();

    void addTo(ClientBuilder client, String host) throws GeneralSecurityException, IOException {
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store("member"), PASSWORD);
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store("trusted"));
        client.authority(host).sslContext(context -> context.keyManager(keys).trustManager(trust));
    }

    /** Writes the PEM files of the server with that name, and returns its flags. */
    List<String> serverFlags(String name) throws GeneralSecurityException, IOException {
        KeyStore store = store("member");
        Path key = pem(
                name + ".key", "PRIVATE KEY", store.getKey("member", PASSWORD).getEncoded());
        Path certificate =
                pem(name + ".crt", "CERTIFICATE", store.getCertificate("member").getEncoded());
        return List.of(
                "--key-file=" + key,
                "--cert-file=" + certificate,
                "--trusted-ca-file=" + certificate,
                "--client-cert-auth");
    }

    private KeyStore store(String name) throws GeneralSecurityException, IOException {
        return KeyStore.getInstance(directory.resolve(name + ".p12").toFile(), PASSWORD);
    }

    private Path pem(String file, String label, byte[] der) throws IOException {
        return Files.write(
                directory.resolve(file),
                List.of(
                        "-----BEGIN " + label + "-----",
                        Base64.getMimeEncoder().encodeToString(der),
                        "-----END " + label + "-----"));
    }
}
