package dev.confab.internal.gossip.transport.tls;

import dev.confab.gossip.wire.Head;
import dev.confab.internal.gossip.wire.HeadCodec;
import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.interfaces.RSAKey;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Signs heads with this node's TLS key, and verifies that a voter of this cluster signed one. A signature consists of the signer's certificate
 * chain and of what the JDK computes over a label, the cluster's name and the head. Confined to one thread at a time.
 */
public final class VoterSignatures {

    /** How many certificate chains are remembered as checked. */
    static final int SIGNERS_MAX = 16;

    /** As in the JDK's TLS handshake. */
    private static final int CHAIN_LENGTH_MAX = 10;

    /**
     * The key also signs TLS handshakes. Those of TLS 1.3 begin with 64 spaces (RFC 8446, section 4.4.3), those of TLS 1.2 with 32 bytes
     * that the client chooses and 32 that it does not. So the label has more than 64 bytes, and begins with no space.
     */
    private static final byte[] LABEL = "Confab, signed head, version 1: the voters of this cluster have agreed on it\0"
            .getBytes(StandardCharsets.US_ASCII);

    private static final PSSParameterSpec PSS =
            new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, 32, PSSParameterSpec.TRAILER_FIELD_BC);

    /** A voter's key, whose chain was checked against those authorities and holds until that time. */
    private record Signer(PublicKey key, KeyMaterial checkedBy, Instant validUntil) {}

    private final String cluster;
    private final Set<String> voters;
    private final Supplier<KeyMaterial> material;
    private final InstantSource clock;
    private final Map<ByteBuffer, Signer> signersByChain = new HashMap<>();

    /**
     * Creates one for a node.
     *
     * @param voters the names of the certificates whose signatures count
     * @param material asked each time, since a renewal replaces it
     */
    public VoterSignatures(String cluster, Set<String> voters, Supplier<KeyMaterial> material, InstantSource clock) {
        this.cluster = cluster;
        this.voters = voters;
        this.material = material;
        this.clock = clock;
    }

    /** Returns this node's signature of that head. */
    public byte[] sign(Head head) throws GeneralSecurityException {
        KeyMaterial own = material.get();
        WireWriter chain = WireWriter.create().writeCount(own.chain().size());
        for (X509Certificate certificate : own.chain()) {
            chain.writeBytes(certificate.getEncoded());
        }
        Signature algorithm = algorithmFor(own.certificate().getPublicKey());
        algorithm.initSign(own.key());
        algorithm.update(content(head));
        return WireWriter.create()
                .writeBytes(chain.toBytes())
                .writeBytes(algorithm.sign())
                .toBytes();
    }

    /**
     * Returns normally if a voter whose certificate is valid now signed that head for this cluster.
     *
     * @throws GeneralSecurityException if not; its message may quote the signature's certificate
     */
    public void verify(Head head, byte[] signature) throws GeneralSecurityException {
        try {
            WireReader reader = WireReader.of(signature);
            PublicKey key = keyOf(reader.readBytes(signature.length));
            Signature algorithm = algorithmFor(key);
            algorithm.initVerify(key);
            algorithm.update(content(head));
            if (!algorithm.verify(reader.readBytes(signature.length))) {
                throw new SignatureException("it was not made for cluster " + cluster + " at " + head);
            }
            reader.expectEnd();
        } catch (MalformedException e) {
            throw new SignatureException("it is malformed: " + e.getMessage(), e);
        }
    }

    int signersKept() {
        return signersByChain.size();
    }

    private PublicKey keyOf(byte[] chain) throws CertificateException {
        KeyMaterial own = material.get();
        Instant now = clock.instant();
        Signer signer = signersByChain.get(ByteBuffer.wrap(chain));
        if (signer == null || signer.checkedBy() != own || now.isAfter(signer.validUntil())) {
            signer = check(parse(chain), own, now);
            if (signersByChain.size() == SIGNERS_MAX) {
                signersByChain.clear();
            }
            signersByChain.put(ByteBuffer.wrap(chain), signer);
        }
        return signer.key();
    }

    private Signer check(List<X509Certificate> chain, KeyMaterial own, Instant now) throws CertificateException {
        X509Certificate certificate = chain.get(0);
        String name = CertificateNames.of(certificate);
        if (!voters.contains(name)) {
            throw new CertificateException("its certificate must be one of " + voters + ", is " + name);
        }
        String outOfDate = CertificateText.outOfDate(certificate, now).orElse(null);
        if (outOfDate != null) {
            throw new CertificateException(outOfDate);
        }
        own.requireTrusted(chain);
        Instant validUntil = Collections.min(
                chain.stream().map(each -> each.getNotAfter().toInstant()).toList());
        return new Signer(certificate.getPublicKey(), own, validUntil);
    }

    private static List<X509Certificate> parse(byte[] bytes) throws CertificateException {
        WireReader reader = WireReader.of(bytes);
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<X509Certificate> chain = new ArrayList<>();
        for (byte[] encoded : reader.readList(CHAIN_LENGTH_MAX, () -> reader.readBytes(bytes.length))) {
            chain.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(encoded)));
        }
        if (chain.isEmpty()) {
            throw new CertificateException("it has no certificate");
        }
        return chain;
    }

    private byte[] content(Head head) {
        WireWriter writer = WireWriter.create().writeRaw(LABEL).writeString(cluster);
        HeadCodec.write(writer, head);
        return writer.toBytes();
    }

    /** The certificate's key decides, never the message. */
    private static Signature algorithmFor(PublicKey key) throws GeneralSecurityException {
        if (key instanceof RSAKey rsa) {
            Signature pss = Signature.getInstance("RSASSA-PSS");
            pss.setParameter(rsa.getParams() == null ? PSS : rsa.getParams());
            return pss;
        }
        return Signature.getInstance(key instanceof ECKey ? "SHA256withECDSA" : "EdDSA");
    }
}
