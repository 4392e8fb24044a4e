package dev.confab.internal.gossip.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * All events of a simulation, to be read if it fails, and to tell two runs apart. An event is formatted only when it is read.
 * Not thread-safe.
 */
public final class Trace {

    private record Event(long nanos, int node, Supplier<String> what) {
        String text() {
            return nanos / 1_000 + " us " + node + ": " + what.get();
        }
    }

    private final List<Event> events = new ArrayList<>();

    /** Records what happened at that node. The supplier may only read values that do not change. */
    public void add(long nanos, int node, Supplier<String> what) {
        events.add(new Event(nanos, node, what));
    }

    public int size() {
        return events.size();
    }

    /** The last events of that node, oldest first. */
    public List<String> last(int node, int max) {
        List<Event> own = events.stream().filter(event -> event.node() == node).toList();
        return own.stream().skip(Math.max(0, own.size() - max)).map(Event::text).toList();
    }

    /** All events, oldest first. Equal for equal runs. */
    public List<String> all() {
        return events.stream().map(Event::text).toList();
    }
}
