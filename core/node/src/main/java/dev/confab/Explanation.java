package dev.confab;

import dev.confab.internal.local.ReadPath;
import dev.confab.internal.node.Instance;
import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.replica.LayeredView;
import dev.confab.internal.replica.Layers;
import dev.confab.internal.replica.RecentCommit;
import dev.confab.internal.state.Commit;
import dev.confab.model.VersionedValue;
import dev.confab.rollout.RolloutStatus;
import dev.confab.settings.Rejection;
import dev.confab.watch.Told;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Where the value of one key comes from, since when, and who was told. All of one revision, but for what listeners were told.
 * Immutable.
 *
 * @param key the key
 * @param effective what counts; absent where no layer has the key, or another has the whole list
 * @param layers what each layer that has the key holds, the highest first
 * @param told what the listeners on that key, and those of settings that it decides on, were told last
 * @param rejections the settings that do not take the present value of the key, and why
 * @param rollouts the open ones that have a candidate for the key. If this node shows it, it is {@code effective}, with version 0; {@code
 *     layers} has the stable values
 * @param unreadable why this node cannot decrypt the stored value that counts, and what to do; absent if it can, or the value is not
 *     sealed. Then {@code effective} has the sealed text, or the last value that this node could read
 */
public record Explanation(
        String key,
        Optional<Held> effective,
        List<Held> layers,
        List<Told> told,
        List<Rejection> rejections,
        List<RolloutStatus> rollouts,
        Optional<String> unreadable) {

    /**
     * What one layer holds. Immutable.
     *
     * @param layer the namespace, or {@code overrides}
     * @param value the sealed text if this node cannot decrypt it
     * @param version of the key; 0 where it is overridden in this process
     * @param revision the commit that wrote it; 0 likewise
     * @param commit who wrote it, and when; absent where this node does not remember the commit
     */
    public record Held(String layer, String value, long version, long revision, Optional<Written> commit) {

        /** Everything but the value, which stays out of logs. */
        @Override
        public String toString() {
            return layer + "@" + version + " (revision " + revision + ")"
                    + commit.map(written -> " by " + written.author() + " at " + written.committed() + ", here at "
                                    + written.arrived()
                                    + (written.reason().isEmpty() ? "" : ", because: " + written.reason()))
                            .orElse("");
        }
    }

    /**
     * The commit that wrote a value. Immutable.
     *
     * @param author who asked for it
     * @param reason why; may be empty
     * @param committed when, by the log's time
     * @param arrived when it reached this node, by its own clock
     */
    public record Written(String author, String reason, Instant committed, Instant arrived) {}

    public Explanation {
        layers = List.copyOf(layers);
        told = List.copyOf(told);
        rejections = List.copyOf(rejections);
        rollouts = List.copyOf(rollouts);
    }

    static Explanation of(Instance instance, Layers layers, String key) {
        LayeredView view = instance.reads().views().of(layers);
        LayeredValues present = view.present();
        List<Held> held = new ArrayList<>();
        String spelled = layers.isPlain()
                ? key
                : Objects.requireNonNullElse(present.keys().supplier(key), key);
        present.stable().forEachLayer(spelled, (layer, value) -> held.add(held(instance, layer, value)));
        Optional<Held> effective = Optional.ofNullable(present.counting(spelled))
                .map(counting -> held(
                        instance,
                        present.layerNameOf(counting),
                        present.values().get(counting).orElseThrow()));
        List<Told> told = new ArrayList<>(
                instance.reads().watches().told(layers.namespaces().get(0), view, key));
        told.addAll(instance.reads().settings().told(view, key));
        List<Rejection> rejections = instance.reads().settings().rejected(view, key);
        List<RolloutStatus> rollouts = instance.asNode()
                .map(member ->
                        member.rollouts().statuses().ofKey(present.state().stable(), layers.namespaces(), spelled))
                .orElse(List.of());
        return new Explanation(
                key, effective, held, told, rejections, rollouts, whyUnreadable(instance, present.stable(), spelled));
    }

    private static Optional<String> whyUnreadable(Instance instance, LayeredValues stable, String key) {
        String namespace = stable.sealedNamespaceOf(key);
        String counting = stable.counting(key);
        if (namespace == null || counting == null) {
            return Optional.empty();
        }
        ReadPath reads = instance.reads();
        return stable.failure(key)
                .map(Throwable::getMessage)
                .or(() -> reads.unopened(namespace, counting)
                        .map(stored -> reads.keyring().failure(namespace, counting, stored.value()))
                        .map(failure -> failure.getMessage() + "; this node keeps the last good value"));
    }

    private static Held held(Instance instance, String namespace, VersionedValue value) {
        return new Held(
                namespace,
                value.value(),
                value.version(),
                value.revision(),
                instance.recentCommit(value.revision()).map(Explanation::written));
    }

    private static Written written(RecentCommit recent) {
        Commit commit = recent.commit();
        return new Written(commit.author(), commit.reason(), commit.time(), recent.arrived());
    }

    /** Layers, rollouts, listeners and rejections, a line each, without values. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(key);
        text.append(layers.isEmpty() ? "\n  has no value in any layer" : "");
        layers.forEach(held -> text.append("\n  ").append(held));
        unreadable().ifPresent(why -> text.append("\n  ").append(why));
        rollouts.forEach(one ->
                text.append("\n  has a candidate in ").append(one).append("; ").append(one.localState()));
        told.forEach(one -> text.append("\n  told ").append(one));
        rejections.forEach(one -> text.append("\n  ").append(one));
        return text.toString();
    }
}
