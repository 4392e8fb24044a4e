package dev.confab.internal.gossip.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.gossip.wire.Chain;
import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("system")
final class VoterSignaturesTest {

    private static final Head HEAD = new Head(new Epoch(1, 7), 300, Chain.EMPTY);
    private static final Set<String> VOTERS =
            Set.of("voter", "stranger", "renewed", "below", "rsa", "pss", "pss384", "p384", "ed25519", "ed448");

    private static OpenSsl openSsl;

    private KeyMaterial own = material("follower", "ca");
    private Instant now = Instant.now();
    private final VoterSignatures follower = new VoterSignatures("shop", VOTERS, () -> own, () -> now);

    @BeforeAll
    static void makeCertificates(@TempDir Path folder) {
        openSsl = new OpenSsl(folder)
                .authority("ca", "ca", -1, 30)
                .authority("other-ca", "other-ca", -1, 30)
                .node("voter", "ca", -1, 10)
                .node("follower", "ca", -1, 10)
                .node("stranger", "other-ca", -1, 10);
    }

    @ParameterizedTest
    @CsvSource({
        "rsa, RSA",
        "pss, RSA-PSS",
        "pss384, RSA-PSS -pkeyopt rsa_pss_keygen_md:sha384 -pkeyopt rsa_pss_keygen_mgf1_md:sha384 -pkeyopt rsa_pss_keygen_saltlen:48",
        "p384, EC -pkeyopt ec_paramgen_curve:P-384",
        "ed25519, ED25519",
        "ed448, ED448"
    })
    void shouldVerifyWhatAVoterSignedWithAnyKindOfKey(String name, String algorithm) throws Exception {
        openSsl.run("genpkey -algorithm " + algorithm + " -out " + name + ".key")
                .node(name, "ca", -1, 10);

        assertAccepted(sign(name, "shop"));
    }

    @Test
    void shouldVerifyThroughAnIntermediateAuthority() throws Exception {
        openSsl.authority("middle", "ca", -1, 20).node("below", "middle", -1, 10);
        openSsl.write("below.pem", openSsl.read("below.pem", "middle.pem"));

        assertAccepted(sign("below", "shop"));
    }

    @Test
    void shouldRefuseTheCertificateOfAFollower() throws Exception {
        assertRefused(HEAD, sign("follower", "shop"), "is follower");
    }

    @Test
    void shouldRefuseAVotersNameFromAnotherAuthority() throws Exception {
        assertRefused(HEAD, sign("stranger", "shop"), "other-ca");
    }

    @Test
    void shouldRefuseASignatureForAnotherCluster() throws Exception {
        assertRefused(HEAD, sign("voter", "bank"), "not made for cluster shop");
    }

    @Test
    void shouldRefuseASignatureForAnotherHead() throws Exception {
        byte[] signature = sign("voter", "shop");
        byte[] chain = new byte[Chain.BYTES];
        chain[0] = 1;

        for (Head other : List.of(
                new Head(new Epoch(2, 7), 300, Chain.EMPTY),
                new Head(new Epoch(1, 8), 300, Chain.EMPTY),
                new Head(new Epoch(1, 7), 301, Chain.EMPTY),
                new Head(new Epoch(1, 7), 300, Chain.of(chain)))) {
            assertRefused(other, signature, "not made for");
        }
    }

    @Test
    void shouldRefuseARememberedCertificateOnceItHasExpired() throws Exception {
        byte[] signature = sign("voter", "shop");
        assertAccepted(signature);

        now = openSsl.day(11);
        assertRefused(HEAD, signature, "expired");
    }

    @Test
    void shouldRefuseARememberedCertificateOnceItsAuthorityIsRemoved() throws Exception {
        byte[] signature = sign("voter", "shop");
        assertAccepted(signature);

        own = material("stranger", "other-ca");
        assertRefused(HEAD, signature, "other-ca");
    }

    @Test
    void shouldFollowRenewalsAndRememberFewCertificates() throws Exception {
        KeyMaterial[] current = new KeyMaterial[1];
        VoterSignatures voter = new VoterSignatures("shop", VOTERS, () -> current[0], Instant::now);

        for (int renewals = 0; renewals <= VoterSignatures.SIGNERS_MAX; renewals++) {
            openSsl.node("renewed", "ca", -1, 10);
            current[0] = material("renewed", "ca");
            assertAccepted(voter.sign(HEAD));
            assertThat(follower.signersKept()).isEqualTo(renewals % VoterSignatures.SIGNERS_MAX + 1);
        }
    }

    /** Java 17.0.2 took an ECDSA signature of two zeros for any content (CVE-2022-21449). */
    @Test
    void shouldRefuseASignatureOfZeros() throws Exception {
        byte[] chain = WireReader.of(sign("voter", "shop")).readBytes(10_000);
        byte[] zeros = {0x30, 6, 2, 1, 0, 2, 1, 0};

        assertRefused(
                HEAD, WireWriter.create().writeBytes(chain).writeBytes(zeros).toBytes(), "");
    }

    @Test
    void shouldRefuseSignaturesThatAreCutOrNoise() throws Exception {
        byte[] signature = sign("voter", "shop");
        Random random = new Random(1);

        for (int length = 0; length < signature.length; length++) {
            byte[] noise = new byte[length];
            random.nextBytes(noise);
            assertRefused(HEAD, noise, "");
            assertRefused(HEAD, Arrays.copyOf(signature, length), "");
        }
    }

    private void assertAccepted(byte[] signature) {
        assertThatCode(() -> follower.verify(HEAD, signature)).doesNotThrowAnyException();
    }

    private void assertRefused(Head head, byte[] signature, String reason) {
        assertThatThrownBy(() -> follower.verify(head, signature))
                .isInstanceOf(GeneralSecurityException.class)
                .hasMessageContaining(reason);
    }

    private static byte[] sign(String name, String cluster) throws GeneralSecurityException {
        KeyMaterial material = material(name, "ca");
        return new VoterSignatures(cluster, VOTERS, () -> material, Instant::now).sign(HEAD);
    }

    private static KeyMaterial material(String name, String authority) {
        return TlsFiles.pem(openSsl.path(name + ".pem"), openSsl.path(name + ".key"), openSsl.path(authority + ".pem"))
                .material();
    }
}
