package dev.confab.history;

import dev.confab.internal.history.HistoryDecryptor;
import dev.confab.internal.history.NamespaceContent;
import dev.confab.internal.history.PastViewAccess;
import dev.confab.internal.state.Namespace;
import dev.confab.model.VersionedValue;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A namespace as it was. Under a sealed prefix each read decrypts what it returns, in a fraction of a millisecond for each value. Immutable,
 * and stays readable whatever becomes of the history.
 */
public final class PastView {

    static {
        PastViewAccess.VIEW.register(new PastViewAccess() {
            @Override
            public PastView create(String name, long revision, NamespaceContent content, HistoryDecryptor decryptor) {
                return new PastView(name, revision, content, decryptor);
            }

            @Override
            public NamespaceContent content(PastView view) {
                return view.content;
            }
        });
    }

    private final String name;
    private final long revision;
    private final NamespaceContent content;
    private final Namespace namespace;
    private final HistoryDecryptor decryptor;

    private PastView(String name, long revision, NamespaceContent content, HistoryDecryptor decryptor) {
        this.name = name;
        this.revision = revision;
        this.content = content;
        this.namespace = content.values();
        this.decryptor = decryptor;
    }

    /** The namespace's name. */
    public String name() {
        return name;
    }

    /** The revision at which it was so. */
    public long revision() {
        return revision;
    }

    /**
     * The value of the key as it was.
     *
     * @throws dev.confab.sealing.SealedException if it is sealed, and this node cannot decrypt it
     */
    public Optional<String> get(String key) {
        return namespace.get(key).map(stored -> decryptor.open(name, key, stored.value()));
    }

    /** The value with its version and the revision that wrote it; the sealed text if this node cannot decrypt it. */
    public Optional<VersionedValue> versioned(String key) {
        return namespace
                .get(key)
                .map(stored -> new VersionedValue(
                        decryptor.openIfPossible(name, key, stored.value()), stored.version(), stored.revision()));
    }

    /** The keys that existed, sorted. */
    public List<String> keys() {
        return List.copyOf(namespace.keys());
    }

    /** How many keys existed. */
    public int size() {
        return namespace.size();
    }

    /** A sorted copy of all keys and values as they were, with the sealed text of those that this node cannot decrypt. */
    public SortedMap<String, String> toMap() {
        SortedMap<String, String> values = namespace.toMap();
        values.replaceAll((key, stored) -> decryptor.openIfPossible(name, key, stored));
        return values;
    }

    Comparison compareWith(PastView after) {
        return decryptor.compare(side(), after.side());
    }

    private HistoryDecryptor.Side side() {
        return new HistoryDecryptor.Side(toString(), name, content);
    }

    /** Name and revision, without the values. */
    @Override
    public String toString() {
        return name + "@" + revision;
    }
}
