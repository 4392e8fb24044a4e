package dev.confab.internal.format;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The profiles that count for a file: those of the caller, or else what the file says in {@code spring.profiles.active}, with what it
 * includes and with groups, as in Spring Boot. Only documents without a condition can say so. Confined to one thread.
 */
final class ActiveProfiles {

    private final SourceText source;
    private final Map<String, Scalar> values;
    private final Set<String> profiles = new LinkedHashSet<>();

    private ActiveProfiles(SourceText source, Map<String, Scalar> values) {
        this.source = source;
        this.values = values;
    }

    /**
     * @param plain the documents without a condition
     * @param given those of the caller; none means that the file may say
     */
    static Set<String> of(SourceText source, List<Map<String, Scalar>> plain, Set<String> given) {
        List<Map<String, Scalar>> said = plain.stream()
                .map(ActiveProfiles::aboutProfiles)
                .filter(document -> !document.isEmpty())
                .toList();
        ActiveProfiles active = new ActiveProfiles(source, Overlay.of(source, said));
        active.profiles.addAll(given);
        if (given.isEmpty()) {
            active.add(SpringKeys.list(active.values, SpringKeys.ACTIVE));
        }
        said.forEach(document -> active.add(SpringKeys.list(document, SpringKeys.INCLUDE)));
        if (active.profiles.isEmpty()) {
            active.add(SpringKeys.list(active.values, SpringKeys.DEFAULT));
        }
        if (active.profiles.isEmpty()) {
            active.profiles.add("default");
        }
        active.addGroups();
        return active.profiles;
    }

    private static Map<String, Scalar> aboutProfiles(Map<String, Scalar> document) {
        Map<String, Scalar> said = new LinkedHashMap<>(document);
        said.keySet().removeIf(key -> !SpringKeys.isAboutProfiles(key));
        return said;
    }

    private void addGroups() {
        Map<String, Map<String, Scalar>> groups = new HashMap<>();
        values.forEach((key, value) -> {
            if (SpringKeys.isIn(key, SpringKeys.GROUP)) {
                groups.computeIfAbsent(SpringKeys.groupName(key), any -> new LinkedHashMap<>())
                        .put(key, value);
            }
        });
        Deque<String> open = new ArrayDeque<>(profiles);
        while (!open.isEmpty()) {
            Map<String, Scalar> group = groups.remove(open.remove());
            if (group != null) {
                group.values().forEach(value -> SpringKeys.split(value).forEach(member -> open.add(name(member))));
                profiles.addAll(open);
            }
        }
    }

    private void add(List<Scalar> names) {
        names.forEach(name -> profiles.add(name(name)));
    }

    private String name(Scalar name) {
        if (!ProfileExpression.isName(name.text()) || name.text().contains("${")) {
            throw source.failure(
                    name.at(),
                    "expected the name of a profile, found something else; remove it, and name the profiles where the"
                            + " file is imported");
        }
        return name.text();
    }
}
