package dev.confab.internal.quarkus;

import dev.confab.internal.replica.Hider;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.text.Passwords;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** Finds the keys that are not rejected, but have no effect, also after a restart. Used once. */
final class IneffectiveKeys {

    private final Sources sources;
    private final Offer start;
    private final Offer offer;
    private final Snapshot accepted;
    private final Trial trial;
    private final Map<String, String> reasons = new TreeMap<>();

    IneffectiveKeys(Sources sources, Offer start, Offer offer, Snapshot accepted) {
        this.sources = sources;
        this.start = start;
        this.offer = offer;
        this.accepted = accepted;
        this.trial = new Trial(sources, accepted);
    }

    /**
     * Returns the reason for each key.
     *
     * @param read the groups that the application looks up
     */
    Map<String, String> find(FixedKeys fixedKeys, SmallRyeConfig config, Set<String> read) {
        offer.fixed().stream()
                .filter(property -> !fixedKeys.isInEffect(property, config))
                .forEach(property -> reasons.put(
                        property.key(), fixedKeys.reason(property.name()).orElseThrow()));
        addLevels(config);
        addHidden();
        addOverridden();
        addMisspelled(read);
        addReadTooEarly();
        return reasons;
    }

    private void addLevels(SmallRyeConfig config) {
        accepted.properties()
                .filter(property -> LogLevels.isLevel(property.name()))
                .forEach(property -> {
                    Boolean isBelow = trial.run(given -> LogLevels.isBelowMinimum(
                                    property.name(), given.getValue(property.name(), String.class), config))
                            .value();
                    if (Boolean.TRUE.equals(isBelow)) {
                        reasons.put(property.key(), "it needs a build with a lower quarkus.log.min-level");
                    }
                });
    }

    /** Files often have a key with and without a profile, so only a later change of the weaker one is a surprise. */
    private void addHidden() {
        offer.hidden().forEach((key, winner) -> {
            if (winner.kind() == Hider.Kind.KEY && isChanged(key) && revision(key) > revision(winner.name())) {
                reasons.put(key, winner + " hides it");
            }
        });
    }

    private void addOverridden() {
        accepted.properties().filter(property -> isChanged(property.key())).forEach(property -> {
            ConfigValue value = trial.unresolved(property.name());
            if (value != null && ConfabSource.isAbove(value) && !property.text().equals(value.getValue())) {
                reasons.put(property.key(), Passwords.masked(value.getSourceName()) + " overrides it");
            }
        });
    }

    /** To Confab and Spring, {@code maxItems} is {@code max-items}, but not to SmallRye. */
    private void addMisspelled(Set<String> read) {
        Map<String, String> spellings = new HashMap<>();
        read.forEach(group -> spellings.put(KeyGroups.uniform(group), group));
        Set<String> taken = Snapshot.keys(read.stream(), accepted);
        accepted.properties()
                .filter(property -> !taken.contains(property.key()))
                .forEach(property -> {
                    String spelling = spellings.get(KeyGroups.uniform(PropertyNames.group(property.name())));
                    if (spelling != null) {
                        reasons.put(property.key(), "the application reads it only as " + spelling);
                    }
                });
    }

    private void addReadTooEarly() {
        Trial files = new Trial(sources, Snapshot.EMPTY);
        for (String name : StaticReads.names()) {
            Trial.Result<String> now = trial.resolve(name);
            if (!Objects.equals(now.value(), files.resolve(name).value())) {
                Snapshot.keys(now.read().stream(), accepted)
                        .forEach(
                                key -> reasons.put(
                                        key,
                                        "static initialization reads it before Confab starts; read it from a Provider at each use"));
            }
        }
    }

    private boolean isChanged(String key) {
        return !Objects.equals(offer.values().value(key), start.values().value(key));
    }

    private long revision(String key) {
        return Objects.requireNonNull(offer.values().values().lookup(key)).revision();
    }
}
