package dev.confab.internal.gossip.transport.tls;

import dev.confab.internal.text.Log;
import dev.confab.internal.text.Shortage;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;

/** The certificate of a server whose clients present none, from PEM files that may be renewed. Thread-safe. */
public final class ServerCertificate {
    private static final Log LOG = Log.of(ServerCertificate.class);

    private TlsFile certificate;
    private TlsFile key;
    private String logged = "";
    private volatile SSLContext context;

    /** Reads the files; throws an {@link IllegalArgumentException} if they are not a certificate and its key. */
    public ServerCertificate(Path certificate, Path key) {
        this.certificate = TlsFile.read("certificate", certificate);
        this.key = TlsFile.read("key", key);
        this.context = context(this.certificate, this.key);
    }

    /** Returns an engine for a new connection, with TLS 1.2 or 1.3. Does not block. */
    public SSLEngine engine() {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(false);
        engine.setEnabledProtocols(new String[] {"TLSv1.3", "TLSv1.2"});
        return engine;
    }

    /** Takes what the files hold now, if that can be used. Blocks on the disk. */
    public synchronized void renew() {
        try {
            TlsFile newCertificate = certificate.readAgain();
            TlsFile newKey = key.readAgain();
            if (!newCertificate.equals(certificate) || !newKey.equals(key)) {
                context = context(newCertificate, newKey);
                certificate = newCertificate;
                key = newKey;
                logged = "";
                LOG.info("read the {} again", certificate);
            }
        } catch (RuntimeException e) { // the JDK's parsers throw several kinds at damaged input
            if (!logged.equals(e.toString())) {
                logged = e.toString();
                LOG.warn("the old certificate stays in use: {}", Shortage.textOr(e, String.valueOf(e.getMessage())));
            }
        }
    }

    private static SSLContext context(TlsFile certificate, TlsFile key) {
        PrivateKey privateKey = Pem.privateKey(key);
        List<X509Certificate> chain = Pem.ownFirst(Pem.certificates(certificate), privateKey);
        if (!PrivateKeys.belongsTo(privateKey, chain.get(0))) {
            throw certificate.invalid(
                    "match the " + key, "it is for another key, or Java cannot sign with that key", null);
        }
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {new SingleKeyManager(privateKey, chain)}, new TrustManager[0], null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("cannot set up TLS: " + e.getMessage(), e);
        }
    }
}
