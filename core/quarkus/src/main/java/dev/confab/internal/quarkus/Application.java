package dev.confab.internal.quarkus;

import dev.confab.Confab;
import dev.confab.LayeredMap;
import dev.confab.internal.framework.RestartKeys;
import dev.confab.internal.local.BeanContainer;
import dev.confab.internal.local.ReadPath;
import dev.confab.internal.node.NodeAccess;
import dev.confab.internal.replica.Hider;
import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.replica.LayeredView;
import dev.confab.internal.replica.Layers;
import dev.confab.internal.settings.BeanRejections;
import dev.confab.internal.settings.SettingHub;
import dev.confab.internal.state.rollout.RestartMark;
import dev.confab.internal.usage.HiddenKeys;
import dev.confab.internal.watch.SelfReportingListener;
import dev.confab.quarkus.PropertiesChangedEvent;
import dev.confab.settings.Flags;
import dev.confab.watch.Delivery;
import dev.confab.watch.Watch;
import io.quarkus.runtime.ExecutionMode;
import io.smallrye.config.ConfigMappings.ConfigClass;
import io.smallrye.config.DefaultValuesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies the changes that a {@link ChangeCheck} accepts, and reports rejections and pending restarts to the node. Updates run in a
 * listener, so the node waits for them. Thread-safe.
 */
final class Application implements BeanContainer {

    private enum Phase {
        STARTING,
        /** A use has refused a value of the start, and that is reported. */
        REFUSED,
        FOLLOWING,
        STOPPING
    }

    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();
    private final Confab confab;
    private final LayeredMap layers;
    private final LayeredView view;
    private final SettingHub settings;
    private final BeanRejections rejections;
    private final Sources sources;
    private final PropertyNames names;
    private final FixedKeys fixedKeys;
    private final Offer initial;
    private final PendingKeys pendingKeys;
    private final RestartKeys restartKeys;
    private final Map<ConfigClass, AtomicReference<Object>> instances = new ConcurrentHashMap<>();
    private final List<Use> uses = new ArrayList<>(); // guarded by this, as the next three
    private final Set<String> unannounced = new HashSet<>();
    private Verdict atStart = Verdict.NONE;
    private Offer offer;
    private volatile Verdict verdict = Verdict.NONE;
    private volatile List<PendingRestart> restarts = List.of();
    private volatile Map<String, Hider> hiders = Map.of();
    private volatile Phase phase = Phase.STARTING;

    /** @param buildDefaults see {@link FixedKeys} */
    Application(Confab confab, LayeredMap layers, Sources sources, Map<String, String> buildDefaults) {
        ReadPath reads = NodeAccess.CONFAB.get().instance(confab).reads();
        this.confab = confab;
        this.layers = layers;
        this.view = reads.views().of(new Layers(List.of(), layers.namespaces()));
        this.settings = reads.settings();
        this.rejections = settings.beans();
        this.sources = sources;
        this.names = new PropertyNames(sources.profiles(), NamePatterns.of(sources.mappings()));
        this.fixedKeys = new FixedKeys(buildDefaults, names);
        this.initial = new Offer(view.present(), names, fixedKeys);
        this.offer = initial;
        this.pendingKeys = new PendingKeys(sources);
        this.restartKeys = new RestartKeys(initial.values(), NodeStarter.LOG);
        reads.beans().add(this);
    }

    Confab confab() {
        return confab;
    }

    Flags flags() {
        return layers;
    }

    /** Gives the values of the start to the configuration that is being built. Mappings that are not injected are uses too. */
    void attach(List<Use> injected, UnaryOperator<String> toExpression) {
        LogMask.hideSealed(initial.values());
        sources.confabSource()
                .activate(new ConfabSource.Setup(
                        names,
                        new DefaultValuesConfigSource(sources.builder().getDefaultValues(), "defaults", 0),
                        toExpression));
        Stream<Use> others = sources.mappings().stream()
                .filter(mapping -> injected.stream().noneMatch(use -> mapping.equals(use.mapping())))
                .map(mapping -> Use.ofMapping(mapping, Timing.AT_START));
        addUses(Stream.concat(injected.stream(), others).toList());
        sources.allowUnknown(initial.snapshot(), names);
    }

    /** Only during the start, which fails if one of them refuses a value of Confab. */
    synchronized void addUses(List<Use> more) {
        Verdict checked = new ChangeCheck(sources, Verdict.NONE, initial).run(more);
        if (!checked.failures().isEmpty()) {
            phase = Phase.REFUSED;
            rejections.replace(this, initial.values(), checked.failures());
            throw new StartFailure(confab, layers, initial.values()).refusing(checked.failures());
        }
        uses.addAll(more);
        atStart = checked.and(atStart);
        publish(atStart);
    }

    /** Begins to take changes. The observers get a listener of their own, so that they delay no update. */
    synchronized void follow(SmallRyeConfig config, Consumer<PropertiesChangedEvent> observers) {
        report(config);
        HiddenKeys.log(NodeStarter.LOG, hiders);
        listen(() -> update(config));
        listen(() -> takeEvent(config).ifPresent(event -> {
            settings.blockingWait().await(); // the event may name changes that are newer than the listener's revision
            observers.accept(event);
        }));
        update(config);
        phase = Phase.FOLLOWING;
    }

    /** Holds the last good instance of a mapping, and notes whether the calling code may keep that. */
    @Nullable
    AtomicReference<Object> instance(ConfigClass mapping) {
        pendingKeys.onRead(mapping, verdict);
        return instances.get(mapping);
    }

    void stopFollowing() {
        if (phase == Phase.FOLLOWING) {
            phase = Phase.STOPPING;
        }
    }

    /** If the start has failed, any value that the application has read may be the cause. */
    void close() {
        try (confab) {
            if (!isStarted() && phase != Phase.REFUSED) {
                LogMask.hideInFailure(initial.values());
                FileValues files = new FileValues(sources);
                Snapshot given = initial.snapshot();
                Set<String> suspects = Snapshot.keys(
                        groupsRead().stream().filter(group -> files.differs(group, given, Snapshot.EMPTY)), given);
                initial.removed(groupsRead()::contains).forEach(suspects::add);
                rejections.failRollouts(
                        view.present(),
                        Stream.concat(suspects.stream(), groupsRead().stream()).toList(),
                        "its start failed");
                new StartFailure(confab, layers, initial.values()).logSuspects(suspects);
            }
        }
    }

    private void listen(Runnable action) {
        layers.listen(Watch.namespace().mode(Delivery.LATEST), (SelfReportingListener) event -> {
            ClassLoader outer = Thread.currentThread().getContextClassLoader();
            Thread.currentThread().setContextClassLoader(loader);
            try {
                action.run();
            } finally {
                Thread.currentThread().setContextClassLoader(outer);
            }
        });
    }

    private synchronized Optional<PropertiesChangedEvent> takeEvent(SmallRyeConfig config) {
        update(config);
        PropertiesChangedEvent event = new PropertiesChangedEvent(unannounced);
        unannounced.clear();
        return event.keys().isEmpty() || phase == Phase.STOPPING ? Optional.empty() : Optional.of(event);
    }

    @SuppressWarnings("ReferenceEquality")
    private synchronized void update(SmallRyeConfig config) {
        LayeredValues now = view.present();
        if (now == offer.values() || phase == Phase.STOPPING) {
            return;
        }
        LogMask.hideSealed(now);
        Offer next = new Offer(now, names, fixedKeys);
        Verdict before = verdict;
        Verdict checked = new ChangeCheck(sources, before, next).run(uses);
        ConsistentReads.change(() -> {
            publish(checked);
            var unused =
                    config.getLatestPropertyNames(); // renews SmallRye's cache, through which it finds lists and maps
        });
        offer = next;
        unannounced.addAll(checked.changed());
        rejections.replace(this, now, checked.failures());
        LogLevels.update(before, checked, config);
        report(config);
    }

    private void publish(Verdict next) {
        sources.confabSource().publish(next.accepted());
        next.instances()
                .forEach((mapping, instance) -> instances
                        .computeIfAbsent(mapping, any -> new AtomicReference<>(instance))
                        .set(instance));
        verdict = next;
    }

    private void report(SmallRyeConfig config) {
        Map<String, SortedSet<String>> keys = pendingKeys.find(atStart, verdict);
        new IneffectiveKeys(sources, initial, offer, verdict.accepted())
                .find(fixedKeys, config, groupsRead())
                .forEach(
                        (key, reason) -> keys.computeIfAbsent(RestartMark.withoutEffect(reason), any -> new TreeSet<>())
                                .add(key));
        restarts = restartKeys.update(keys, offer.values());
        hiders = Hiders.find(sources, offer, verdict.accepted());
    }

    /** The groups that the application looks up. */
    private Set<String> groupsRead() {
        return Stream.concat(sources.confabSource().reads().groups().stream(), verdict.read())
                .collect(Collectors.toSet());
    }

    @Override
    public Predicate<String> binds(String namespace) {
        int layer = layers.namespaces().indexOf(namespace);
        if (layer < 0) {
            return key -> false;
        }
        Set<String> read = groupsRead();
        Snapshot accepted = verdict.accepted();
        return key -> {
            String name = names.property(key);
            String group = PropertyNames.group(name);
            Snapshot.Group present = accepted.groups().get(group);
            return present == null
                    ? (read.contains(group) || names.isEntry(name))
                            && fixedKeys.reason(name).isEmpty()
                    : read.contains(group) && present.rank() >= names.rank(layer, key);
        };
    }

    /** Only for stored keys. The node itself knows those that a higher layer has too. */
    @Override
    public Map<String, Hider> hiders(String namespace, Collection<String> keys) {
        int layer = layers.namespaces().indexOf(namespace);
        if (layer < 0) {
            return Map.of();
        }
        LayeredValues values = view.present();
        Map<String, Hider> found = new HashMap<>(hiders);
        found.keySet().retainAll(Set.copyOf(keys));
        found.entrySet()
                .removeIf(key -> !key.getValue().kind().isOutsideConfab() && values.layerOf(key.getKey()) != layer);
        return found;
    }

    @Override
    public List<PendingRestart> pendingRestarts() {
        return restarts;
    }

    /** A start can still fail after the {@code StartupEvent}, as when Quarkus opens its port. */
    @Override
    public boolean isStarted() {
        return (phase == Phase.FOLLOWING || phase == Phase.STOPPING)
                && ExecutionMode.current() != ExecutionMode.RUNTIME_INIT;
    }

    @Override
    public boolean isAcceptingTraffic() {
        return isStarted() && phase != Phase.STOPPING;
    }
}
