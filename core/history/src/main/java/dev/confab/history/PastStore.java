package dev.confab.history;

import dev.confab.internal.history.History;
import dev.confab.internal.history.HistoryDecryptor;
import dev.confab.internal.history.PastStoreAccess;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** All namespaces as they were; each is made when it is asked for, out of what the history has by then. Thread-safe. */
public final class PastStore {

    static {
        PastStoreAccess.STORE.register(new PastStoreAccess() {
            @Override
            public PastStore create(History history, long revision) {
                return new PastStore(history, revision, HistoryDecryptor.NONE);
            }

            @Override
            public PastStore openedBy(PastStore stored, HistoryDecryptor decryptor) {
                return new PastStore(stored.history, stored.revision, decryptor);
            }
        });
    }

    private final History history;
    private final long revision;
    private final HistoryDecryptor decryptor;

    /** What {@link #namespaces} made of all. */
    private volatile Map<String, PastView> made = Map.of();

    private PastStore(History history, long revision, HistoryDecryptor decryptor) {
        this.history = history;
        this.revision = revision;
        this.decryptor = decryptor;
    }

    /** The revision at which it was so. */
    public long revision() {
        return revision;
    }

    /**
     * The namespace of that name as it was; empty where it had no key. Reads files where the history is on disk.
     *
     * @throws HistoryGoneException where its history does not reach back that far, any more
     */
    public PastView map(String namespace) {
        PastView known = made.get(namespace);
        return decryptor.open(known == null ? history.at(namespace, revision) : known);
    }

    /**
     * The names of the namespaces that had a key, sorted. Makes all of them, for less than it takes to make one after the other, and
     * keeps them for {@link #map}.
     *
     * @throws HistoryGoneException where the history of one does not reach back that far
     */
    public List<String> namespaces() {
        List<String> names = history.namespaces();
        Map<String, PastView> all =
                history.at(names.stream().collect(Collectors.toMap(name -> name, name -> revision)));
        made = all;
        return names.stream().filter(name -> all.get(name).size() > 0).toList();
    }

    @Override
    public String toString() {
        return "all@" + revision;
    }
}
