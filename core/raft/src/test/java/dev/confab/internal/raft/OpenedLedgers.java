package dev.confab.internal.raft;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.supervision.Supervisor;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;

/** Starts a {@link ReopeningLedger} whose first try to open runs on the caller's thread. */
final class OpenedLedgers {

    private OpenedLedgers() {}

    /** @param later gets every task but the first */
    static ReopeningLedger start(PeerId self, ReopeningLedger.Opener opener, BiConsumer<Runnable, Duration> later) {
        AtomicBoolean isFirst = new AtomicBoolean(true);
        BiConsumer<Runnable, Duration> firstAtOnce = (task, delay) -> {
            if (isFirst.getAndSet(false)) {
                task.run();
            } else {
                later.accept(task, delay);
            }
        };
        return new ReopeningLedger(self, opener, firstAtOnce, new Supervisor("test", System::nanoTime), () -> false);
    }
}
