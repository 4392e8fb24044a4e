package dev.confab.internal.spring.update;

import dev.confab.internal.spring.source.ChangedProperties;
import dev.confab.internal.spring.source.PropertySnapshot;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Finds the beans that a change may touch, by the {@linkplain Updatable#roots roots} of their updates. Confined to one change at a time. */
final class BeanIndex {

    private final Map<String, ContextBeans.Bean> known;
    private final Map<ConfigurationPropertyName, Set<String>> beansByRoot = new HashMap<>();
    private final Map<String, List<ConfigurationPropertyName>> rootsByBean = new HashMap<>();
    private @Nullable PropertySnapshot indexed; // null while the index is incomplete
    private long indexedVersion;

    BeanIndex(Map<String, ContextBeans.Bean> known) {
        this.known = known;
    }

    /**
     * Returns the beans to ask, and brings the index up to date. These are all beans, unless only plain values have changed.
     *
     * @param changed all that changed since the last call
     * @param version changes whenever the known beans do
     */
    Set<String> advance(ChangedProperties changed, long version) {
        PropertySnapshot before = indexed;
        indexed = null; // a shortage may cut this short
        Set<String> beans = new HashSet<>();
        if (before != null && version == indexedVersion && changed.snapshot().hasLayoutOf(before)) {
            beans.addAll(under(ConfigurationPropertyName.EMPTY));
            changed.touched().forEach(name -> beans.addAll(under(name)));
        } else {
            beansByRoot.clear();
            rootsByBean.clear();
            beans.addAll(known.keySet());
        }
        beans.forEach(bean -> index(bean, changed.snapshot()));
        indexedVersion = version;
        indexed = changed.snapshot();
        return beans;
    }

    private Set<String> under(ConfigurationPropertyName root) {
        return beansByRoot.getOrDefault(root, Set.of());
    }

    private void index(String name, PropertySnapshot properties) {
        for (ConfigurationPropertyName root : rootsByBean.getOrDefault(name, List.of())) {
            beansByRoot.computeIfPresent(root, (same, beans) -> beans.remove(name) && beans.isEmpty() ? null : beans);
        }
        ContextBeans.Bean bean = known.get(name);
        List<ConfigurationPropertyName> roots = bean == null
                ? List.of()
                : bean.updates().stream()
                        .flatMap(runner -> runner.target().roots(properties))
                        .distinct()
                        .toList();
        rootsByBean.put(name, roots);
        roots.forEach(root ->
                beansByRoot.computeIfAbsent(root, first -> new HashSet<>()).add(name));
    }
}
