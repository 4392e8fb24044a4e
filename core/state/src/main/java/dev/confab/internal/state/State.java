package dev.confab.internal.state;

import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.internal.schema.Schema;
import dev.confab.internal.state.quota.Census;
import dev.confab.internal.state.rollout.Candidates;
import dev.confab.internal.state.seal.Seals;
import dev.confab.model.ChainMismatchException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The whole configuration at one revision: what every node holds in memory, byte for byte the same at equal heads. Immutable;
 * a commit leads to the next state and shares with it all that did not change.
 *
 * <p>What the application reads during a rollout is a state too, {@link #withCandidates}. That one is never stored or sent.
 */
public final class State {

    /** Before the first commit. */
    public static final State EMPTY =
            new State(Head.EMPTY, Instant.EPOCH, ClusterSettings.UNFOUNDED, PersistentMap.empty(), 0);

    private final Head head;
    private final Instant time;
    private final ClusterSettings settings;
    private final PersistentMap<Namespace> namespaces;
    private final long bytes;
    private final State stable;
    private final List<Candidates> candidates;

    /** Read on first use, and handed on to later states; racy on purpose, for every value it can have is right. */
    private @Nullable Seals seals;

    private volatile @Nullable Census census;

    private volatile FlagIndex flagIndex = new FlagIndex();

    /** See {@link Tombstones}; -1 if no commit led here. */
    private volatile long spareTombstones = -1;

    /** Whether the last commit pruned tombstones, possibly of namespaces that it did not change. */
    private volatile boolean isPruned;

    public State(Head head, Instant time, ClusterSettings settings, PersistentMap<Namespace> namespaces, long bytes) {
        this.head = head;
        this.time = time;
        this.settings = settings;
        this.namespaces = namespaces;
        this.bytes = bytes;
        this.stable = this;
        this.candidates = List.of();
    }

    private State(State stable, PersistentMap<Namespace> namespaces, List<Candidates> candidates) {
        this.head = stable.head;
        this.time = stable.time;
        this.settings = stable.settings;
        this.namespaces = namespaces;
        this.bytes = stable.bytes;
        this.stable = stable;
        this.candidates = candidates;
    }

    public Head head() {
        return head;
    }

    public long revision() {
        return head.revision();
    }

    /** When the last commit was made, by the log's time. */
    public Instant time() {
        return time;
    }

    public ClusterSettings settings() {
        return settings;
    }

    /** Returns the namespace of that name, empty where it never had a key. */
    public Namespace namespace(String name) {
        Namespace namespace = namespaces.get(name);
        return namespace == null ? Namespace.EMPTY : namespace;
    }

    /** Whether that namespace has or had a key; candidates do not count. A bundle knows only those that have one. */
    public boolean hasHadKeys(String name) {
        return stable.namespaces.get(name) != null;
    }

    /** Returns the rules for values of that namespace; none where nobody wrote any, and for the system's own. */
    public Schema schemaOf(String namespace) {
        return SystemNamespaces.isReserved(namespace)
                ? Schema.NONE
                : namespace(SystemNamespaces.schema(namespace)).schema();
    }

    /** The sealed prefixes. */
    public Seals seals() {
        Seals known = stable.seals;
        if (known == null) {
            known = Seals.read(stable);
            stable.seals = known;
        }
        return known;
    }

    /** The quotas and their use. The first call goes through all namespaces; later states inherit the result. */
    public Census census() {
        Census known = stable.census;
        if (known == null) {
            known = Census.count(stable);
            stable.census = known;
        }
        return known;
    }

    /** Returns the names of all namespaces that ever had a key, sorted. */
    public List<String> namespaceNames() {
        return namespaces.sortedKeys();
    }

    /** Visits all namespaces that ever had a key, in no particular order. */
    public void forEachNamespace(BiConsumer<String, Namespace> action) {
        namespaces.forEach(action);
    }

    /** Returns the next change of that key; a null value removes it. */
    public Change change(String namespace, String key, @Nullable String value) {
        return new Change(namespace, key, namespace(namespace).nextVersion(key), value);
    }

    /** The UTF-8 bytes of all keys and values. */
    public long bytes() {
        return bytes;
    }

    /** How many namespaces there are. */
    public int namespaceCount() {
        return namespaces.size();
    }

    /**
     * Returns the state after the commit.
     *
     * @throws ChainMismatchException where the commit does not follow this state: another revision, or another history
     */
    public State apply(Commit commit) {
        commit.requireFollows(head);
        return applyVerified(commit);
    }

    /** For the state machine, which has just computed the chain itself. */
    State applyVerified(Commit commit) {
        PersistentMap.Edit<Namespace> edited = namespaces.edit();
        long newBytes = bytes;
        long spare = spareTombstones < 0 ? Tombstones.spare(this) : spareTombstones;
        boolean keepsSeals = commit.settings().isEmpty();
        Map<String, List<Change>> changes = commit.changesByNamespace();
        for (Map.Entry<String, List<Change>> changed : changes.entrySet()) {
            Namespace before = namespace(changed.getKey());
            Namespace after = before.apply(changed.getValue(), commit.revision());
            newBytes += after.bytes() - before.bytes();
            spare += Tombstones.spare(after) - Tombstones.spare(before);
            edited.put(changed.getKey(), after);
            keepsSeals &= !SystemNamespaces.isSealRecord(changed.getKey());
        }
        State next =
                new State(commit.head(), commit.time(), commit.settings().orElse(settings), edited.build(), newBytes);
        if (spare > Tombstones.SPARE_MAX && next.settings.version() >= Rules.TOMBSTONES) {
            next = new State(next.head, next.time, next.settings, Tombstones.pruned(next), newBytes);
            next.isPruned = true;
            spare = Tombstones.spare(next);
        }
        next.spareTombstones = spare;
        next.flagIndex = flagIndex.after(this, commit.changes());
        next.seals = keepsSeals ? seals : null;
        Census known = census;
        if (known != null && commit.settings().isEmpty()) {
            next.census = known.after(this, next, changes);
        }
        return next;
    }

    /**
     * Returns the applications' values, their order and their seals outside of any history: with the empty head, and each with version 0 and revision 0, as no commit
     * wrote it. So any real state is later, and a compare-and-set by what was read here finds a key that is new or fails.
     */
    public State withoutHistory() {
        PersistentMap.Edit<Namespace> bare = PersistentMap.<Namespace>empty().edit();
        namespaces.forEach((name, namespace) -> {
            boolean isSeal = SystemNamespaces.isSealRecord(name) && !seals().isEmpty();
            boolean isOrder = SystemNamespaces.isOrder(name)
                    && OrderRecords.of(this, SystemNamespaces.subject(name)).size() > 0;
            if (namespace.size() > 0 && (isSeal || isOrder || !SystemNamespaces.isReserved(name))) {
                bare.put(name, namespace.withoutHistory());
            }
        });
        return new State(Head.EMPTY, time, ClusterSettings.UNFOUNDED, bare.build(), bytes);
    }

    /**
     * Returns this state as a new cluster takes it over: under that id, and before its first epoch. Revision and chain stay, so the first
     * commit of that cluster continues the history. It {@linkplain Continuations#areRelated names the old cluster}.
     */
    public State inheritedBy(UUID clusterId) {
        Namespace known = namespace(SystemNamespaces.CONTINUATIONS);
        Namespace noted = known.apply(Continuations.ancestry(this), revision());
        PersistentMap.Edit<Namespace> edited = namespaces.edit();
        edited.put(SystemNamespaces.CONTINUATIONS, noted);
        return new State(
                new Head(Epoch.NONE, head.revision(), head.chain()),
                time,
                new ClusterSettings(clusterId, settings.version(), settings.limits()),
                edited.build(),
                bytes + noted.bytes() - known.bytes());
    }

    /**
     * Returns this stable state with other texts, as a node shows it that decrypts values. That one is never stored or sent.
     *
     * @param base gives the namespaces that are not replaced
     */
    public State showing(State base, Map<String, Namespace> replacements) {
        PersistentMap.Edit<Namespace> shown = base.namespaces.edit();
        if (isPruned) {
            base.forEachNamespace((name, old) -> {
                if (old.tombstones() != namespace(name).tombstones()) {
                    shown.put(name, namespace(name).withValuesOf(old));
                }
            });
        }
        replacements.forEach(shown::put);
        State state = new State(head, time, settings, shown.build(), bytes);
        state.seals = seals();
        return state;
    }

    /** The state that the cluster agreed on: this one, without candidates. */
    public State stable() {
        return stable;
    }

    /** The candidates that this state shows, to all reads or to some requests. */
    public List<Candidates> candidates() {
        return candidates;
    }

    /**
     * Returns this stable state as a node shows it that has those candidates.
     *
     * @param shownBefore gives the namespaces that need not be made again
     */
    public State withCandidates(List<Candidates> taken, State shownBefore) {
        if (taken.isEmpty()) {
            return this;
        }
        PersistentMap.Edit<Namespace> shown = namespaces.edit();
        for (Candidates each : Candidates.forNode(taken)) {
            for (String name : each.namespaces()) {
                boolean isSame =
                        shownBefore.stable.namespace(name) == namespace(name) && shownBefore.candidates.contains(each);
                shown.put(
                        name,
                        isSame ? shownBefore.namespace(name) : namespace(name).with(each.valuesIn(name)));
            }
        }
        return new State(this, shown.build(), taken);
    }

    /** Returns this state as a request sees it that gets those candidates. */
    public State forRequest(Candidates admitted) {
        PersistentMap.Edit<Namespace> shown = namespaces.edit();
        admitted.namespaces().forEach(name -> shown.put(name, namespace(name).with(admitted.valuesIn(name))));
        return new State(stable, shown.build(), candidates);
    }

    FlagIndex flagIndex() {
        return flagIndex;
    }

    PersistentMap<Namespace> namespaces() {
        return namespaces;
    }
}
