package dev.confab.internal.gossip.transport.tls;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.interfaces.RSAKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/** Decodes private keys. The JDK reads PKCS#8 only, so the other forms are wrapped in its envelope (RFC 5208) first. */
final class PrivateKeys {

    private static final List<String> ALGORITHMS = List.of("EC", "RSA", "EdDSA", "RSASSA-PSS");

    private static final int OCTET_STRING = 0x04;
    private static final int OBJECT_IDENTIFIER = 0x06;
    private static final int SEQUENCE = 0x30;
    private static final int SEC1_PARAMETERS = 0xa0;
    private static final byte[] VERSION_0 = HexFormat.of().parseHex("020100");
    private static final byte[] RSA_ENCRYPTION_AND_NULL = HexFormat.of().parseHex("06092a864886f70d0101010500");
    private static final byte[] EC_PUBLIC_KEY = HexFormat.of().parseHex("06072a8648ce3d0201");

    private PrivateKeys() {}

    static PrivateKey ofPkcs8(byte[] der) throws GeneralSecurityException {
        InvalidKeySpecException failure =
                new InvalidKeySpecException("it is damaged, of another algorithm, or its curve has no name");
        for (String algorithm : ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(der));
            } catch (GeneralSecurityException e) {
                if (e instanceof NoSuchAlgorithmException && algorithm.equals(algorithmOf(der))) {
                    throw e;
                }
                failure.addSuppressed(e);
            }
        }
        throw failure;
    }

    /** The algorithm that a key in PKCS#8 names; empty if it is none of ours. */
    private static String algorithmOf(byte[] der) {
        try {
            byte[] identifier = content(SEQUENCE, ByteBuffer.wrap(content(SEQUENCE, ByteBuffer.wrap(der))));
            return switch (HexFormat.of().formatHex(content(OBJECT_IDENTIFIER, ByteBuffer.wrap(identifier)))) {
                case "2a8648ce3d0201" -> "EC";
                case "2a864886f70d010101" -> "RSA";
                case "2b6570", "2b6571" -> "EdDSA";
                case "2a864886f70d01010a" -> "RSASSA-PSS";
                default -> "";
            };
        } catch (BufferUnderflowException e) {
            return "";
        }
    }

    static PrivateKey ofPkcs1(byte[] der) throws GeneralSecurityException {
        return wrap(element(SEQUENCE, RSA_ENCRYPTION_AND_NULL), der);
    }

    /** The key names its curve itself (RFC 5915, section 3), so a block of EC PARAMETERS adds nothing. */
    static PrivateKey ofSec1(byte[] der) throws GeneralSecurityException {
        try {
            ByteBuffer fields = ByteBuffer.wrap(content(SEQUENCE, ByteBuffer.wrap(der)));
            return wrap(element(SEQUENCE, EC_PUBLIC_KEY, content(SEC1_PARAMETERS, fields)), der);
        } catch (BufferUnderflowException e) {
            throw new InvalidKeySpecException("it is damaged, or names no curve", e);
        }
    }

    /** Whether the certificate's public key verifies what the private key signs. */
    static boolean belongsTo(PrivateKey key, X509Certificate certificate) {
        if (key instanceof RSAKey rsa) { // a key for RSASSA-PSS may sign with its own parameters only
            return certificate.getPublicKey() instanceof RSAKey other
                    && rsa.getModulus().equals(other.getModulus());
        }
        try {
            Signature signature = Signature.getInstance(key instanceof ECKey ? "SHA256withECDSA" : key.getAlgorithm());
            signature.initSign(key);
            signature.update(VERSION_0);
            byte[] signed = signature.sign();
            signature.initVerify(certificate.getPublicKey());
            signature.update(VERSION_0);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private static PrivateKey wrap(byte[] algorithm, byte[] key) throws GeneralSecurityException {
        return ofPkcs8(element(SEQUENCE, VERSION_0, algorithm, element(OCTET_STRING, key)));
    }

    /** Encodes a DER element. */
    private static byte[] element(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        int lengthBytes = length < 0x80 ? 0 : (Integer.BYTES - (Integer.numberOfLeadingZeros(length) / Byte.SIZE));
        ByteBuffer out = ByteBuffer.allocate(2 + lengthBytes + length);
        out.put((byte) tag).put((byte) (lengthBytes == 0 ? length : (0x80 | lengthBytes)));
        for (int i = lengthBytes - 1; i >= 0; i--) {
            out.put((byte) (length >> (i * Byte.SIZE)));
        }
        for (byte[] part : parts) {
            out.put(part);
        }
        return out.array();
    }

    /** Skips DER elements up to the first with that tag, and returns its content. */
    private static byte[] content(int tag, ByteBuffer in) {
        while (true) {
            int found = Byte.toUnsignedInt(in.get());
            byte[] content = new byte[length(in)];
            in.get(content);
            if (found == tag) {
                return content;
            }
        }
    }

    private static int length(ByteBuffer in) {
        int first = Byte.toUnsignedInt(in.get());
        int length = first < 0x80 ? first : 0;
        for (int left = first - 0x80; left > 0; left--) {
            length = (length << Byte.SIZE) | Byte.toUnsignedInt(in.get());
        }
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        return length;
    }
}
