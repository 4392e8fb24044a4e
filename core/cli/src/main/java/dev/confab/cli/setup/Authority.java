package dev.confab.cli.setup;

import dev.confab.cli.RefusedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNamesBuilder;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.bc.BcX509ExtensionUtils;
import org.jspecify.annotations.Nullable;

/**
 * A cluster's certificate authority. Its certificates have the key usages and key identifiers that strict clients demand, such as
 * Python 3.13. Immutable.
 *
 * @param now the time from which the lifetime of its certificates counts
 */
record Authority(X509Certificate certificate, PrivateKey key, Instant now) {

    static final String CERTIFICATE_FILE = "authority.pem";
    static final String KEY_FILE = "authority.key";

    private static final Duration LIFE = Duration.ofDays(3650);
    private static final Duration ISSUED_LIFE = Duration.ofDays(365);

    static KeyPair newKeys(String algorithm, int bits) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
            generator.initialize(bits);
            return generator.generateKeyPair();
        } catch (NoSuchAlgorithmException e) {
            throw new RefusedException("this Java runtime cannot make " + algorithm + " keys; use a full JDK or JRE");
        }
    }

    /** Returns a self-signed authority with a new key. */
    static Authority create(String cluster, Instant now) {
        KeyPair keys = newKeys("RSA", 2048);
        X500Name name = new X500Name("CN=" + cluster + " confab authority");
        Signer.Extensions extensions =
                builder -> builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                        .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign))
                        .addExtension(Extension.subjectKeyIdentifier, false, identifier(keys.getPublic()));
        X509Certificate own = new Signer(name, keys.getPrivate(), now).sign(name, keys.getPublic(), LIFE, extensions);
        return new Authority(own, keys.getPrivate(), now);
    }

    /** @throws RefusedException if that directory has no RSA key with its certificate */
    static Authority read(Path directory, Instant now) {
        Path keyFile = directory.resolve(KEY_FILE);
        if (!Files.exists(keyFile)) {
            throw new RefusedException("found no " + keyFile.toAbsolutePath().normalize()
                    + "; run this in the directory that confab init made, or name that with --directory");
        }
        Authority authority =
                new Authority(Pem.readCertificate(directory.resolve(CERTIFICATE_FILE)), Pem.readRsaKey(keyFile), now);
        if (!authority.hasIssued(authority.certificate) || !authority.hasIssued(authority.renewed().certificate)) {
            throw new RefusedException("expected a self-signed certificate and its key in " + directory
                    + ", found others; put the original files back. Nothing was written");
        }
        return authority;
    }

    /** The expiry of the certificates that it issues or renews. */
    Instant issuesUntil() {
        return now.plus(ISSUED_LIFE).truncatedTo(ChronoUnit.SECONDS);
    }

    /** Whether it would expire before a certificate that it issues now. */
    boolean isExpiring() {
        return certificate.getNotAfter().toInstant().isBefore(issuesUntil());
    }

    /** Returns it with new dates. Name and key stay, so the old and the new certificate vouch for the same nodes. */
    Authority renewed() {
        return new Authority(signer().signAgain(certificate, LIFE), key, now);
    }

    X509Certificate renew(X509Certificate issued) {
        return signer().signAgain(issued, ISSUED_LIFE);
    }

    /**
     * Returns a certificate for both the cluster and the HTTP API.
     *
     * @param uri its name for {@code tls.voters} and for grants
     * @param host null for the operator
     */
    X509Certificate issue(PublicKey publicKey, String uri, @Nullable Host host) {
        GeneralNamesBuilder names = new GeneralNamesBuilder();
        names.addName(new GeneralName(GeneralName.uniformResourceIdentifier, uri));
        if (host != null) {
            int kind = host.isIp() ? GeneralName.iPAddress : GeneralName.dNSName;
            names.addName(new GeneralName(kind, host.address().host()));
        }
        X500Name subject = new X500Name("CN=" + (host == null ? ClusterFiles.OPERATOR : host.name()));
        KeyPurposeId[] purposes = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
        byte[] issuer = identifier(certificate.getPublicKey()).getKeyIdentifier();
        Signer.Extensions extensions =
                builder -> builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                        .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                        .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes))
                        .addExtension(Extension.subjectKeyIdentifier, false, identifier(publicKey))
                        .addExtension(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(issuer))
                        .addExtension(Extension.subjectAlternativeName, false, names.build());
        return signer().sign(subject, publicKey, ISSUED_LIFE, extensions);
    }

    boolean hasIssued(X509Certificate other) {
        try {
            other.verify(certificate.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private Signer signer() {
        return new Signer(Signer.subjectOf(certificate), key, now);
    }

    private static SubjectKeyIdentifier identifier(PublicKey key) {
        return new BcX509ExtensionUtils()
                .createSubjectKeyIdentifier(SubjectPublicKeyInfo.getInstance(key.getEncoded()));
    }
}
