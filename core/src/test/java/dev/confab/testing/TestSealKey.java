package dev.confab.testing;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.confab.sealing.PublicSealKey;
import dev.confab.sealing.SealKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Key;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/** A new X25519 key pair, in the PEM that OpenSSL writes. */
public record TestSealKey(String privatePem, String publicPem) {

    public static TestSealKey generate() {
        return generate("X25519");
    }

    /** A pair of any algorithm, for tests of wrong keys. */
    public static TestSealKey generate(String algorithm) {
        try {
            KeyPair pair = KeyPairGenerator.getInstance(algorithm).generateKeyPair();
            return new TestSealKey(pem("PRIVATE KEY", pair.getPrivate()), pem("PUBLIC KEY", pair.getPublic()));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    public SealKey key() {
        return SealKey.pem(privatePem.getBytes(US_ASCII));
    }

    public PublicSealKey publicKey() {
        return PublicSealKey.pem(publicPem.getBytes(US_ASCII));
    }

    public Path writePrivate(Path file) {
        return write(file, privatePem);
    }

    public Path writePublic(Path file) {
        return write(file, publicPem);
    }

    private static Path write(Path file, String pem) {
        try {
            return Files.writeString(file, pem);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String pem(String label, Key key) {
        return "-----BEGIN " + label + "-----\n" + Base64.getEncoder().encodeToString(key.getEncoded()) + "\n-----END "
                + label + "-----\n";
    }
}
