package dev.confab.internal.replica;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.Change;
import dev.confab.internal.state.ClusterSettings;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.Limits;
import dev.confab.internal.state.Rules;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.codec.Canonical;
import dev.confab.internal.watch.ManualExecutor;
import dev.confab.internal.watch.WatchHub;
import dev.confab.sealing.SealKey;
import dev.confab.testing.CommitHistory;
import dev.confab.testing.TestSealKey;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** An {@link OpenedReplica} whose threads are stepped by hand, and commits for it that no voter has checked. */
final class SteppedOpening {

    static final String PREFIX = "prod/acme";
    static final String SHOP = CommitHistory.SHOP;
    static final String CANDIDATES = SystemNamespaces.candidates(SHOP);
    static final SealKey KEY = TestSealKey.generate().key();
    static final SealKey OTHER_KEY = TestSealKey.generate().key();
    static final Keyring KEYRING = Keyring.EMPTY.with(PREFIX, KEY);

    private static final Cause CAUSE = new Cause("ann", "node", "");

    final Deque<Runnable> loop = new ArrayDeque<>();
    final Deque<Runnable> worker = new ArrayDeque<>();
    final ManualExecutor listeners = new ManualExecutor();
    final Replica replica;
    final OpenedReplica opened;
    final WatchHub watches;

    /** The state of the cluster, which may be ahead of the replica. */
    State agreed;

    SteppedOpening(State first, ReplicaLimits backlog) {
        agreed = first;
        replica = new Replica(PeerId.of("node"), first, ReplicaLimits.DEFAULT);
        opened = OpenedReplica.over(replica, KEYRING, backlog, new OpenedReplica.Threads(loop::add, worker::add));
        watches = WatchHub.over(opened, opened, listeners, () -> 0, 10);
    }

    /** Starts with a founded cluster in which nothing is sealed. */
    SteppedOpening(ReplicaLimits backlog) {
        this(State.EMPTY.apply(founding()), backlog);
    }

    static Commit founding() {
        ClusterSettings settings = new ClusterSettings(new UUID(1, 2), Rules.SEALING, Limits.DEFAULT);
        return Canonical.commit(State.EMPTY, CommitHistory.EPOCH, Instant.EPOCH, CAUSE, List.of(), settings);
    }

    static String sealed(String key, String plaintext) {
        return KEY.publicKey().seal(SHOP, key, plaintext);
    }

    void sealTo(SealKey key) {
        String raw = Base64.getEncoder().encodeToString(key.publicKey().toRaw());
        write(SystemNamespaces.sealRecord(PREFIX), "public-key", raw);
    }

    void write(String namespace, String key, @Nullable String value) {
        replica.offer(agree(List.of(agreed.change(namespace, key, value))));
    }

    /** Makes a commit that the replica does not get. */
    Commit agree(List<Change> changes) {
        Commit commit = Canonical.commit(agreed, CommitHistory.EPOCH, agreed.time(), CAUSE, changes, null);
        agreed = agreed.apply(commit);
        return commit;
    }

    void settle() {
        while (!worker.isEmpty() || !loop.isEmpty()) {
            (worker.isEmpty() ? loop : worker).removeFirst().run();
        }
        listeners.runAll();
    }

    @Nullable
    String shown(String key) {
        return opened.state().namespace(SHOP).value(key);
    }

    String problem() {
        return SealProblems.of(opened.opened()).orElse("");
    }
}
