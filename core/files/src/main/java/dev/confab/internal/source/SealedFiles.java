package dev.confab.internal.source;

import dev.confab.format.ConfigFormatException;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.NameRules;
import dev.confab.internal.state.seal.Seal;
import dev.confab.internal.state.seal.SealedText;
import dev.confab.internal.state.seal.Seals;
import dev.confab.source.SourceProblem;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a file for a sealed prefix may hold. A source commits the SHA-256 of each file, against which every member could test guesses, so it
 * encrypts nothing itself. No message has a value or a part of one. Immutable.
 */
record SealedFiles(Seals seals, Keyring keyring) {

    private static final String HELD_BACK =
            "; until then no change of it is published, nor of files that change with it";

    /** Whether the namespace is sealed, or this node expects it to be. */
    boolean isSecret(String namespace) {
        return keyring.mustEncrypt(seals, namespace);
    }

    /** Throws unless all values of a {@linkplain #isSecret secret} namespace are sealed to its present key. */
    void requireSealed(String file, String namespace, Map<String, String> values) throws SourceException {
        Seal seal = seals.of(namespace);
        List<String> keys = values.keySet().stream()
                .filter(key -> seal == null || !seal.isKeyOf(values.getOrDefault(key, "")))
                .sorted()
                .toList();
        if (!keys.isEmpty()) {
            String more = keys.size() == 1 ? "" : " (and " + (keys.size() - 1) + " more)";
            throw new SourceException(
                    SourceProblem.Kind.REFUSED,
                    file + ": the value of " + NameRules.abbreviated(keys.get(0)) + more + " must be encrypted to "
                            + fault(seal, namespace, values.getOrDefault(keys.get(0), "")) + HELD_BACK);
        }
    }

    private static String fault(@Nullable Seal seal, String namespace, String value) {
        if (seal == null) {
            return "a sealed prefix, since this node has a private key for " + namespace + ", which is not sealed yet."
                    + " Seal the prefix"
                    + (SealedText.isSealed(value) ? "" : ", and encrypt the file with `confab seal`");
        }
        String expected = "the key " + seal.keyId() + " of the sealed prefix " + seal.prefix();
        if (SealedText.isSealed(value)) {
            return expected + ", is encrypted to the key " + SealedText.keyIdOf(value)
                    + ". reseal() changes no file, so encrypt this one again with `confab seal` and --key-file for that key";
        }
        return expected + ", is plaintext. "
                + (!value.isEmpty() && SealedText.isSealed(value.substring(1))
                        ? "Remove the quotes around the text from `confab seal`"
                        : "Encrypt the file with `confab seal`");
    }

    /** Leaves the parser's reason out: it may quote a password that YAML took for a tag or an alias. */
    static String masked(ConfigFormatException e) {
        return e.line() == 0
                ? String.valueOf(e.getMessage())
                : e.source() + ":" + e.line() + ":" + e.column()
                        + ": the file cannot be parsed here, and the reason is left"
                        + " out because it may quote a secret. In YAML, put a sealed text in quotes; nothing was published";
    }
}
