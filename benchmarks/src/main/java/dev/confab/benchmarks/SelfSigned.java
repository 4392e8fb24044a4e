package dev.confab.benchmarks;

import dev.confab.gossip.transport.Tls;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** Certificates that all trust each other, made by the JDK's keytool in a temporary directory. */
public final class SelfSigned implements AutoCloseable {

    private static final String PASSWORD = "benchmark";

    private final Path home;
    private final KeyStore trusted = KeyStore.getInstance("PKCS12");

    SelfSigned() throws GeneralSecurityException, IOException {
        this(Directories.temporary());
    }

    /** Writes {@code <name>.p12} and {@code trusted.p12} into that directory, and deletes it on close. */
    public SelfSigned(Path home) throws GeneralSecurityException, IOException {
        this.home = home;
        trusted.load(null, null);
    }

    /** Makes the certificate of that name, with a key as those options of keytool describe it. */
    public void add(String name, String keyOptions) throws GeneralSecurityException, IOException, InterruptedException {
        Path keytool = Path.of(System.getProperty("java.home"), "bin", "keytool");
        List<String> command = new ArrayList<>(List.of(keytool.toString(), "-genkeypair", "-alias", name));
        command.addAll(List.of("-dname", "CN=" + name, "-keystore", store(name).toString(), "-storepass", PASSWORD));
        command.addAll(List.of(keyOptions.split(" ", -1)));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        byte[] output = process.getInputStream().readAllBytes();
        if (process.waitFor() != 0) {
            throw new IllegalStateException("keytool failed: " + new String(output, StandardCharsets.UTF_8));
        }
        KeyStore made = KeyStore.getInstance(store(name).toFile(), PASSWORD.toCharArray());
        trusted.setCertificateEntry(name, made.getCertificate(name));
        try (OutputStream out = Files.newOutputStream(store("trusted"))) {
            trusted.store(out, PASSWORD.toCharArray());
        }
    }

    /** Writes the certificate of that name, and its key. */
    void writePem(String name, Path certificate, Path key) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(store(name).toFile(), PASSWORD.toCharArray());
        writePem(certificate, "CERTIFICATE", store.getCertificate(name).getEncoded());
        writePem(key, "PRIVATE KEY", store.getKey(name, PASSWORD.toCharArray()).getEncoded());
    }

    private static void writePem(Path file, String label, byte[] der) throws IOException {
        Files.write(
                file,
                List.of(
                        "-----BEGIN " + label + "-----",
                        Base64.getMimeEncoder().encodeToString(der),
                        "-----END " + label + "-----"));
    }

    public Tls tls(String name) {
        return tls(home, name);
    }

    /** For another process, which knows the directory. */
    static Tls tls(Path home, String name) {
        char[] password = PASSWORD.toCharArray();
        return Tls.pkcs12(home.resolve(name + ".p12"), password, home.resolve("trusted.p12"), password);
    }

    private Path store(String name) {
        return home.resolve(name + ".p12");
    }

    @Override
    public void close() {
        Directories.delete(home);
    }
}
