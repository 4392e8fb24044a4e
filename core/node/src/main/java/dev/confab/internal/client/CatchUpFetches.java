package dev.confab.internal.client;

import dev.confab.internal.local.NodeThreads;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.state.Commit;
import dev.confab.internal.write.CatchUp;
import java.time.Duration;

/**
 * Fetches at once if the application waits for a revision. The waiting poll would not end for a commit outside the client's layers.
 * Confined to the node loop.
 */
final class CatchUpFetches implements CatchUp {

    /** A load balancer may choose a node that lags. After that many attempts it is left to the polls. */
    private static final int ATTEMPTS_MAX = 7;

    private static final Duration PAUSE = Duration.ofMillis(20);

    private final ExtraFetches fetches;
    private final Replica replica;
    private final NodeThreads threads;
    private long wanted;
    private int attempts;

    CatchUpFetches(ExtraFetches fetches, Replica replica, NodeThreads threads) {
        this.fetches = fetches;
        this.replica = replica;
        this.threads = threads;
    }

    @Override
    public void heard(Commit commit) {
        missing(commit.revision());
    }

    @Override
    public void missing(long revision) {
        boolean isUnderWay = wanted > 0;
        wanted = Math.max(wanted, revision);
        attempts = 0;
        if (!isUnderWay) {
            fetch(Duration.ZERO);
        }
    }

    private void fetch(Duration delay) {
        var unused = fetches.fetch(delay).whenCompleteAsync((done, failure) -> onFetched(), threads.loop());
    }

    private void onFetched() {
        if (replica.state().revision() >= wanted || ++attempts >= ATTEMPTS_MAX) {
            wanted = 0;
        } else {
            fetch(PAUSE.multipliedBy(1L << (attempts - 1)));
        }
    }
}
