package dev.confab.sealing;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.testing.TestSealKey;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SealKeyTest {

    private static final TestSealKey PAIR = TestSealKey.generate();
    private static final SealKey KEY = PAIR.key();
    private static final String SEALED = PAIR.publicKey().seal("prod/acme", "db.password", "s3cret");
    private static final String HEADER = "{sealed:1:" + KEY.id() + "}";

    @Test
    void shouldOpenAValueOnlyInItsPlace() {
        assertThat(KEY.open("prod/acme", "db.password", SEALED)).isEqualTo("s3cret");
        Map.of("prod/acme", "db.url", "prod/other", "db.password", "prod/acmed", "b.password")
                .forEach((namespace, key) -> assertThatThrownBy(() -> KEY.open(namespace, key, SEALED))
                        .isInstanceOf(SealedException.class)
                        .hasMessageContaining("sealed for another namespace or key"));
    }

    @Test
    void shouldOpenNoValueWithAFlippedBitOrACutEnd() {
        byte[] bytes = Base64.getDecoder().decode(SEALED.substring(HEADER.length()));
        for (int bit = 0; bit < 8 * bytes.length; bit++) {
            byte[] flipped = bytes.clone();
            flipped[bit / 8] ^= (byte) (1 << bit % 8);
            assertDoesNotOpen(HEADER + Base64.getEncoder().encodeToString(flipped));
        }
        for (int length = 0; length < SEALED.indexOf('='); length++) {
            assertDoesNotOpen(SEALED.substring(0, length));
        }
        assertDoesNotOpen(
                HEADER + Base64.getEncoder().encodeToString(new byte[bytes.length])); // a point of small order
    }

    @Test
    void shouldHideEqualValuesAndExactLengths() {
        PublicSealKey key = KEY.publicKey();

        assertThat(key.seal("prod/acme", "db.password", "s3cret")).isNotEqualTo(SEALED);
        assertThat(key.seal("a", "b", "")).hasSameSizeAs(key.seal("a", "b", "x".repeat(31)));
    }

    @Test
    void shouldNameBothKeysIfItIsTheWrongOne() {
        SealKey other = TestSealKey.generate().key();

        assertThatThrownBy(() -> other.open("prod/acme", "db.password", SEALED))
                .hasMessageContainingAll(KEY.id(), other.id());
    }

    @Test
    void shouldReadKeysHoweverTheyWereSaved() {
        String pem = PAIR.privatePem();
        List<byte[]> files = List.of(
                pem.replace("\n", "\r\n").getBytes(UTF_8),
                ("\uFEFF" + pem).getBytes(UTF_8),
                ("\uFEFF" + pem).getBytes(UTF_16LE),
                pem.indent(4).getBytes(UTF_8),
                pem.replace("\n", " ").getBytes(UTF_8),
                pem.replace("\n", "\\n").getBytes(UTF_8),
                ("# acme\n" + PAIR.publicPem() + pem).getBytes(UTF_8));

        assertThat(files)
                .allSatisfy(file -> assertThat(SealKey.pem(file).publicKey()).isEqualTo(PAIR.publicKey()));
    }

    @Test
    void shouldSayWhatAWrongKeyFileHolds(@TempDir Path folder) {
        Map.of(
                        PAIR.publicPem(),
                        "found BEGIN PUBLIC KEY",
                        PAIR.privatePem().replace("PRIVATE", "ENCRYPTED PRIVATE"),
                        "without a passphrase, found BEGIN ENCRYPTED",
                        TestSealKey.generate("Ed25519").privatePem(),
                        "another type",
                        TestSealKey.generate("X448").privatePem(),
                        "another type",
                        PAIR.privatePem().repeat(2),
                        "2 keys",
                        PAIR.privatePem().substring(0, 80),
                        "no complete PEM block",
                        "\n",
                        "found nothing",
                        "x".repeat(70_000),
                        "more than 65536 bytes")
                .forEach((pem, found) -> assertThatIllegalArgumentException()
                        .isThrownBy(() -> SealKey.pem(pem.getBytes(UTF_8)))
                        .withMessageContainingAll(found, "openssl genpkey"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PublicSealKey.pem(PAIR.writePrivate(folder.resolve("acme.key"))))
                .withMessageContainingAll("acme.key", "found BEGIN PRIVATE KEY", "-pubout");
        assertThatThrownBy(() -> SealKey.pem(folder.resolve("missing.key")))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("missing.key");
    }

    @Test
    void shouldNotRepeatAKeyThatIsGivenInPlaceOfItsFile() {
        String pem = PAIR.privatePem().replace('\n', ' ').strip();
        for (String text : List.of(
                pem,
                PAIR.privatePem().lines().toList().get(1),
                Base64.getEncoder().encodeToString(pem.getBytes(UTF_8)))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> SealKey.pem(Path.of(text)))
                    .withMessage(
                            "expected the name of a key file, found the text of a key; write it to a file, or pass it as bytes")
                    .withNoCause();
        }
    }

    @Test
    void shouldRefuseAPublicKeyWhoseSecretEverybodyKnows() {
        String zero = "-----BEGIN PUBLIC KEY-----\nMCowBQYDK2VuAyEA" + "A".repeat(43) + "=\n-----END PUBLIC KEY-----";

        assertThatIllegalArgumentException()
                .isThrownBy(() -> PublicSealKey.pem(zero.getBytes(UTF_8)))
                .withMessageContaining("a weak key");
    }

    @Test
    void shouldReadOrRefuseAnyChangedKeyFileWithoutQuotingIt() {
        Random random = new Random(7468);
        String end = PAIR.privatePem().lines().toList().get(1).substring(48);
        for (int i = 0; i < 1_000; i++) {
            byte[] file = PAIR.privatePem().getBytes(UTF_8);
            file[random.nextInt(file.length)] = (byte) random.nextInt(128);
            try {
                SealKey key = SealKey.pem(file);
                assertThat(key.open("a", "b", key.publicKey().seal("a", "b", "c")))
                        .isEqualTo("c");
            } catch (IllegalArgumentException e) {
                assertThat(e)
                        .hasMessageContaining("must hold one X25519 private key")
                        .hasMessageNotContaining(end)
                        .hasNoCause();
            }
        }
    }

    private static void assertDoesNotOpen(String sealed) {
        assertThatThrownBy(() -> KEY.open("prod/acme", "db.password", sealed)).isInstanceOf(SealedException.class);
    }
}
