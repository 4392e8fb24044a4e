package dev.confab.internal.health;

import dev.confab.internal.gossip.AgeClock;
import dev.confab.internal.local.LocalState;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.local.NodeThreads;
import dev.confab.internal.local.Readiness;
import dev.confab.internal.write.RecentView.Age;
import java.util.function.BooleanSupplier;

/** The health of a client. It is isolated while its requests fail and its view is no longer live. Thread-safe. */
public final class ClientHealth extends Health {

    private final Contact contact;
    private final BooleanSupplier isDiskFailing;

    /** What a client's requests have found. Thread-safe. */
    public interface Contact extends Age {

        /** Whether the last poll has failed; false while the first is under way. */
        boolean isFailing();

        /** The clock that the age counts by. */
        AgeClock clock();
    }

    public ClientHealth(
            NodeOptions options,
            NodeThreads threads,
            LocalState local,
            Readiness readiness,
            Contact contact,
            BooleanSupplier isDiskFailing) {
        super(
                options,
                threads.supervisor(),
                local,
                readiness,
                new ConnectionMonitor(options.node().name(), threads.listeners(), System::nanoTime),
                contact,
                contact.clock());
        this.contact = contact;
        this.isDiskFailing = isDiskFailing;
    }

    @Override
    public boolean isDiskFailing() {
        return isDiskFailing.getAsBoolean();
    }

    @Override
    ConnectionStates.Facts facts(boolean hearsOthers) {
        boolean isLive = isLive();
        return new ConnectionStates.Facts(
                readiness.isReady(), isLive, !isImpaired() && !isDiskFailing(), true, isLive || !contact.isFailing());
    }
}
