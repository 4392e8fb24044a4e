package dev.confab.internal.gossip.transport.tls;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads PEM files (RFC 7468). Text between the blocks, and blocks of other kinds, are skipped. */
final class Pem {

    private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9 #]{1,60})-----");

    private record Block(String label, String body) {

        byte[] der() {
            return Base64.getDecoder().decode(body.replaceAll("\\s", ""));
        }
    }

    private Pem() {}

    static KeyMaterial material(TlsFile certificate, TlsFile key, TlsFile authority) {
        List<X509Certificate> certificates = certificates(certificate);
        PrivateKey privateKey = privateKey(key);
        List<X509Certificate> chain = ownFirst(certificates, privateKey);
        CertificateUses.requireBoth(certificate, chain.get(0));
        return new KeyMaterial(privateKey, chain, certificates(authority));
    }

    /** Moves the certificate of that key to the front of the list, and returns the list. */
    static List<X509Certificate> ownFirst(List<X509Certificate> chain, PrivateKey key) {
        chain.stream()
                .filter(candidate -> PrivateKeys.belongsTo(key, candidate))
                .findFirst()
                .ifPresent(own -> chain.add(0, chain.remove(chain.indexOf(own))));
        return chain;
    }

    static List<X509Certificate> certificates(TlsFile file) {
        List<X509Certificate> certificates = new ArrayList<>();
        for (Block block : blocks(file, "CERTIFICATE")) {
            try {
                certificates.add((X509Certificate) CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(block.der())));
            } catch (CertificateException | IllegalArgumentException e) {
                throw file.invalid("be an X.509 certificate", e.getMessage(), e);
            }
        }
        return certificates;
    }

    static PrivateKey privateKey(TlsFile file) {
        Block block = blocks(file, "PRIVATE KEY").get(0);
        if (block.label().startsWith("ENCRYPTED") || block.body().contains("Proc-Type:")) {
            throw file.invalid(
                    "have no password",
                    "it is encrypted; decrypt it with: openssl pkey -in old.pem -out new.pem, or use a PKCS#12 store",
                    null);
        }
        String expected = "be an RSA, EC or EdDSA key in PKCS#8, PKCS#1 or SEC1";
        try {
            return switch (block.label()) {
                case "PRIVATE KEY" -> PrivateKeys.ofPkcs8(block.der());
                case "RSA PRIVATE KEY" -> PrivateKeys.ofPkcs1(block.der());
                case "EC PRIVATE KEY" -> PrivateKeys.ofSec1(block.der());
                default -> throw new GeneralSecurityException("BEGIN " + block.label());
            };
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw file.invalid(expected, e.getMessage(), e);
        }
    }

    /** Returns the blocks whose labels end with that kind, at least one. */
    private static List<Block> blocks(TlsFile file, String kind) {
        List<Block> all = blocks(file);
        List<Block> wanted =
                all.stream().filter(block -> block.label().endsWith(kind)).toList();
        if (wanted.isEmpty()) {
            String found =
                    all.isEmpty() ? "no PEM" : ("-----BEGIN " + all.get(0).label() + "-----");
            throw file.invalid("be a PEM file with -----BEGIN " + kind + "-----", found, null);
        }
        return wanted;
    }

    private static List<Block> blocks(TlsFile file) {
        // PEM is ASCII, so UTF-16, which PowerShell writes, differs only by zero bytes
        String text = new String(file.bytes(), StandardCharsets.ISO_8859_1).replace("\0", "");
        List<Block> blocks = new ArrayList<>();
        Matcher begin = BEGIN.matcher(text);
        int end = 0;
        while (begin.find(end)) {
            String last = "-----END " + begin.group(1) + "-----";
            end = text.indexOf(last, begin.end());
            if (end < 0) {
                throw file.invalid("be a complete PEM file", last + " is missing", null);
            }
            blocks.add(new Block(begin.group(1), text.substring(begin.end(), end)));
        }
        return blocks;
    }
}
