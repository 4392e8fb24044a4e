package dev.confab.internal.replica;

import dev.confab.gossip.wire.Head;
import dev.confab.internal.state.Change;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.State;
import dev.confab.internal.state.codec.CommitCodec;
import dev.confab.model.VersionedValue;
import java.lang.ref.SoftReference;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A commit that the replica applied not long ago, in its encoded form, with the values that it replaced. Immutable by
 * agreement: nobody writes to {@link #bytes}, which are not copied.
 */
public final class RecentCommit {

    /** The heap of a replaced value besides its characters: the value, its string and the string's array. */
    private static final int VALUE_OVERHEAD_BYTES = 80;

    private final Head head;
    private final byte[] bytes;
    private final @Nullable VersionedValue[] replaced;
    private final long weight;
    private final long heapBytes;
    private final Instant arrived;

    /** What many ask for at a time, as when watches resume; given up when memory is short. */
    private volatile @Nullable SoftReference<GroupedCommit> decoded;

    private RecentCommit(Head head, byte[] bytes, @Nullable VersionedValue[] replaced, long weight, Instant arrived) {
        this.arrived = arrived;
        this.head = head;
        this.bytes = bytes;
        this.replaced = replaced;
        this.weight = weight;
        long heap = weight;
        for (VersionedValue old : replaced) {
            heap += old == null ? 0 : VALUE_OVERHEAD_BYTES;
        }
        this.heapBytes = heap;
    }

    static RecentCommit of(State before, Commit commit, byte[] bytes, Instant arrived) {
        List<Change> changes = commit.changes();
        @Nullable VersionedValue[] replaced = new VersionedValue[changes.size()];
        long weight = bytes.length;
        for (int i = 0; i < replaced.length; i++) {
            Change change = changes.get(i);
            VersionedValue old = before.namespace(change.namespace()).lookup(change.key());
            replaced[i] = old;
            weight += old == null ? 0 : old.value().length();
        }
        return new RecentCommit(commit.head(), bytes, replaced, weight, arrived);
    }

    /** Where the commit leaves the history. */
    public Head head() {
        return head;
    }

    public long revision() {
        return head.revision();
    }

    /** When this node applied it, by its own clock. */
    public Instant arrived() {
        return arrived;
    }

    /** The commit as {@link CommitCodec} encodes it, for peers. */
    public byte[] bytes() {
        return bytes;
    }

    /** The commit. It is decoded for the first who asks, and kept for others while there is memory. */
    public Commit commit() {
        return grouped().commit();
    }

    /** As {@link #commit}, with its changes by namespace. */
    public GroupedCommit grouped() {
        GroupedCommit known = known();
        return known == null ? decode() : known;
    }

    private @Nullable GroupedCommit known() {
        SoftReference<GroupedCommit> reference = decoded;
        return reference == null ? null : reference.get();
    }

    private synchronized GroupedCommit decode() {
        GroupedCommit known = known();
        if (known == null) {
            known = new GroupedCommit(CommitCodec.decode(bytes));
            decoded = new SoftReference<>(known);
        }
        return known;
    }

    /** What the change at that index of {@link Commit#changes} replaced; absent where the key did not exist. */
    public Optional<VersionedValue> replaced(int index) {
        return Optional.ofNullable(replaced[index]);
    }

    /** Returns that later state with this commit's changes reverted. Nothing is committed. */
    public State undoneIn(State later) {
        Map<String, Map<String, @Nullable VersionedValue>> old = new HashMap<>();
        List<Change> changes = commit().changes();
        for (int i = 0; i < replaced.length; i++) {
            old.computeIfAbsent(changes.get(i).namespace(), any -> new HashMap<>())
                    .put(changes.get(i).key(), replaced[i]);
        }
        Map<String, Namespace> undone = new HashMap<>();
        old.forEach((name, values) -> undone.put(name, later.namespace(name).with(values)));
        return later.showing(later, undone);
    }

    /** What it counts in the bound of the recent commits. */
    long weight() {
        return weight;
    }

    /** Its weight, and the objects of the replaced values. */
    long heapBytes() {
        return heapBytes;
    }

    /** Head and size; the bytes stay out. */
    @Override
    public String toString() {
        return head + " (" + bytes.length + " bytes)";
    }
}
