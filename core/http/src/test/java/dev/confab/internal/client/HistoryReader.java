package dev.confab.internal.client;

import dev.confab.Confab;
import dev.confab.settings.Setting;
import dev.confab.watch.Listener;
import dev.confab.watch.Watch;
import dev.confab.watch.WatchEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A node or client of {@link HistoriesModelTest}, with a listener and a setting on the namespace {@code prod}. Thread-safe. */
final class HistoryReader {

    static final String PROD = "prod";

    /** Each write sets it to a text that no other write has, and that begins with the name of its history. */
    static final String MARK = "mark";

    final String name;
    final Confab confab;
    final Copy copy = new Copy(new Position(0, 0, Map.of()));
    private final Setting<String> mark;

    /** What an application stores to resume. */
    record Position(long epoch, long revision, Map<String, String> values) {}

    /** Keeps values by the events alone. */
    static final class Copy implements Listener {

        final Set<String> marks = ConcurrentHashMap.newKeySet();
        volatile Position position;

        Copy(Position position) {
            this.position = position;
        }

        @Override
        public void onChange(WatchEvent event) {
            Map<String, String> values = new HashMap<>(event.isComplete() ? Map.of() : position.values());
            event.changes()
                    .forEach(change -> values.compute(
                            change.key(), (key, old) -> change.newValue().orElse(null)));
            marks.add(values.getOrDefault(MARK, ""));
            position = new Position(event.epoch(), event.revision(), values);
        }
    }

    HistoryReader(String name, Confab confab) {
        this.name = name;
        this.confab = confab;
        this.mark = confab.map(PROD).setting(MARK, String.class, "");
        confab.map(PROD).listen(Watch.namespace().withPresent(), copy);
    }

    /** Whether each way to read gives those values. */
    boolean has(Map<String, String> values) {
        return confab.map(PROD).toMap().equals(values)
                && copy.position.values().equals(values)
                && mark.get().equals(values.getOrDefault(MARK, ""));
    }

    boolean reportsProblem() {
        return confab.status().problem().isPresent();
    }

    @Override
    public String toString() {
        return name + " "
                + List.of(
                        confab.head(),
                        confab.map(PROD).toMap(),
                        copy.position,
                        mark.get(),
                        confab.status().problem());
    }
}
