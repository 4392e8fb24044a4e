package dev.confab.internal.write;

import dev.confab.internal.checks.Encryption;
import dev.confab.internal.checks.RuleCache;
import dev.confab.internal.checks.RuleChecker;
import dev.confab.internal.replica.LocalLayer;
import dev.confab.internal.schema.Schema;
import dev.confab.internal.schema.Violations;
import dev.confab.internal.seal.Envelope;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.seal.Prefixes;
import dev.confab.internal.state.seal.SealedText;
import dev.confab.model.InvalidValueException;
import dev.confab.schema.Violation;
import dev.confab.sealing.PublicSealKey;
import dev.confab.sealing.SealKey;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Checks and encrypts values for one sealed namespace in a process that has no node, as {@link SealedWrite} does on one. */
public final class ClientSealing {
    private final String namespace;
    private final Namespace stored;
    private final Schema schema;
    private final Encryption encryption;

    /** Takes the values and the rules as they are stored, and the private keys that the user has. */
    public ClientSealing(
            String namespace, Map<String, String> values, Map<String, String> rules, Collection<SealKey> keys) {
        Keyring keyring = Keyring.EMPTY;
        for (SealKey key : keys) {
            keyring = keyring.with(namespace, key);
        }
        this.namespace = namespace;
        this.stored = new LocalLayer(values, false).namespace();
        this.schema = Schema.read(new TreeMap<>(rules));
        this.encryption = new Encryption(keyring);
    }

    /** Opens stored values with the user's keys. */
    public Encryption encryption() {
        return encryption;
    }

    /** Returns the texts to send, with null for a key that is removed. A value that is stored already keeps its text, so that it counts as unchanged. */
    public SortedMap<String, @Nullable String> seal(
            PublicSealKey sealTo, Map<String, ? extends @Nullable String> values) {
        SortedMap<String, @Nullable String> texts = new TreeMap<>();
        values.forEach((key, value) -> texts.put(key, value == null ? null : text(sealTo, key, value)));
        return texts;
    }

    /** Returns the rules that the plaintext breaks, if any. If the write replaces, it removes all other keys. */
    public Optional<InvalidValueException> refusal(
            Map<String, ? extends @Nullable String> values, boolean isReplacing) {
        Map<String, @Nullable String> written = new TreeMap<>();
        if (isReplacing) {
            stored.keys().forEach(key -> written.put(key, null));
        }
        written.putAll(values);
        Violations violations = check(written, SealedChecks::checkWritten);
        return violations.isEmpty()
                ? Optional.empty()
                : Optional.of(new InvalidValueException(violations.listed(), violations.count()));
    }

    /** Returns what the stored values break, as far as the keys open them. */
    public List<Violation> breaches() {
        return check(Map.of(), SealedChecks::checkAll).listed();
    }

    private Violations check(Map<String, @Nullable String> written, Consumer<SealedChecks> run) {
        SealedChecks checks = new SealedChecks(
                new SealedChecks.Subject(namespace, schema, stored, written),
                encryption,
                new RuleChecker(new RuleCache()));
        Violations violations = new Violations();
        run.accept(checks);
        checks.addTo(violations);
        return violations;
    }

    /** What only begins like a sealed text goes as it is, so that the node refuses it. */
    private String text(PublicSealKey sealTo, String key, String value) {
        if (SealedText.isSealed(value) || Envelope.isAlmostSealed(value)) {
            return value;
        }
        String old = stored.value(key);
        return old != null
                        && PublicSealKey.idOf(old).equals(Optional.of(sealTo.id()))
                        && value.equals(encryption.plaintext(namespace, key, old))
                ? old
                : sealTo.seal(namespace, key, value);
    }

    /** Throws an {@link IllegalArgumentException} if that could not be a sealed prefix. */
    public static void requirePrefix(String prefix) {
        Prefixes.require(prefix);
    }
}
