package dev.confab.internal.spring.source;

import dev.confab.internal.replica.Hider;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Finds the keys that a property source above Confab hides from the beans of one context. That depends on how a bean asks: {@code
 * POOL_MAX_SIZE} hides {@code pool.maxSize} from a properties bean, but not from {@code ${pool.maxSize}}. Confined to one thread.
 */
public final class HiddenProperties {

    private final List<HigherSource> sources;
    private final Set<String> stems;
    private final List<BoundNames> beans = new ArrayList<>();
    private final Map<ConfigurationPropertyName, List<String>> placeholders = new HashMap<>();

    public HiddenProperties(List<PropertyReader> readers, PropertySnapshot properties) {
        this.sources = properties.higherSources();
        this.stems = sources.stream()
                .flatMap(source -> source.keys().stream())
                .map(HiddenProperties::stem)
                .collect(Collectors.toSet());
        for (PropertyReader reader : readers) {
            if (reader instanceof BoundNames bean) {
                beans.add(bean);
            } else if (reader instanceof ValueExpression value) {
                PropertySnapshot.placeholdersIn(value.text())
                        .forEach(name -> placeholders
                                .computeIfAbsent(ChangedProperties.nameOf(name), first -> new ArrayList<>())
                                .add(name));
            }
        }
    }

    public Map<String, Hider> among(Collection<String> keys) {
        Map<String, Hider> hiders = new HashMap<>();
        keys.forEach(key -> hiderOf(key).ifPresent(hider -> hiders.put(key, hider)));
        return hiders;
    }

    /** Returns the highest source that one of the key's readers finds. */
    Optional<Hider> hiderOf(String key) {
        if (!stems.contains(stem(key))) {
            return Optional.empty();
        }
        List<Function<HigherSource, Optional<Hider>>> lookups = lookups(key);
        return sources.stream()
                .flatMap(source -> lookups.stream().flatMap(lookup -> lookup.apply(source).stream()))
                .findFirst();
    }

    /** A key without a known reader is looked up as a properties bean would. */
    private List<Function<HigherSource, Optional<Hider>>> lookups(String key) {
        ConfigurationPropertyName name = ChangedProperties.nameOf(key);
        List<Function<HigherSource, Optional<Hider>>> lookups = new ArrayList<>();
        placeholders.getOrDefault(name, List.of()).forEach(text -> lookups.add(source -> source.forPlaceholder(text)));
        beans.stream()
                .flatMap(bean -> bean.spellingOf(name).stream())
                .forEach(spelling -> lookups.add(source -> source.forBinder(spelling)));
        if (lookups.isEmpty() && !name.isEmpty()) {
            lookups.add(source -> source.forBinder(ChangedProperties.nameOf(DataObjectPropertyName.toDashedForm(key))));
        }
        return lookups;
    }

    /** The letters before the first digit. They are equal in all spellings of a key and in all items of a list, so few keys need a lookup. */
    private static String stem(String key) {
        StringBuilder letters = new StringBuilder();
        key.codePoints()
                .takeWhile(c -> !Character.isDigit(c))
                .filter(Character::isLetter)
                .forEach(letters::appendCodePoint);
        return letters.toString().toLowerCase(Locale.ROOT);
    }
}
