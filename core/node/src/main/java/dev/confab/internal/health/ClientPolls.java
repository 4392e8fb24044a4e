package dev.confab.internal.health;

import dev.confab.internal.text.Log;
import dev.confab.internal.text.NameList;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/** Counts the polls of clients at this node. A client that is locked out cannot report, so its refused polls are its only trace. Thread-safe. */
public final class ClientPolls {
    /** Stands for any name that the store does not have. */
    public static final String UNKNOWN_NAMESPACE = "a namespace without keys";

    /** For each reason. Refusals of further namespaces are only counted. */
    static final int NAMESPACES_MAX = 100;

    static final Duration KEPT_MAX = Duration.ofMinutes(5);

    private static final Log LOG = Log.of(ClientPolls.class);

    private final String node;
    private final LongSupplier nanoTime;
    private final AtomicInteger open = new AtomicInteger();
    private final Map<Refusal, Long> totals = new EnumMap<>(Refusal.class);
    private final Map<Refusal, Map<String, Long>> lastNanosByNamespace = new EnumMap<>(Refusal.class);

    /** Why a poll was refused. The names are labels of a metric. */
    public enum Refusal {
        INVALID_TOKEN(401, "a token that this node accepts"),
        DENIED(403, "READ on all their layers");

        private final int status;
        private final String needed;

        Refusal(int status, String needed) {
            this.status = status;
            this.needed = needed;
        }

        /** Empty if that HTTP status is no refusal of the client. */
        public static Optional<Refusal> ofStatus(int status) {
            return Arrays.stream(values()).filter(why -> why.status == status).findFirst();
        }

        private String describe(String namespaces) {
            return "refused clients with " + status + ", which get no changes until they have " + needed
                    + ". They asked for " + namespaces;
        }
    }

    public ClientPolls(String node, LongSupplier nanoTime) {
        this.node = node;
        this.nanoTime = nanoTime;
    }

    public void onStarted() {
        open.incrementAndGet();
    }

    public void onEnded() {
        open.decrementAndGet();
    }

    /** The polls under way. A running client has one nearly all the time. */
    public int open() {
        return open.get();
    }

    /** Logs only the first of a series. */
    public synchronized void onRefused(Refusal why, String namespace) {
        totals.merge(why, 1L, Long::sum);
        Map<String, Long> recent = recent(why);
        if (recent.replace(namespace, nanoTime.getAsLong()) == null && recent.size() < NAMESPACES_MAX) {
            recent.put(namespace, nanoTime.getAsLong());
            LOG.warn("[{}] {}", node, why.describe(namespace));
        }
    }

    /** Since the node's start. */
    public synchronized long refused(Refusal why) {
        return totals.getOrDefault(why, 0L);
    }

    /** The namespaces of the recent refusals. */
    public synchronized List<String> refusedNamespaces() {
        return Arrays.stream(Refusal.values())
                .flatMap(why -> recent(why).keySet().stream())
                .filter(namespace -> !namespace.equals(UNKNOWN_NAMESPACE))
                .distinct()
                .toList();
    }

    /** One note for each reason with recent refusals, which names the latest first. */
    synchronized List<String> notes() {
        List<String> notes = new ArrayList<>();
        long nowNanos = nanoTime.getAsLong();
        for (Refusal why : Refusal.values()) {
            List<String> namespaces = recent(why).entrySet().stream()
                    .map(last -> Map.entry(last.getKey(), TimeUnit.NANOSECONDS.toSeconds(nowNanos - last.getValue())))
                    .sorted(Map.Entry.comparingByValue())
                    .map(age -> age.getKey() + " (" + age.getValue() + " s ago)")
                    .toList();
            if (!namespaces.isEmpty()) {
                notes.add(why.describe(NameList.of(namespaces)));
            }
        }
        return notes;
    }

    private Map<String, Long> recent(Refusal why) {
        long nowNanos = nanoTime.getAsLong();
        Map<String, Long> recent = lastNanosByNamespace.computeIfAbsent(why, first -> new TreeMap<>());
        recent.values().removeIf(lastNanos -> nowNanos - lastNanos > KEPT_MAX.toNanos());
        return recent;
    }
}
