package dev.confab.internal.raft;

import dev.confab.access.Denial;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.access.Caller;
import dev.confab.internal.state.access.Grants;
import dev.confab.internal.state.access.MissingRight;
import dev.confab.internal.text.Log;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Counts the rights that callers lacked, in memory only. The leader logs each line of the table once. Thread-safe. */
public final class DenialTable {

    /** How many lines are kept; the one that was counted longest ago makes room. */
    static final int LINES_MAX = 1_000;

    /** How many lines are logged per {@link #LOG_PERIOD}. A line that is left out is logged when it is counted again. */
    static final int LOGGED_MAX = 20;

    static final Duration LOG_PERIOD = Duration.ofMinutes(1);

    private static final Log log = Log.of(DenialTable.class);

    private final String node;
    private final BooleanSupplier isLeader;
    private final Map<Key, Line> lines = new LinkedHashMap<>();
    private Instant periodStart = Instant.EPOCH;
    private int loggedInPeriod;

    private record Key(MissingRight missing, boolean isEnforced) {}

    private record Line(long count, Instant last, boolean isLogged) {}

    DenialTable(String node, BooleanSupplier isLeader) {
        this.node = node;
        this.isLeader = isLeader;
    }

    public synchronized void add(List<MissingRight> missing, boolean isEnforced, Instant time) {
        for (MissingRight each : missing) {
            Key key = new Key(each, isEnforced);
            Line before = lines.remove(key);
            boolean isLogged = (before != null && before.isLogged()) || tryLog(key, time);
            lines.put(key, new Line(before == null ? 1 : before.count() + 1, time, isLogged));
            if (lines.size() > LINES_MAX) {
                lines.remove(lines.keySet().iterator().next());
            }
        }
    }

    /** Drops the caller's lines that its grants allow by now. A line names no groups, so its reader cannot tell that one of them has the right. */
    synchronized void dropAllowed(Caller caller, Grants grants) {
        lines.keySet()
                .removeIf(key -> key.missing().principal().equals(caller.principal())
                        && !SystemNamespaces.isReserved(key.missing().namespace())
                        && grants.allows(
                                caller, key.missing().namespace(), key.missing().right()));
    }

    /** Returns the lines, the most recent first; at most {@link #LINES_MAX}. */
    public synchronized List<Denial> list() {
        List<Denial> denials = new ArrayList<>();
        lines.forEach((key, line) -> denials.add(new Denial(
                key.missing().principal(),
                key.missing().namespace(),
                key.missing().right(),
                key.isEnforced(),
                line.count(),
                line.last())));
        Collections.reverse(denials);
        return List.copyOf(denials);
    }

    private boolean tryLog(Key key, Instant time) {
        if (Duration.between(periodStart, time).abs().compareTo(LOG_PERIOD) >= 0) {
            periodStart = time;
            loggedInPeriod = 0;
        }
        if (loggedInPeriod >= LOGGED_MAX || !isLeader.getAsBoolean()) {
            return false;
        }
        loggedInPeriod++;
        String what = key.isEnforced() ? "denied a request" : "would have denied a request while enforcing";
        log.warn("[{}] {}: {}", node, what, key.missing().toException().getMessage());
        return true;
    }
}
