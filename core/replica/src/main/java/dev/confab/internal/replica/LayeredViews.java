package dev.confab.internal.replica;

import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.State;
import dev.confab.internal.state.rollout.Candidates;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The layered views of a node, one for each different choice of layers that somebody refers to, and those who are told of their
 * steps. All that are followed are kept up to date, and of the others those that were made or read after a rest last. {@link #of} and
 * {@link #observe} are thread-safe; the observer's methods belong to the node loop, and take no lock.
 */
public final class LayeredViews implements ReplicaObserver {

    /** How many views that nobody follows are kept up to date; the values of one beyond these are made when it is read. */
    public static final int VIEWS_MAX = 1_000;

    /** Among the {@linkplain #opened opened} lists, says that they are incomplete. */
    public static final List<String> ANY_LAYERS = List.of("*");

    private static final int OPENED_MAX = 100;

    /** How many that are followed are passed over to find one that can rest. */
    private static final int ASKED_MAX = 32;

    private final Supplier<State> state;
    private final Keyring keyring;
    private final List<Progress> observers = new CopyOnWriteArrayList<>();
    private final Object lock = new Object();
    private final Map<Layers, ViewReference> known = new ConcurrentHashMap<>(); // changed under the lock
    private final Set<ViewReference> currentOldestFirst = new LinkedHashSet<>(); // guarded by the lock
    private volatile List<ViewReference> current = List.of(); // a copy of those, for the node loop
    private final ReferenceQueue<LayeredView> gone = new ReferenceQueue<>();
    private final Set<List<String>> opened = ConcurrentHashMap.newKeySet();
    private volatile Runnable onOpened = () -> {};

    /** A view that somebody may refer to. */
    private static final class ViewReference extends WeakReference<LayeredView> {

        private final Layers layers;

        private ViewReference(LayeredView view, ReferenceQueue<LayeredView> gone) {
            super(view, gone);
            this.layers = view.layers();
        }
    }

    /** An observer, and for each view the first step that it has not finished. */
    private record Progress(Observer observer, Map<LayeredView, LayeredView.Step> unfinished) {}

    /** Hears of each view's steps, on the node loop, after all views show theirs. Must not block. */
    public interface Observer {

        void onApplied(LayeredView view, Commit commit, LayeredView.Step step);

        void onJumped(LayeredView view, LayeredView.Step step);

        /** Candidates came or went, so no commit describes the step. */
        void onCandidates(LayeredView view, LayeredView.Step step);

        /** Called after this observer has received every view's step, and before later observers receive any. Also called if there are no views. */
        default void onStepEnd(State after) {}
    }

    /**
     * @param state what is read on this node now
     * @param keyring says why a value is still ciphertext there
     */
    public LayeredViews(Supplier<State> state, Keyring keyring) {
        this.state = state;
        this.keyring = keyring;
    }

    /** What is read on this node now. During a step, the views may not show it yet. */
    public State state() {
        return state.get();
    }

    /** Adds an observer; it hears of what comes from now on. */
    public void observe(Observer observer) {
        observers.add(new Progress(observer, new LinkedHashMap<>()));
    }

    /** Removes an observer; it may still hear of a step that has begun. */
    public void remove(Observer observer) {
        observers.removeIf(each -> each.observer().equals(observer));
    }

    /**
     * Returns the view of those layers, the same for equal ones while somebody refers to it. Building it takes time in proportion
     * to the keys of all layers.
     */
    public LayeredView of(Layers layers) {
        LayeredView view = find(layers);
        if (view == null) {
            noteOpened(layers.namespaces());
            synchronized (lock) {
                forgetGone();
                view = find(layers);
                if (view == null) {
                    view = new LayeredView(this, layers);
                    known.put(layers, new ViewReference(view, gone));
                }
            }
        }
        // A new node is about to replay many commits, so its view is built on the first read.
        if (state.get().revision() > 0) {
            view.present();
        }
        return view;
    }

    /** Adds to {@link #opened}, for readers that need no view. */
    public void noteOpened(List<String> layers) {
        if (!opened.contains(layers) && opened.add(opened.size() < OPENED_MAX ? layers : ANY_LAYERS)) {
            onOpened.run();
        }
    }

    /** The lists of layers that were opened since the start, also those that nobody refers to any more. */
    public List<List<String>> opened() {
        return List.copyOf(opened);
    }

    /** Sets what runs when {@link #opened} has grown. It must not block. */
    public void onOpened(Runnable action) {
        onOpened = action;
    }

    private @Nullable LayeredView find(Layers layers) {
        ViewReference reference = known.get(layers);
        return reference == null ? null : reference.get();
    }

    /** The layers of the views that somebody refers to, if they have that namespace. */
    public List<Layers> over(String namespace) {
        return inUse().filter(layers -> layers.namespaces().contains(namespace)).toList();
    }

    /** The namespaces of the views that somebody refers to. */
    public Set<String> namespaces() {
        return inUse().flatMap(layers -> layers.namespaces().stream()).collect(Collectors.toSet());
    }

    private Stream<Layers> inUse() {
        return known.values().stream().filter(one -> !one.refersTo(null)).map(one -> one.layers);
    }

    /** Makes the values of a view that rests, and keeps them up to date from now on. If commits overtake it, it catches up. */
    LayeredValues wake(LayeredView view) {
        LayeredValues made = LayeredValues.of(view.layers(), keyring, state.get());
        while (true) {
            Object seen;
            synchronized (lock) {
                keep(view);
                seen = view.content();
            }
            if (seen instanceof LayeredValues earlier) {
                return earlier; // newer ones would hide a commit from listeners
            }
            State now = state.get();
            made = made.state() == now ? made : made.jumpedTo(now);
            if (view.replace(seen, made)) {
                return made;
            }
        }
    }

    private void keep(LayeredView view) {
        currentOldestFirst.add(Objects.requireNonNull(known.get(view.layers()), "a view that is known"));
        for (int asked = 0; asked < ASKED_MAX && currentOldestFirst.size() > VIEWS_MAX; asked++) {
            ViewReference oldest = currentOldestFirst.iterator().next();
            currentOldestFirst.remove(oldest);
            LayeredView other = oldest.get();
            if (other != null && (other == view || !other.rest())) {
                currentOldestFirst.add(oldest);
            }
        }
        current = List.copyOf(currentOldestFirst);
    }

    /** Under the lock, so that none rests that is followed. */
    void withLock(Runnable action) {
        synchronized (lock) {
            action.run();
        }
    }

    private void forgetGone() {
        for (Reference<?> next = gone.poll(); next != null; next = gone.poll()) {
            ViewReference forgotten = (ViewReference) next;
            currentOldestFirst.remove(forgotten);
            known.remove(forgotten.layers, forgotten);
        }
    }

    @Override
    public void onApplied(State before, Commit commit, State after) {
        List<Candidates> changed = Candidates.changed(before, after);
        List<Candidates> forNode = Candidates.forNode(changed);
        publish(after, steps(view -> view.apply(commit.changes(), changed, after)), observer -> (view, step) -> {
            if (Candidates.keys(forNode, view.layers().namespaces()).isEmpty()) {
                observer.onApplied(view, commit, step);
            } else {
                observer.onCandidates(view, step);
            }
        });
    }

    @Override
    public void onCandidates(State before, State after) {
        List<Candidates> changed = Candidates.changed(before, after);
        publish(after, steps(view -> view.apply(List.of(), changed, after)), observer -> observer::onCandidates);
    }

    @Override
    public void onJumped(State before, State after) {
        publish(after, steps(view -> view.jump(after)), observer -> observer::onJumped);
    }

    /** After an {@code Error} these views get a jump, which begins for each observer at the values that it finished last. */
    private void publish(
            State after,
            Map<LayeredView, LayeredView.Step> steps,
            Function<Observer, BiConsumer<LayeredView, LayeredView.Step>> notification) {
        observers.forEach(each -> steps.forEach(each.unfinished()::putIfAbsent));
        steps.forEach(LayeredView::publish);
        ReplicaObservers.forEach(observers, each -> {
            var observer = notification.apply(each.observer());
            steps.forEach((view, step) -> {
                LayeredValues from = each.unfinished().getOrDefault(view, step).before();
                observer.accept(view, new LayeredView.Step(from, step.after(), step.keys(), step.touched()));
                each.unfinished().remove(view);
            });
            each.unfinished().clear(); // of views that rest by now
            each.observer().onStepEnd(after);
        });
    }

    private Map<LayeredView, LayeredView.Step> steps(Function<LayeredView, LayeredView.@Nullable Step> follower) {
        Map<LayeredView, LayeredView.Step> steps = new LinkedHashMap<>();
        for (ViewReference one : current) {
            LayeredView view = one.get();
            LayeredView.Step step = view == null ? null : follower.apply(view);
            if (step != null) {
                steps.put(view, step);
            }
        }
        return steps;
    }
}
