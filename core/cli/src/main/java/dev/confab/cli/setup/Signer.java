package dev.confab.cli.setup;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;

/** Signs certificates with an RSA key. Immutable. */
record Signer(X500Name issuer, PrivateKey key, Instant now) {

    /** A host's clock may be behind, even by a wrong time zone. */
    private static final Duration BACKDATING = Duration.ofDays(1);

    /** Adds a certificate's extensions. */
    interface Extensions {
        void addTo(X509v3CertificateBuilder builder) throws IOException, CertificateException;
    }

    /** Returns a certificate that differs from the old one only in its dates and serial number. */
    X509Certificate signAgain(X509Certificate old, Duration life) {
        return sign(subjectOf(old), old.getPublicKey(), life, builder -> {
            X509CertificateHolder parts = new X509CertificateHolder(old.getEncoded());
            for (Object id : parts.getExtensionOIDs()) {
                builder.addExtension(parts.getExtension((ASN1ObjectIdentifier) id));
            }
        });
    }

    static X500Name subjectOf(X509Certificate certificate) {
        return X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
    }

    @SuppressWarnings("JavaUtilDate") // Bouncy Castle takes only Date
    X509Certificate sign(X500Name subject, PublicKey publicKey, Duration life, Extensions extensions) {
        X509v3CertificateBuilder builder = new X509v3CertificateBuilder(
                issuer,
                new BigInteger(126, new SecureRandom()).setBit(126),
                Date.from(now.minus(BACKDATING)),
                Date.from(now.plus(life)),
                subject,
                SubjectPublicKeyInfo.getInstance(publicKey.getEncoded()));
        try {
            extensions.addTo(builder);
            byte[] der = builder.build(new JdkSignature(key, new ByteArrayOutputStream()))
                    .getEncoded();
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der));
        } catch (IOException | CertificateException e) {
            throw new IllegalStateException("cannot sign " + subject + ": " + e.getMessage(), e);
        }
    }

    /** Bouncy Castle's own signers need its provider and its post-quantum classes, which the command line's jar leaves out. */
    private record JdkSignature(PrivateKey key, ByteArrayOutputStream content) implements ContentSigner {

        @Override
        public AlgorithmIdentifier getAlgorithmIdentifier() {
            return new AlgorithmIdentifier(PKCSObjectIdentifiers.sha256WithRSAEncryption, DERNull.INSTANCE);
        }

        @Override
        public OutputStream getOutputStream() {
            return content;
        }

        @Override
        public byte[] getSignature() {
            try {
                Signature signature = Signature.getInstance("SHA256withRSA");
                signature.initSign(key);
                signature.update(content.toByteArray());
                return signature.sign();
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("cannot sign with the authority's key: " + e.getMessage(), e);
            }
        }
    }
}
