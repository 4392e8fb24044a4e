package dev.confab.internal.quarkus;

import dev.confab.internal.replica.Hider;
import dev.confab.internal.text.Passwords;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.common.utils.StringUtil;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Finds what Quarkus reads instead of stored keys: a source above Confab, or a key that is the same property in an active profile. */
final class Hiders {

    private Hiders() {}

    /** Returns what hides each key that counts in the layers. Runs the application's sources. */
    static Map<String, Hider> find(Sources sources, Offer offer, Snapshot accepted) {
        Trial trial = new Trial(sources, accepted);
        Map<String, Hider> hiders = new HashMap<>(offer.hidden());
        Map<String, Optional<Hider>> asOneText = new HashMap<>();
        offer.snapshot()
                .properties()
                .forEach(property -> asOneText
                        .computeIfAbsent(PropertyNames.withoutIndexes(property.name()), name -> above(trial, name))
                        .or(() -> property.name().contains("[") ? above(trial, property.name()) : Optional.empty())
                        .ifPresent(hider -> hiders.put(property.key(), hider)));
        return hiders;
    }

    private static Optional<Hider> above(Trial trial, String name) {
        return Optional.ofNullable(trial.unresolved(name))
                .filter(ConfabSource::isAbove)
                .map(Hiders::of);
    }

    private static Hider of(ConfigValue value) {
        String name = value.getNameProfiled();
        return switch (String.valueOf(value.getSourceName())) {
            case "EnvConfigSource" ->
                new Hider(
                        Hider.Kind.VARIABLE,
                        StringUtil.replaceNonAlphanumericByUnderscores(name).toUpperCase(Locale.ROOT));
            case "SysPropConfigSource" -> new Hider(Hider.Kind.SYSTEM_PROPERTY, name);
            default -> new Hider(Hider.Kind.PROPERTY_SOURCE, Passwords.masked(String.valueOf(value.getSourceName())));
        };
    }
}
