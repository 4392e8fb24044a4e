package dev.confab.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.gossip.transport.Tls;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.Signature;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import javax.security.auth.x500.X500Principal;

/**
 * One certificate authority for all tests of this JVM, and a certificate with an EC key for each name that is asked for. A name with
 * {@code ://} becomes the certificate's URI, any other its DNS name. It encodes certificates itself, since keytool takes a second for each.
 * Thread-safe.
 */
public final class TestAuthority {

    /** The name of the voters' certificate in {@link TestCluster#believingOnlyVoters}. */
    public static final String VOTER = "config.acme.example";

    private static final int SEQUENCE = 0x30;
    private static final byte[] ECDSA_WITH_SHA256 = hex("300a06082a8648ce3d040302");
    private static final byte[] VERSION_3 = hex("a003020102");
    private static final byte[] IS_AUTHORITY = hex("300f0603551d130101ff040530030101ff");
    private static final byte[] ALTERNATIVE_NAMES = hex("0603551d11");

    private static final Path FOLDER = folder();
    private static final KeyPair KEYS = newKeys();
    private static final Path AUTHORITY = write("ca.pem", "CERTIFICATE", sign(0, KEYS.getPublic(), IS_AUTHORITY));
    private static final Map<String, Path> ISSUED = new HashMap<>();

    private TestAuthority() {}

    /** TLS with the certificate of that name, for a node that believes every member. */
    public static Tls tls(String certificateName) {
        return Tls.pem(certificate(certificateName), key(certificateName), authority());
    }

    /** The PEM file of the authority. */
    public static Path authority() {
        return AUTHORITY;
    }

    /** The PEM file of the certificate of that name. */
    public static synchronized Path certificate(String certificateName) {
        return ISSUED.computeIfAbsent(certificateName, name -> issue(ISSUED.size() + 1, name));
    }

    /** The PEM file of that certificate's key. */
    public static Path key(String certificateName) {
        return Path.of(certificate(certificateName) + ".key");
    }

    private static Path issue(int serial, String name) {
        KeyPair keys = newKeys();
        byte[] names = der(SEQUENCE, der(name.contains("://") ? 0x86 : 0x82, name.getBytes(UTF_8)));
        byte[] extension = der(SEQUENCE, ALTERNATIVE_NAMES, der(0x04, names));
        write(serial + ".pem.key", "PRIVATE KEY", keys.getPrivate().getEncoded());
        return write(serial + ".pem", "CERTIFICATE", sign(serial, keys.getPublic(), extension));
    }

    /** RFC 5280, section 4.1. The authority has serial 0. */
    private static byte[] sign(int serial, PublicKey key, byte[] extension) {
        byte[] content = der(
                SEQUENCE,
                VERSION_3,
                der(0x02, BigInteger.valueOf(serial + 1L).toByteArray()),
                ECDSA_WITH_SHA256,
                subject(0),
                der(SEQUENCE, day(-1), day(365)),
                subject(serial),
                key.getEncoded(),
                der(0xa3, der(SEQUENCE, extension)));
        try {
            Signature signature = Signature.getInstance("SHA256withECDSA");
            signature.initSign(KEYS.getPrivate());
            signature.update(content);
            return der(SEQUENCE, content, ECDSA_WITH_SHA256, der(0x03, new byte[1], signature.sign()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] subject(int serial) {
        return new X500Principal(serial == 0 ? "CN=test authority" : "CN=test node " + serial).getEncoded();
    }

    private static byte[] day(int fromNow) {
        DateTimeFormatter utcTime = DateTimeFormatter.ofPattern("yyMMddHHmmss'Z'", Locale.ROOT);
        return der(
                0x17,
                utcTime.format(ZonedDateTime.now(ZoneOffset.UTC).plusDays(fromNow))
                        .getBytes(UTF_8));
    }

    private static byte[] der(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        ByteArrayOutputStream value = new ByteArrayOutputStream();
        value.write(tag);
        if (content.size() > 0xff) {
            value.write(0x82);
            value.write(content.size() >> 8);
        } else if (content.size() > 0x7f) {
            value.write(0x81);
        }
        value.write(content.size());
        value.writeBytes(content.toByteArray());
        return value.toByteArray();
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }

    private static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Path folder() {
        try {
            Path folder = Files.createTempDirectory("confab-authority");
            folder.toFile().deleteOnExit();
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path write(String name, String label, byte[] der) {
        String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        try {
            Path file = Files.writeString(
                    FOLDER.resolve(name), "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n");
            file.toFile().deleteOnExit();
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
