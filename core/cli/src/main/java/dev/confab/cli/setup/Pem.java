package dev.confab.cli.setup;

import dev.confab.cli.RefusedException;
import dev.confab.format.ConfigFile;
import dev.confab.format.FormatLimits;
import dev.confab.internal.text.PemBlock;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;

/** Writes and reads PEM files that have one key or one certificate. */
final class Pem {

    private static final String CERTIFICATE = "CERTIFICATE";
    private static final String PRIVATE_KEY = "PRIVATE KEY";

    private Pem() {}

    private interface Parser<T> {
        T parse(PemBlock block) throws GeneralSecurityException;
    }

    static String of(Key key) {
        return of(key instanceof PrivateKey ? PRIVATE_KEY : "PUBLIC KEY", key.getEncoded());
    }

    static String of(X509Certificate certificate) {
        try {
            return of(CERTIFICATE, certificate.getEncoded());
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String of(String label, byte[] der) {
        String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
    }

    static X509Certificate readCertificate(Path file) {
        return read(file, CERTIFICATE, "a damaged one", PemBlock::certificate);
    }

    static PrivateKey readRsaKey(Path file) {
        return read(
                file,
                PRIVATE_KEY,
                "one that is damaged or not RSA",
                block -> KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(block.der())));
    }

    /** @throws RefusedException if the file has anything but one such block. The message quotes none of it */
    private static <T> T read(Path file, String label, String unusable, Parser<T> parser) {
        byte[] bytes = ConfigFile.bytes(file, FormatLimits.DEFAULTS);
        String found;
        try {
            List<PemBlock> blocks = PemBlock.parse(PemBlock.textOf(file.toString(), bytes));
            if (blocks.size() == 1 && blocks.get(0).label().equals(label)) {
                return parser.parse(blocks.get(0));
            }
            found = blocks.size() == 1 ? blocks.get(0).toString() : blocks.size() + " PEM blocks";
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            found = unusable;
        }
        throw new RefusedException("expected one BEGIN " + label + " in " + file + ", found " + found
                + "; put the original file back. Nothing was written");
    }
}
