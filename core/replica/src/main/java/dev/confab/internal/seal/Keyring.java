package dev.confab.internal.seal;

import dev.confab.internal.state.seal.Prefixes;
import dev.confab.internal.state.seal.SealedText;
import dev.confab.internal.state.seal.Seals;
import dev.confab.sealing.SealKey;
import dev.confab.sealing.SealedException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The private keys of a node, each for a prefix. Immutable. */
public final class Keyring {

    public static final Keyring EMPTY = new Keyring(List.of(), List.of());

    private final List<Entry> entries;
    private final List<String> prefixes;

    private record Entry(String prefix, SealKey key) {}

    /** Names a private key without revealing it. */
    public record Held(String prefix, String keyId) {}

    private Keyring(List<Entry> entries, List<String> prefixes) {
        this.entries = entries;
        this.prefixes = prefixes;
    }

    /** Returns these keys and that one. */
    public Keyring with(String prefix, SealKey key) {
        Entry entry = new Entry(Prefixes.require(prefix), key);
        return new Keyring(
                Stream.concat(entries.stream(), Stream.of(entry)).toList(),
                Stream.concat(prefixes.stream(), Stream.of(entry.prefix()))
                        .distinct()
                        .sorted()
                        .toList());
    }

    /** Returns the keys whose prefix covers one of those namespaces. */
    public Keyring onlyFor(List<String> namespaces) {
        Keyring kept = EMPTY;
        for (Entry entry : entries) {
            if (namespaces.stream().anyMatch(namespace -> Prefixes.covers(entry.prefix(), namespace))) {
                kept = kept.with(entry.prefix(), entry.key());
            }
        }
        return kept;
    }

    /** Returns one that decrypts nothing, but still {@linkplain #covers covers} these prefixes, so that no plaintext is sent there. */
    public Keyring locked() {
        return new Keyring(List.of(), prefixes);
    }

    public boolean isEmpty() {
        return prefixes.isEmpty();
    }

    /** The prefixes for which it has a key, sorted. */
    public List<String> prefixes() {
        return prefixes;
    }

    /** Whether it has any key for that namespace, which need not be sealed yet. */
    public boolean covers(String namespace) {
        return !isEmpty() && prefixes.stream().anyMatch(prefix -> Prefixes.covers(prefix, namespace));
    }

    /** Whether this node must send no plaintext there: the namespace is sealed, or a key says that it will be. */
    public boolean mustEncrypt(Seals seals, String namespace) {
        return seals.covers(namespace) || covers(namespace);
    }

    /** Whether it has keys for namespaces under that prefix, and that key is not among them. */
    public boolean hasOnlyOthers(String prefix, String keyId) {
        return hasOnlyOthers(held(), prefix, keyId);
    }

    /** The same for the keys that another process holds. */
    public static boolean hasOnlyOthers(List<Held> keys, String prefix, String keyId) {
        List<String> ids = keys.stream()
                .filter(key -> Prefixes.covers(key.prefix(), prefix) || Prefixes.covers(prefix, key.prefix()))
                .map(Held::keyId)
                .toList();
        return !ids.isEmpty() && !ids.contains(keyId);
    }

    public List<Held> held() {
        return entries.stream()
                .map(entry -> new Held(entry.prefix(), entry.key().id()))
                .toList();
    }

    /** Whether it has that key for that namespace. */
    public boolean has(String namespace, String keyId) {
        return find(namespace, keyId).isPresent();
    }

    /** Decrypts a {@linkplain SealedText#isSealed sealed} text, in a fraction of a millisecond. If it is empty, {@link #failure} says why. */
    public Optional<String> open(String namespace, String key, String sealed) {
        try {
            return find(namespace, SealedText.keyIdOf(sealed)).map(found -> found.open(namespace, key, sealed));
        } catch (SealedException e) {
            return Optional.empty();
        }
    }

    /** Says why {@link #open} does not open that text, and what to do. Decrypts nothing. */
    public SealedException failure(String namespace, String key, String sealed) {
        String keyId = SealedText.keyIdOf(sealed);
        List<String> own = keysFor(namespace).map(SealKey::id).distinct().toList();
        if (own.contains(keyId)) {
            return new SealedException(namespace, key, Envelope.DAMAGED);
        }
        return new SealedException(
                namespace,
                key,
                "it is sealed to the key " + keyId + ", and this node has "
                        + (own.isEmpty() ? "no private key for that namespace" : "only " + String.join(", ", own))
                        + "; start the node with unseal(...) and that key, or a command with --key-file (an agent with --unseal too)");
    }

    private Optional<SealKey> find(String namespace, String keyId) {
        return keysFor(namespace).filter(key -> key.id().equals(keyId)).findFirst();
    }

    private Stream<SealKey> keysFor(String namespace) {
        return entries.stream()
                .filter(entry -> Prefixes.covers(entry.prefix(), namespace))
                .map(Entry::key);
    }

    @Override
    public String toString() {
        return entries.stream()
                .map(entry -> entry.prefix() + "=" + entry.key().id())
                .toList()
                .toString();
    }
}
