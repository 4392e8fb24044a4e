package dev.confab.internal.settings;

import dev.confab.internal.state.Commit;
import dev.confab.internal.text.Log;
import dev.confab.internal.text.Passwords;
import dev.confab.internal.watch.ListenerRegistry;
import dev.confab.model.VersionedValue;
import dev.confab.settings.Origin;
import dev.confab.settings.Rejection;
import dev.confab.watch.Subscription;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What settings do not take, and why; says each once. Thread-safe. To say who wrote a value takes time: not on the node loop. */
final class Rejections {

    /** How many are remembered as said; handles that are made again and again find the same value bad again and again. */
    private static final int SAID_MAX = 10_000;

    private static final Log log = Log.of(Rejections.class);

    private final String node;
    private final LongFunction<Optional<Commit>> commits;
    private final ListenerRegistry<Rejection> listenerRegistry;
    private final Map<SettingUpdater<?>, List<Rejection>> present =
            new WeakHashMap<>(); // this and the next guarded by this
    private final Set<Rejection> said = Collections.newSetFromMap(new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Rejection, Boolean> eldest) {
            return size() > SAID_MAX;
        }
    });
    private final AtomicLong count = new AtomicLong();
    private volatile Written lastWritten = new Written(0, Optional.empty());

    /** Who wrote a revision. */
    private record Written(long revision, Optional<String> author) {}

    /** @param commits those that are remembered, by revision; each call decodes one */
    Rejections(String node, LongFunction<Optional<Commit>> commits, Executor listeners) {
        this.node = node;
        this.commits = commits;
        this.listenerRegistry = new ListenerRegistry<>(node, "rejected values", listeners);
    }

    /** Those of such settings that go on without the value that counts. */
    synchronized List<Rejection> present(Predicate<SettingUpdater<?>> isMeant) {
        return present.entrySet().stream()
                .filter(entry -> isMeant.test(entry.getKey()))
                .flatMap(entry -> entry.getValue().stream())
                .toList();
    }

    synchronized Optional<Rejection> first(BiPredicate<SettingUpdater<?>, Rejection> isMeant) {
        return present.entrySet().stream()
                .flatMap(entry -> entry.getValue().stream().filter(one -> isMeant.test(entry.getKey(), one)))
                .findFirst();
    }

    /** How many there were since the start. */
    long count() {
        return count.get();
    }

    Subscription listen(Consumer<? super Rejection> listener) {
        return listenerRegistry.add(listener);
    }

    /** That setting has what counts. */
    void accepted(SettingUpdater<?> updater) {
        if (updater.isRejected) {
            synchronized (this) {
                present.getOrDefault(updater, List.of()).forEach(said::remove);
                present.remove(updater);
                updater.isRejected = false;
            }
        }
    }

    /** That setting did without these, which may be older than what counts by now. */
    void rejected(SettingUpdater<?> updater, List<ResolvedValue.Refused> refused) {
        List<Rejection> why = refused.stream()
                .map(one -> of(updater.name(), one.value(), one.fault()))
                .toList();
        say(updater, why);
    }

    /** @param refused where the value comes from that it could not be made of */
    void rejected(SettingUpdater<?> updater, Origin refused, String reason) {
        VersionedValue value = new VersionedValue("", refused.version(), refused.revision());
        say(updater, List.of(of(updater.name(), value, new BindingError(refused.key(), reason))));
    }

    private void say(SettingUpdater<?> updater, List<Rejection> why) {
        List<Rejection> news;
        synchronized (this) {
            updater.isRejected = true;
            present.put(updater, why);
            news = why.stream().filter(said::add).toList();
        }
        count.addAndGet(news.size());
        news.forEach(one -> tell(one, "the last good value counts, or the next layer or default; put a good one"));
    }

    /** Counts and says what a bean rejects anew. */
    void rejectedByBean(Rejection rejection, String advice) {
        count.incrementAndGet();
        tell(rejection, advice);
    }

    /** Counts and announces a key at which a listener threw. The exception is in the log already. */
    void rejectedByListener(Rejection rejection) {
        count.incrementAndGet();
        listenerRegistry.tell(rejection);
    }

    /** Says that something is not taken yet. */
    void late(Rejection late) {
        tell(
                late,
                "the last good value stays, and listeners and syncs no longer wait for it; a thread dump shows what keeps it");
    }

    private void tell(Rejection rejection, String advice) {
        log.warn("[{}] {}; {}", node, rejection, advice);
        listenerRegistry.tell(rejection);
    }

    /** @param value the one at fault; null where the key has none */
    Rejection of(String setting, @Nullable VersionedValue value, BindingError fault) {
        long version = value == null ? 0 : value.version();
        long revision = value == null ? 0 : value.revision();
        String reason = Passwords.withoutValue(fault.reason(), fault.key(), value == null ? "" : value.value());
        return new Rejection(setting, fault.key(), version, revision, author(revision), Passwords.inMessage(reason));
    }

    /** Many values of one commit can be bad at a time, and the whole commit is decoded for its author. */
    Optional<String> author(long revision) {
        Written known = lastWritten;
        if (known.revision() != revision) {
            known = new Written(revision, commits.apply(revision).map(Commit::author));
            lastWritten = known;
        }
        return known.author();
    }
}
