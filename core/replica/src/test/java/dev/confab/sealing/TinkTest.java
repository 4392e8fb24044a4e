package dev.confab.sealing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.crypto.tink.AccessesPartialKey;
import com.google.crypto.tink.HybridDecrypt;
import com.google.crypto.tink.HybridEncrypt;
import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.RegistryConfiguration;
import com.google.crypto.tink.hybrid.HpkeParameters;
import com.google.crypto.tink.hybrid.HpkePrivateKey;
import com.google.crypto.tink.hybrid.HybridConfig;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The format as docs/reference/permissions.md describes it, built on a second implementation of HPKE and on no code of ours. */
@AccessesPartialKey
@Tag("slow")
class TinkTest {

    private static final String NAMESPACE = "prod/acmé";
    private static final String KEY = "db.password";
    private static final String PKCS8_START = "302e020100300506032b656e04220420"; // RFC 8410

    private final HybridEncrypt encrypt;
    private final HybridDecrypt decrypt;
    private final String header;
    private final SealKey ours;

    TinkTest() throws GeneralSecurityException {
        HybridConfig.register();
        HpkeParameters suite = HpkeParameters.builder()
                .setKemId(HpkeParameters.KemId.DHKEM_X25519_HKDF_SHA256)
                .setKdfId(HpkeParameters.KdfId.HKDF_SHA256)
                .setAeadId(HpkeParameters.AeadId.AES_256_GCM)
                .setVariant(HpkeParameters.Variant.NO_PREFIX)
                .build();
        KeysetHandle keys = KeysetHandle.newBuilder()
                .addEntry(KeysetHandle.generateEntryFromParameters(suite)
                        .withRandomId()
                        .makePrimary())
                .build();
        encrypt = keys.getPublicKeysetHandle().getPrimitive(RegistryConfiguration.get(), HybridEncrypt.class);
        decrypt = keys.getPrimitive(RegistryConfiguration.get(), HybridDecrypt.class);

        HpkePrivateKey key = (HpkePrivateKey) keys.getPrimary().getKey();
        HexFormat hex = HexFormat.of();
        byte[] hash = MessageDigest.getInstance("SHA-256")
                .digest(key.getPublicKey().getPublicKeyBytes().toByteArray());
        header = "{sealed:1:" + hex.formatHex(hash, 0, 8) + "}";
        byte[] pkcs8 = hex.parseHex(
                PKCS8_START + hex.formatHex(key.getPrivateKeyBytes().toByteArray(InsecureSecretKeyAccess.get())));
        ours = SealKey.pem(("-----BEGIN PRIVATE KEY-----\n"
                        + Base64.getEncoder().encodeToString(pkcs8) + "\n-----END PRIVATE KEY-----")
                .getBytes(UTF_8));
    }

    @Test
    void shouldOpenEachOthersValuesOfEveryLength() throws GeneralSecurityException {
        Random random = new Random(9180);
        for (int length = 0; length <= 70; length++) {
            String value = new String(
                    random.ints(length, 0, length % 2 == 0 ? 0x80 : 0x800).toArray(), 0, length);

            String sealed = ours.publicKey().seal(NAMESPACE, KEY, value);

            assertThat(sealed).startsWith(header);
            assertThat(decrypt.decrypt(Base64.getDecoder().decode(sealed.substring(header.length())), place()))
                    .isEqualTo(padded(value.getBytes(UTF_8)));
            assertThat(ours.open(NAMESPACE, KEY, sealedByTink(padded(value.getBytes(UTF_8)))))
                    .isEqualTo(value);
        }
    }

    @Test
    void shouldRefuseContentWithoutPaddingOrThatIsNoTextOrIsSealedAgain() throws GeneralSecurityException {
        byte[][] contents = {
            {},
            new byte[32],
            "bare".getBytes(UTF_8),
            padded(new byte[] {(byte) 0xff}),
            padded((header + "AAAA").getBytes(UTF_8))
        };
        for (byte[] content : contents) {
            String sealed = sealedByTink(content);

            assertThatThrownBy(() -> ours.open(NAMESPACE, KEY, sealed)).isInstanceOf(SealedException.class);
        }
    }

    private String sealedByTink(byte[] content) throws GeneralSecurityException {
        return header + Base64.getEncoder().encodeToString(encrypt.encrypt(content, place()));
    }

    private static byte[] place() {
        ByteArrayOutputStream place = new ByteArrayOutputStream();
        for (String name : new String[] {NAMESPACE, KEY}) {
            place.writeBytes(
                    ByteBuffer.allocate(4).putInt(name.getBytes(UTF_8).length).array());
            place.writeBytes(name.getBytes(UTF_8));
        }
        return place.toByteArray();
    }

    private static byte[] padded(byte[] bytes) {
        byte[] padded = Arrays.copyOf(bytes, bytes.length + 32 - bytes.length % 32);
        padded[bytes.length] = (byte) 0x80;
        return padded;
    }
}
