package dev.confab.internal.settings;

import dev.confab.internal.concurrent.CallTotals;
import dev.confab.internal.flags.FlagRules;
import dev.confab.internal.replica.CandidateFaults;
import dev.confab.internal.replica.LayeredView;
import dev.confab.internal.replica.LayeredViews;
import dev.confab.internal.replica.Layers;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.seal.Seals;
import dev.confab.internal.text.Log;
import dev.confab.internal.watch.ListenerRejections;
import dev.confab.model.Outcome;
import dev.confab.settings.Flag;
import dev.confab.settings.Rejection;
import dev.confab.settings.Setting;
import dev.confab.settings.ValueType;
import dev.confab.watch.Subscription;
import dev.confab.watch.Told;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The settings of a node: makes them, and sees which of them a commit may change. Thread-safe, but for the observer's methods
 * and {@link #onTick}, which belong to the node loop. What decodes in no time by our own code is decoded there; all else, and all
 * code of the application, on threads of its own.
 */
public final class SettingHub implements LayeredViews.Observer {

    /** How many settings a node keeps up to date beside those with listeners, and how many listeners these may have. */
    public static final int SETTINGS_MAX = 10_000;

    private static final long LOOK_NANOS = Duration.ofSeconds(1).toNanos();

    private static final Log log = Log.of(SettingHub.class);

    private final String node;
    private final LayeredViews views;
    private final Executor workers;
    private final LongSupplier nanoTime;
    private final DecodedValues decoded = new DecodedValues();
    private final BindingCache known = new BindingCache();
    private final BindingIndex bindingIndex = new BindingIndex();
    private final ActiveSettings kept;
    private final SettingListeners listeners;
    private final Rejections rejections;
    private final BeanRejections beans;
    private final ListenerRejections listenerRejections;
    private final SettingBarrier barrier;
    private final LateSettings late;
    private final CallTotals listenerCalls = new CallTotals();
    private final AtomicLong changes = new AtomicLong();
    private volatile CandidateFaults faults = CandidateFaults.IGNORED;
    private long nextLookNanos; // confined to the node loop

    /**
     * @param views whose steps it is told of from now on
     * @param commits those that are remembered, by revision
     * @param workers run decoders and functions of the application; must not run tasks on the node loop
     * @param listeners run listeners; must not run tasks in the caller
     * @param nanoTime says how long listeners take, and which code of the application does not return
     */
    public SettingHub(
            String node,
            LayeredViews views,
            LongFunction<Optional<Commit>> commits,
            Executor workers,
            Executor listeners,
            LongSupplier nanoTime) {
        this.node = node;
        this.views = views;
        this.workers = workers;
        this.nanoTime = nanoTime;
        this.nextLookNanos = nanoTime.getAsLong();
        this.kept = new ActiveSettings(node, SETTINGS_MAX);
        this.listeners = new SettingListeners(node, listeners, SETTINGS_MAX);
        this.rejections = new Rejections(node, commits, listeners);
        this.beans = new BeanRejections(rejections, this::faults);
        this.listenerRejections = new ListenerRejections(rejections::author, rejections::rejectedByListener);
        this.barrier = new SettingBarrier(views::state);
        this.late = new LateSettings(barrier, rejections);
        views.observe(this);
    }

    /**
     * Returns the setting of that key, the same for equal arguments while somebody refers to it.
     *
     * @param fallback its value where no layer has the key, and until one has a good value
     */
    public <T> Setting<T> setting(Layers layers, String key, ValueType<T> type, T fallback) {
        Objects.requireNonNull(fallback, "fallback; use optional(key, type) if the key may have no value");
        return bound(views.of(layers), new KeyDefinition<>(key, TypeDecoder.of(type), decoded), fallback);
    }

    /**
     * Returns the setting of all keys that begin with the prefix and a dot, as one value of that type.
     *
     * @param prefix empty for all keys
     */
    public <T> Setting<T> bind(Layers layers, String prefix, Binder<T> binder) {
        return bound(views.of(layers), new RecordDefinition<>(KeyNames.prefix(prefix), binder), binder.defaults());
    }

    /** Returns the flag of that name. Those with equal arguments share one setting. */
    public <T> Flag<T> flag(Layers layers, String name, Class<T> type, T fallback) {
        FlagRules<T> unset = FlagRules.unset(Objects.requireNonNull(fallback, "fallback"));
        return FlagAccess.FLAG
                .get()
                .of(bound(views.of(layers), new FlagDefinition<>(name, TypeDecoder.of(type)), unset));
    }

    /** What equals and hashCode of a fallback do is not known, so no lock is held then. */
    @SuppressWarnings("unchecked") // equal recipes make values of one type
    private <T> Setting<T> bound(LayeredView view, SettingDefinition<T> recipe, T fallback) {
        BindingCache.Place place = BindingCache.Place.of(view, recipe);
        List<Binding.Handle> seen;
        Binding<T> made;
        do {
            seen = known.at(place);
            SettingDefinition<T> shared = recipe; // it remembers what it decoded
            for (Binding.Handle handle : seen) {
                Binding<T> binding = (Binding<T>) handle.get();
                if (binding != null && binding.recipe().equals(recipe)) {
                    if (SafeEquality.areEqual(fallback, binding.fallback())) {
                        return binding.setting();
                    }
                    shared = binding.recipe();
                }
            }
            made = new Binding<>(this, place, shared, fallback);
        } while (!known.add(made.handle(), seen));
        kept.add(made);
        made.follow();
        return made.setting();
    }

    /** The current rejections of settings, beans and listeners. */
    public List<Rejection> rejected() {
        return Stream.of(rejected(updater -> true), beans.present(null), listenerRejections.listed())
                .flatMap(some -> some)
                .toList();
    }

    /** The current rejections of that key by settings, beans and listeners of those layers. */
    public List<Rejection> rejected(LayeredView view, String key) {
        List<String> namespaces = view.layers().namespaces();
        return Stream.of(
                        rejected(updater -> updater.binding().view() == view),
                        beans.present(namespaces),
                        listenerRejections.of(namespaces, key))
                .flatMap(some -> some)
                .filter(rejection -> rejection.key().equals(key))
                .toList();
    }

    private Stream<Rejection> rejected(Predicate<SettingUpdater<?>> isMeant) {
        Stream<Rejection> ofLate = late.present().entrySet().stream()
                .filter(entry -> isMeant.test(entry.getKey()))
                .map(Map.Entry::getValue);
        return Stream.concat(rejections.present(isMeant).stream(), ofLate);
    }

    /** Where a framework reports what its beans do not take. */
    public BeanRejections beans() {
        return beans;
    }

    /** The rejections of all listeners, to settings and to keys. */
    public ListenerRejections listenerRejections() {
        return listenerRejections;
    }

    /** How many values were rejected since the start. */
    public long rejections() {
        return rejections.count();
    }

    /** Tells that listener, on a thread for listeners, of each value that is rejected or late from now on. */
    public Subscription listenToRejections(Consumer<? super Rejection> listener) {
        return rejections.listen(listener);
    }

    /** How long the listeners of settings took. */
    public CallTotals listenerCalls() {
        return listenerCalls;
    }

    /** Calls the action for each setting with listeners, with a future that completes when these were told of what counts now. */
    public void toldNewest(BiConsumer<Object, CompletableFuture<Void>> action) {
        listeners.settings().forEach(updater -> action.accept("listeners of " + updater, updater.toldNewest()));
    }

    /** What the listeners of settings that a key of those layers decides on were told last. */
    public List<Told> told(LayeredView view, String key) {
        return bindingIndex.in(view, Set.of(key)).stream()
                .flatMap(binding -> binding.followers().told())
                .toList();
    }

    /** Says when the settings show a revision. */
    public SettingBarrier barrier() {
        return barrier;
    }

    /**
     * Returns a future that completes when the settings of a write show its outcome; see {@link SettingBarrier#whenWritten}. A decoder that
     * hangs holds up no write of other keys.
     *
     * @param keys those of the write, by namespace; an empty set means every key of that namespace. Asked only if any setting lags
     */
    public CompletableFuture<Void> whenWritten(Outcome outcome, Supplier<Map<String, Set<String>>> keys) {
        if (!barrier.isAnyLagging()) {
            return SettingBarrier.SHOWN;
        }
        Map<String, Set<String>> written = keys.get();
        Set<Binding<?>> readers = bindingIndex.reading(written);
        // The end of a rollout names no keys.
        return barrier.whenWritten(outcome, readers, binding -> written.isEmpty() || readers.contains(binding));
    }

    public BlockingWait blockingWait() {
        return new BlockingWait(node, barrier);
    }

    /** Whether all settings, late ones too, show all up to that revision, and their listeners were told and have returned. On the node loop. */
    public boolean hasTold(long revision) {
        return barrier.behind(revision).isEmpty()
                && listeners.settings().stream()
                        .allMatch(updater -> updater.followers().wereTold(revision));
    }

    /** Which keys the settings read. */
    public SettingUsage usage() {
        return new SettingUsage(bindingIndex, rejections);
    }

    /** Reports settings and their listeners that fail on a candidate from now on. */
    public void reportTo(CandidateFaults newFaults) {
        faults = newFaults;
    }

    /** Looks now and then which settings are late, and says so. On the node loop. */
    public void onTick() {
        barrier.onStepEnd(views.state()); // in case a failure cut the last step short
        long now = nanoTime.getAsLong();
        if (now - nextLookNanos >= 0) {
            nextLookNanos = now + LOOK_NANOS;
            late.check(now);
            kept.forgetGone(workers);
            if (kept.takeHasRemoved()) {
                LinkedRecords.forget(); // comparing their values has linked methods of the application's records
            }
        }
    }

    /** How long from now no setting can become late. On the node loop. */
    public long nanosUntilDue() {
        return late.needsCheck() ? nextLookNanos - nanoTime.getAsLong() : Long.MAX_VALUE;
    }

    @Override
    public void onApplied(LayeredView view, Commit commit, LayeredView.Step step) {
        if (isNewlySealed(step) || (commit.touches(SystemNamespaces::isOrder) && isReordered(step))) {
            changed(bindingIndex.in(view), commit.revision(), commit.revision());
        } else if (!step.touched().isEmpty()) { // what a higher layer hides counts where that is at fault
            changed(bindingIndex.in(view, step.touched()), commit.revision(), commit.revision());
        }
    }

    /** A client gets each change as a jump, and must not make all its settings again for it. */
    @Override
    public void onJumped(LayeredView view, LayeredView.Step step) {
        State before = step.before().state();
        State after = step.after().state();
        Set<Binding<?>> bindings = bindingIndex.in(view);
        if (!barrier.isAt(before) || !isOnlyNewCommits(before, after)) { // it may repeat steps that were cut short
            changed(bindings, 0, after.revision());
        } else if (bindings.isEmpty() || isNewlySealed(step) || isReordered(step)) {
            changed(bindings, before.revision() + 1, after.revision());
        } else {
            Set<String> touched = step.after().touchedSince(step.before());
            changed(bindingIndex.in(view, touched), before.revision() + 1, after.revision());
        }
    }

    private static boolean isOnlyNewCommits(State before, State after) {
        return before.head().epoch().equals(after.head().epoch())
                && before.revision() < after.revision()
                && before.candidates().isEmpty()
                && after.candidates().isEmpty();
    }

    /** Whoever waits for the commit that admitted this node waits for them too, and that may be an earlier one. */
    @Override
    public void onCandidates(LayeredView view, LayeredView.Step step) {
        Set<Binding<?>> bindings = isReordered(step) ? bindingIndex.in(view) : bindingIndex.in(view, step.touched());
        changed(bindings, 0, step.after().state().revision());
    }

    @Override
    public void onStepEnd(State after) {
        barrier.onStepEnd(after);
    }

    private static boolean isReordered(LayeredView.Step step) {
        return !step.before().orders().equals(step.after().orders());
    }

    /** Values become secrets without changing. */
    private static boolean isNewlySealed(LayeredView.Step step) {
        Seals before = step.before().state().seals();
        Seals after = step.after().state().seals();
        return after.all().size() > before.all().size()
                && step.after().namespaces().stream().anyMatch(each -> after.covers(each) && !before.covers(each));
    }

    private static void changed(Set<Binding<?>> bindings, long from, long to) {
        for (Binding<?> binding : bindings) {
            binding.changed(from, to);
        }
    }

    /** Takes no more listeners. Settings keep their values. Idempotent. */
    public void close() {
        listeners.close();
        barrier.close();
    }

    void countChange() {
        changes.incrementAndGet();
    }

    /** How often any setting has published a value. */
    long changeCount() {
        return changes.get();
    }

    CandidateFaults faults() {
        return faults;
    }

    DecodedValues decoded() {
        return decoded;
    }

    LongSupplier nanoTime() {
        return nanoTime;
    }

    Executor workers() {
        return workers;
    }

    ActiveSettings kept() {
        return kept;
    }

    public BindingCache known() {
        return known;
    }

    BindingIndex bindingIndex() {
        return bindingIndex;
    }

    SettingListeners listeners() {
        return listeners;
    }

    Rejections refused() {
        return rejections;
    }

    void warnLate(SettingUpdater<?> updater) {
        log.warn("[{}] {} is still being made for the first time and has its default until then", node, updater);
    }

    void warnUnusableFlag(String key, LayeredView view, String reason) {
        log.warn(
                "[{}] {} in {} cannot be evaluated: {}; callers get their default until its rules fit",
                node,
                key,
                view,
                reason);
    }

    void warnRewritten(String namespace, String key) {
        log.warn(
                "[{}] the sealed value of {} in {} has a placeholder with a default, and settings resolve that as in any"
                        + " value; if it is a password, each ${ in it must be written as $${",
                node,
                key,
                namespace);
    }

    void failed(Throwable cause) {
        log.error("[{}] a setting could not be brought up to date; please report this", node, cause);
    }
}
