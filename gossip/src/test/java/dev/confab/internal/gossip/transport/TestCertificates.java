package dev.confab.internal.gossip.transport;

import dev.confab.gossip.transport.Tls;
import dev.confab.internal.gossip.transport.tls.OpenSsl;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;

/** An authority and the certificates it signs, as PEM files and PKCS#12 stores. Made by openssl, since keytool starts a JVM. */
final class TestCertificates {

    static final char[] PASSWORD = "changeit".toCharArray();

    private final OpenSsl openSsl;

    /** Makes a fresh authority in that folder: {@code ca.pem} and {@code trust.p12}. */
    TestCertificates(Path folder) {
        openSsl = new OpenSsl(folder);
        // Without a file of its own, openssl would make every certificate an authority.
        openSsl.write("req.cnf", "[req]\ndistinguished_name = names\n[names]\n");
        make("ca", "-addext basicConstraints=critical,CA:true");
        writeTrustStore();
    }

    /** Signs a certificate for a node; its store is {@code <name>.p12}, its PEM files {@code <name>.pem} and {@code .key}. */
    Tls sign(String name) {
        make(name, "-CA ca.pem -CAkey ca.key");
        writeKeyStore(name, " -certfile ca.pem");
        return openSsl.tls(name, name, "ca");
    }

    /** Makes a certificate that nobody signs, with extensions in the form that openssl takes; the files are those of {@link #sign}. */
    void selfSigned(String name, String... extensions) {
        make(name, "-addext " + String.join(" -addext ", extensions));
        writeKeyStore(name, "");
    }

    Path path(String file) {
        return openSsl.path(file);
    }

    private void make(String name, String options) {
        openSsl.run("req -x509 -config req.cnf -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days 2 -subj /CN="
                + name + " -keyout " + name + ".key -out " + name + ".pem " + options);
    }

    private void writeKeyStore(String name, String options) {
        openSsl.run("pkcs12 -export -in " + name + ".pem -inkey " + name + ".key -out " + name + ".p12 -passout pass:"
                + new String(PASSWORD) + options);
    }

    /** The JDK trusts only entries with an attribute that openssl 3.0 cannot write. */
    private void writeTrustStore() {
        try (InputStream in = Files.newInputStream(path("ca.pem"));
                OutputStream out = Files.newOutputStream(path("trust.p12"))) {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
            store.store(out, PASSWORD);
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
