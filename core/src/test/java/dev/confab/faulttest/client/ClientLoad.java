package dev.confab.faulttest.client;

import dev.confab.Confab;
import dev.confab.Freshness;
import dev.confab.Status;
import dev.confab.faulttest.history.HistoryCodec;
import dev.confab.faulttest.history.HistoryOutput;
import dev.confab.faulttest.history.Read;
import dev.confab.faulttest.history.SettingRead;
import dev.confab.model.Condition;
import dev.confab.model.VersionedValue;
import dev.confab.watch.WatchEvent;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** The clients of one child: writes, reads and listeners at a steady rate, with a bound on what waits for an answer. */
public final class ClientLoad {

    private static final int OUTSTANDING_MAX = 24;
    private static final long CLAIM_MILLIS = 50;
    private static final long RESUME_MILLIS = 700;
    private static final long SNAPSHOT_MILLIS = 1000;

    private final Confab confab;
    private final HistoryOutput output;
    private final WriteClient writer;
    private final String node;
    private final String prefix;
    private final Random random;
    private final Workload workload;
    private final AtomicLong ids;
    private final AtomicInteger outstanding = new AtomicInteger();
    private final Map<String, SettingClient> settings = new HashMap<>();
    private final WatchClient watches;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread made = new Thread(task, "load");
        made.setDaemon(true);
        return made;
    });
    private long claimedTerm;
    private volatile boolean isAtRest;

    public ClientLoad(
            Confab confab,
            HistoryOutput output,
            WriteClient writer,
            String node,
            String prefix,
            long seed,
            long firstId) {
        this.confab = confab;
        this.output = output;
        this.writer = writer;
        this.node = node;
        this.prefix = prefix;
        this.random = new Random(seed);
        this.workload = new Workload(prefix, seed);
        this.ids = new AtomicLong(firstId);
        Workload.namespaces(prefix)
                .forEach(namespace -> settings.put(namespace, new SettingClient(confab, output, namespace)));
        this.watches = new WatchClient(confab, output, ids::incrementAndGet, this::readSettings);
    }

    public void start(int perSecond, Map<String, Long> told) {
        thread.execute(guarded(() -> watches.listen(prefix, told)));
        long nanos = TimeUnit.SECONDS.toNanos(1) / perSecond;
        thread.scheduleAtFixedRate(guarded(this::step), nanos, nanos, TimeUnit.NANOSECONDS);
        thread.scheduleAtFixedRate(
                guarded(() -> SnapshotTrigger.snapshot(confab)),
                SNAPSHOT_MILLIS,
                SNAPSHOT_MILLIS,
                TimeUnit.MILLISECONDS);
        thread.scheduleAtFixedRate(guarded(this::claim), CLAIM_MILLIS, CLAIM_MILLIS, TimeUnit.MILLISECONDS);
        thread.scheduleAtFixedRate(
                guarded(() -> watches.resume(workload.namespace())),
                RESUME_MILLIS,
                RESUME_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    /** Asks for nothing new and waits for what is under way; listeners go on. */
    public void rest() throws InterruptedException {
        thread.shutdown();
        thread.awaitTermination(1, TimeUnit.SECONDS);
        long end = System.nanoTime() + WriteClient.DEADLINE.plusSeconds(2).toNanos();
        while (outstanding.get() > 0 && System.nanoTime() < end) {
            TimeUnit.MILLISECONDS.sleep(5);
        }
        isAtRest = true;
    }

    /** Ends the listeners too. */
    public void close() {
        watches.close();
        settings.values().forEach(SettingClient::close);
    }

    private void readSettings(WatchEvent event) {
        settings.get(event.namespace()).read(event.revision());
    }

    private Runnable guarded(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                writer.surprise(e);
            }
        };
    }

    private void step() {
        int kind = random.nextInt(100);
        if (kind < 15) {
            read(Read.LOCAL, System.nanoTime());
        } else if (outstanding.get() >= OUTSTANDING_MAX) {
            return; // the answers are late: a bounded client waits
        } else if (kind < 25) {
            readSynced();
        } else {
            long id = ids.incrementAndGet();
            outstanding.incrementAndGet();
            writer.write(id, workload.next(id, this::version))
                    .whenComplete((result, never) -> outstanding.decrementAndGet());
        }
    }

    private long version(String namespace, String key) {
        return confab.map(namespace).versioned(key).map(VersionedValue::version).orElse(Condition.ABSENT);
    }

    private void readSynced() {
        long invoked = System.nanoTime();
        outstanding.incrementAndGet();
        confab.sync().whenComplete((revision, failure) -> {
            outstanding.decrementAndGet();
            if (failure == null && !isAtRest) {
                read(revision, invoked);
            }
        });
    }

    private void read(long synced, long invoked) {
        String namespace = Workload.namespaces(prefix).get((int) (invoked & 1));
        String key = Workload.key((int) ((invoked >>> 1) % Workload.KEYS));
        settings.get(namespace).read(synced == Read.LOCAL ? SettingRead.NOT_TOLD : synced);
        long age = age(confab.freshness());
        long from = confab.head().revision();
        VersionedValue seen = confab.map(namespace).versioned(key).orElse(null);
        long to = confab.head().revision();
        output.say(HistoryCodec.read(invoked, System.nanoTime(), synced, from, to, namespace, key, seen, age));
    }

    /** What is on disk is as old as wall clocks say, which is no promise. */
    private static long age(Freshness freshness) {
        return freshness instanceof Freshness.Disk
                ? Read.UNKNOWN
                : freshness.age().map(Duration::toNanos).orElse(Read.UNKNOWN);
    }

    /** Looked at twice: term and leader are not read in one step. */
    private void claim() {
        Status first = confab.status();
        Status second = confab.status();
        boolean leads = first.term() == second.term()
                && first.leader().equals(second.leader())
                && second.leader().filter(node::equals).isPresent();
        if (leads && second.term() != claimedTerm) {
            claimedTerm = second.term();
            output.say(HistoryCodec.line(HistoryCodec.CLAIM, claimedTerm));
        }
    }
}
