package dev.confab.internal.replica;

import dev.confab.internal.state.Change;
import dev.confab.internal.state.State;
import dev.confab.internal.state.rollout.Candidates;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The values that count in some layers, all of one revision, kept up to date commit by commit, so that a read costs one lookup
 * however many layers there are. {@link #present} is one volatile read, from any thread, but for the first after a rest; see {@link
 * LayeredViews}. The rest is confined to the node loop.
 */
public final class LayeredView {

    private final LayeredViews views;
    private final Layers layers;
    private final AtomicInteger followers = new AtomicInteger();

    /** Its values, or a ticket while it rests. Each step replaces the ticket, so values that have missed one are never shown. */
    private final AtomicReference<Object> content = new AtomicReference<>(new Object());

    /**
     * What a commit did to the values that count.
     *
     * @param keys those whose value that counts is another now; empty where a higher layer hides all that changed
     * @param touched those, and the keys that changed in any layer, hidden or not
     */
    public record Step(LayeredValues before, LayeredValues after, Set<String> keys, Set<String> touched) {}

    LayeredView(LayeredViews views, Layers layers) {
        this.views = views;
        this.layers = layers;
    }

    public Layers layers() {
        return layers;
    }

    /** The values that count now. */
    public LayeredValues present() {
        return content.get() instanceof LayeredValues now ? now : views.wake(this);
    }

    /** Has observers told of its steps from now on. What is {@link #present} is to be read after that. */
    public void follow() {
        views.withLock(followers::incrementAndGet);
    }

    /** Ends what one call of {@link #follow} began. */
    public void unfollow() {
        followers.decrementAndGet();
    }

    Object content() {
        return content.get();
    }

    /** Shows those values, unless it has other content by now. */
    boolean replace(Object seen, LayeredValues values) {
        return content.compareAndSet(seen, values);
    }

    /** Under the lock of the views; returns whether it rests, for nobody follows it. */
    boolean rest() {
        if (followers.get() > 0) {
            return false;
        }
        content.set(new Object());
        return true;
    }

    private @Nullable LayeredValues beforeStep() {
        Object seen = content.updateAndGet(old -> old instanceof LayeredValues ? old : new Object());
        return seen instanceof LayeredValues values ? values : null;
    }

    /** Returns the step for those changes, and the candidates that came or went; null where it rests. */
    @Nullable
    Step apply(List<Change> changes, List<Candidates> candidates, State after) {
        LayeredValues before = beforeStep();
        if (before == null) {
            return null;
        }
        Set<String> touched = layers.touchedBy(changes, candidates);
        Set<String> changed = new TreeSet<>();
        LayeredValues next = before.after(after, touched, changed);
        touched.addAll(changed); // a list hides other keys than its own
        return new Step(before, next, changed, touched);
    }

    /** Returns the step to that state, without changed keys; null if the view is inactive. */
    @Nullable
    Step jump(State after) {
        LayeredValues before = beforeStep();
        return before == null ? null : new Step(before, before.jumpedTo(after), Set.of(), Set.of());
    }

    void publish(Step step) {
        replace(step.before(), step.after()); // unless it has rested since
    }

    /** The layers; values stay out of logs. */
    @Override
    public String toString() {
        return layers.toString();
    }
}
