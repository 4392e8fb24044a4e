package dev.confab.internal.options;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.ConfabOptions;
import dev.confab.sealing.SealKey;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The private keys of one sealed prefix, below {@code confab.unseal} or {@code confab.unseal[n]}. Immutable.
 *
 * @param keys each a PEM file, or the PEM text itself
 */
record UnsealProperties(@Nullable String prefix, @Nullable List<String> keys) {

    void addTo(ConfabOptions.Builder options) {
        if (prefix == null || keys == null || keys.isEmpty()) {
            throw new IllegalArgumentException(
                    "prefix and keys must be set, but " + (prefix == null ? "prefix" : "keys") + " is not");
        }
        for (String key : keys) {
            options.unseal(prefix, key.contains("-----") ? SealKey.pem(key.getBytes(UTF_8)) : SealKey.pem(file(key)));
        }
    }

    /** A message about a missing file has its name, which must not be a key: that of PKCS #8 in Base64, or a PEM file in Base64. */
    private static Path file(String key) {
        if (key.startsWith("MC4CAQAw") || key.startsWith("LS0tLS1")) {
            throw new IllegalArgumentException("keys must be PEM files or PEM texts, found Base64; give the text that"
                    + " begins with -----BEGIN PRIVATE KEY-----");
        }
        return Path.of(key);
    }

    /** Without the keys. */
    @Override
    public String toString() {
        return "UnsealProperties[" + prefix + "]";
    }
}
