package dev.confab.internal.settings;

import dev.confab.internal.concurrent.CoalescingTask;
import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.replica.LayeredView;
import dev.confab.internal.settings.Resolution.Asked;
import dev.confab.model.VersionedValue;
import dev.confab.settings.Reading;
import dev.confab.settings.Rejection;
import dev.confab.settings.Setting;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one setting, and those that follow from it, up to date with the values that count. Whatever changes, and however often,
 * it is made anew by one thread at a time, out of the newest values. Thread-safe.
 */
final class Binding<T> extends SettingUpdater<T> {

    /** How long code of the application may take to make a value before others no longer wait for it. */
    static final Duration PATIENCE = Duration.ofSeconds(5);

    private final SettingHub hub;
    private final LayeredView view;
    private final SettingDefinition<T> recipe;
    private final Handle handle;
    private final CoalescingTask coalescingTask;
    private final CompletableFuture<Void> first = new CompletableFuture<>();
    private final SettingProgress progress;
    private final Set<SettingUpdater<?>> waking = ConcurrentHashMap.newKeySet();
    private final Set<SettingUpdater<?>> released = ConcurrentHashMap.newKeySet();
    private volatile boolean isGood; // whether its last value is one that was agreed on as a whole, and so stays
    private volatile @Nullable Map<String, String> texts; // of which its value was made; null if that failed
    private volatile @Nullable Object reordered;
    private volatile @Nullable String secret;
    private volatile @Nullable Supplier<RuntimeException> unreadable;
    BindingCache.@Nullable Call lastCall; // never read: it keeps the cache's entry alive

    /** How the node refers to a binding, and what that asked for. */
    static final class Handle extends SettingUpdater.Handle<Binding<?>> {

        private final SettingHub hub;
        private final BindingCache.Place place;
        private volatile Asked asked = Asked.NOTHING;

        private Handle(Binding<?> binding, BindingCache.Place place) {
            super(binding, binding.hub.kept().gone());
            this.hub = binding.hub;
            this.place = place;
        }

        BindingCache.Place place() {
            return place;
        }

        Asked asked() {
            return asked;
        }

        /** Is told of changes of that from now on, and of no others. */
        void ask(Asked next) {
            hub.bindingIndex().replace(this, asked, next);
            asked = next;
        }

        @Override
        void forget() {
            hub.known().remove(this);
            ask(Asked.NOTHING);
        }
    }

    Binding(SettingHub hub, BindingCache.Place place, SettingDefinition<T> recipe, T fallback) {
        super(place.toString(), fallback, SettingValue.of(new Reading<>(fallback, Origins.ofDefault(recipe.name()))));
        this.hub = hub;
        this.view = place.view();
        this.recipe = recipe;
        this.progress = new SettingProgress(hub.nanoTime());
        this.handle = new Handle(this, place);
        this.coalescingTask = new CoalescingTask(hub.workers(), null, this::followAll, hub::failed);
    }

    /**
     * Gives out the setting, once it was made for the first time: waits for that where another thread is at it, but not for a decoder that
     * hangs, nor in one that asks for its own setting; then it has its default until then. Whoever comes after one that waited in
     * vain does not wait.
     *
     * @throws RuntimeException if it needs a secret that cannot be read
     */
    Setting<T> setting() {
        if (!first.isDone() && !progress.isBeingMadeHere() && !completesInTime(first)) {
            hub.warnLate(this);
            first.complete(null);
        }
        Setting<T> setting = acquire();
        Supplier<RuntimeException> failure = unreadable;
        if (failure != null) {
            release();
            throw failure.get();
        }
        return setting;
    }

    /** Key and namespace of a sealed value that it has ever had; null if it had none. Old values live on in listeners and derived settings. */
    @Nullable
    String secret() {
        return secret;
    }

    /** Whether that value was made because its keys changed places, which the {@code equals} of a map does not notice. */
    boolean isReordered(Object value) {
        return value == reordered;
    }

    boolean isGood() {
        return isGood;
    }

    SettingDefinition<T> recipe() {
        return recipe;
    }

    /** The keys of which its value was made. */
    Set<String> keysRead() {
        Map<String, String> read = texts;
        return read == null ? Set.of() : read.keySet();
    }

    LayeredView view() {
        return view;
    }

    SettingHub hub() {
        return hub;
    }

    @Override
    Binding<?> binding() {
        return this;
    }

    @Override
    Handle handle() {
        return handle;
    }

    @Override
    @Nullable
    SettingUpdater<?> source() {
        return null;
    }

    @Override
    T valueWithoutKeys() {
        return fallback();
    }

    CoalescingTask coalescingTask() {
        return coalescingTask;
    }

    /**
     * Something that it asked for has changed. On the node loop, where only our own code may run, and not for long.
     *
     * @param from the first of the revisions that changed it, {@code to} the last
     */
    void changed(long from, long to) {
        if (!isBusy()) {
            progress.changed();
        }
        boolean isLight = recipe.isLight(view.present());
        if (isLight) {
            coalescingTask.runHere(this::followAlone);
        }
        if (!isLight || isBusy()) {
            hub.barrier().expectRun(this, from, to, hub.nanoTime().getAsLong());
            coalescingTask.ask();
        }
    }

    /** Brings it up to date in this thread, which is one of the application, or soon. */
    void follow() {
        coalescingTask.runHere();
    }

    /** As {@link #follow}, but waits if another thread does it: at most {@link #PATIENCE}, and not inside this setting's own code. */
    void followAndWait() {
        CompletableFuture<Void> done = coalescingTask.afterNextHere();
        if (progress.isBeingMadeHere() || !completesInTime(done)) {
            done.cancel(false);
        }
    }

    /** Reactivates its own setting, or a derived one, in the next run. */
    void wakeInNextTurn(SettingUpdater<?> resting) {
        waking.add(resting);
    }

    /** Lets its own setting, or a derived one, rest in the next run, unless it has a user again. */
    void restInNextTurn(SettingUpdater<?> unused) {
        released.add(unused);
        coalescingTask.ask();
    }

    /** Waits for at most {@link #PATIENCE}. An interrupt stays set but does not end the wait, or the caller would read an old value. */
    private boolean completesInTime(CompletableFuture<Void> future) {
        long endNanos = hub.nanoTime().getAsLong() + PATIENCE.toNanos();
        boolean isInterrupted = false;
        while (!future.isDone()) {
            try {
                future.get(endNanos - hub.nanoTime().getAsLong(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                isInterrupted = true;
            } catch (ExecutionException | TimeoutException e) {
                break;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
        return future.isDone();
    }

    /** Whether what changed may not show yet. */
    boolean isBusy() {
        return coalescingTask.isBusy();
    }

    /** Whether a shortage has cut its last run short. */
    boolean isRetrying() {
        return coalescingTask.isRetrying();
    }

    /** Whether code of the application runs that makes it, or what follows from it. */
    boolean isBeingMade() {
        return progress.isBeingMade();
    }

    /**
     * Whether what changed does not show for so long that somebody should know. One that waits for a thread has twice the time: by then
     * those that do not return have been replaced.
     */
    boolean isLate(long nowNanos) {
        return isBusy() && progress.isStuck(nowNanos, PATIENCE.multipliedBy(isBeingMade() ? 1 : 2));
    }

    /** What is not taken yet of one that is late. */
    Rejection lateness() {
        VersionedValue value = view.present().values().lookup(recipe.name());
        String reason = isBeingMade()
                ? "the code that makes it, or what follows from it, has not returned for " + PATIENCE
                : "no thread was free to make it for " + PATIENCE.multipliedBy(2) + "; those that hang have them all";
        return hub.refused().of(name(), value, new BindingError(recipe.name(), reason));
    }

    private void followAll() {
        progress.begin();
        try {
            hub.barrier().onRunBegin(this);
            for (SettingUpdater<?> unused : released) {
                released.remove(unused);
                unused.restIfUnused();
            }
            for (SettingUpdater<?> resting : waking) {
                resting.rise();
                waking.remove(resting);
            }
            if (isRetrying()) {
                followers().signalListeners();
            }
            if (!isResting()) {
                followNewest(true);
                followers().updateDerivations();
            }
        } finally {
            progress.end();
            first.complete(null);
        }
        hub.barrier().onRunEnd(this);
    }

    /**
     * Leaves to a run elsewhere what the node loop has no time for: those that follow from it, whose functions are code of the
     * application, variants for requests, and to say who wrote what cannot be taken.
     */
    private void followAlone() {
        if (!isResting()) {
            boolean isTaken = followNewest(false);
            first.complete(null);
            if (!isTaken || !followers().derivations().isEmpty()) {
                coalescingTask.ask();
            }
        }
    }

    /**
     * Takes the value that the newest revision gives. A write waits only for the bindings that have asked for its key. So if this
     * one asks for other keys now, and a commit came before that, it starts again. A setting that had no value gets none
     * until then, or the writer could read what it has replaced.
     *
     * @param isThorough whether it looks what can be made without what is at fault, and says what that is
     * @return whether it took a value
     */
    private boolean followNewest(boolean isThorough) {
        while (true) {
            LayeredValues values = view.present();
            CandidateResolution<T> resolution = new CandidateResolution<>(
                    each -> isThorough ? ResolvedValue.of(recipe, each, !isGood) : ResolvedValue.once(recipe, each),
                    values,
                    hub.faults());
            if (isThorough) {
                resolution.complete();
            }
            boolean hasMissedACommit = false;
            if (!resolution.asked().equals(handle.asked())) {
                if (!isThorough) {
                    return false; // the node loop must not wait for the index's lock
                }
                handle.ask(resolution.asked());
                hasMissedACommit = values != view.present();
            }
            boolean hasValue = first.isDone() && present() != null;
            boolean isTaken = (isThorough || resolution.isComplete()) && (hasValue || !hasMissedACommit);
            if (isTaken) {
                take(resolution);
            }
            if (!hasMissedACommit) {
                return isTaken;
            }
        }
    }

    private void take(CandidateResolution<T> resolution) {
        ResolvedValue<T> own = resolution.variant(0);
        resolution.secret().ifPresent(found -> secret = found);
        unreadable = own.unreadable();
        boolean isReordered = hasOnlyAnotherOrder(own.texts());
        Optional<Reading<T>> made = reading(own)
                .map(reading -> isUnchangedByRollout(resolution) && !isReordered
                        ? new Reading<>(last().value(), reading.origin())
                        : reading);
        SettingValue<T> next = made.map(reading -> SettingValue.of(reading, own.sources(), resolution.forNode()))
                .orElseGet(() -> lastGood(resolution.forNode()));
        if (made.isPresent()) {
            if (isReordered) {
                reordered = next.value();
            }
            isGood = own.isWhole() && own.attempt() instanceof Resolution.Made<T>;
            if (own.secret() != null) {
                warnOfRewrittenSecrets(own.texts());
            }
        }
        showIfOther(next.withVariants(
                resolution.forRequests(),
                number -> reading(resolution.variant(number)).map(Reading::value)));
        texts = made.isPresent() ? own.texts() : null;
        if (resolution.refused().isEmpty()) {
            hub.refused().accepted(this);
        } else if (own.unreadable() == null || first.isDone()) { // else its creation throws
            hub.refused().rejected(this, resolution.refused());
        }
    }

    private boolean hasOnlyAnotherOrder(Map<String, String> now) {
        Map<String, String> before = texts;
        return before != null
                && before.equals(now)
                && !List.copyOf(before.keySet()).equals(List.copyOf(now.keySet()));
    }

    /** A generated password may look like a placeholder by chance, and nobody sees what became of it. */
    private void warnOfRewrittenSecrets(Map<String, String> now) {
        Map<String, String> before = Objects.requireNonNullElse(texts, Map.of());
        now.forEach((key, text) -> {
            String namespace = view.present().sealedNamespaceOf(key);
            if (namespace != null && !text.equals(before.get(key)) && Placeholders.hasDefault(text)) {
                hub.warnRewritten(namespace, key);
            }
        });
    }

    /** Steps and promotions keep the object, or listeners would hear of them if its type has no equals. */
    private boolean isUnchangedByRollout(CandidateResolution<T> resolution) {
        return (resolution.hasCandidates() || last().hasCandidates())
                && resolution.variant(0).texts().equals(texts);
    }

    /** Absent if it could not be made. */
    Optional<Reading<T>> reading(ResolvedValue<T> resolved) {
        if (resolved.attempt() instanceof Resolution.Made<T> made) {
            return Optional.of(new Reading<>(made.value(), made.origin()));
        }
        return resolved.attempt() instanceof Resolution.Unset<T>
                ? Optional.of(new Reading<>(fallback(), Origins.ofDefault(recipe.name())))
                : Optional.empty();
    }

    /** Whether the value is another is asked last: its equals may be code of the application, where the value is none of ours. */
    private void showIfOther(SettingValue<T> next) {
        SettingValue<T> present = present();
        if (present == null
                || present.hasCandidates()
                || next.hasCandidates()
                || isReordered(next.value())
                || !next.origin().equals(present.origin())
                || !next.sources().equals(present.sources())
                || !SafeEquality.areEqual(next.value(), present.value())) {
            show(next);
        }
    }
}
