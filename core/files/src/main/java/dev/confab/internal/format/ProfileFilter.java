package dev.confab.internal.format;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Picks the documents whose {@code spring.config.activate.on-profile} is absent or matches, and lays them over each other in file
 * order. What tells the reader which documents apply is no configuration and not part of the result. Other conditions ({@code
 * on-cloud-platform}), the long gone {@code spring.profiles} and {@code spring.config.import} are refused: a file that depends on what
 * nobody here knows must not be half applied. Confined to one thread.
 */
public final class ProfileFilter {

    private final SourceText source;

    private ProfileFilter(SourceText source) {
        this.source = source;
    }

    public static Map<String, String> apply(SourceText source, List<Document> documents, Set<String> profiles) {
        Map<String, String> result = new LinkedHashMap<>();
        scalars(source, documents, profiles).forEach((key, value) -> {
            result.put(key, value.text());
            source.check("keysMax", source.limits().keysMax(), result.size(), value.at());
        });
        return result;
    }

    static Map<String, Scalar> scalars(SourceText source, List<Document> documents, Set<String> profiles) {
        ProfileFilter filter = new ProfileFilter(source);
        return Overlay.of(
                source,
                filter.active(documents, profiles).stream()
                        .map(document -> filter.configuration(document.values()))
                        .toList());
    }

    /** The documents that apply, in file order. */
    static List<Document> active(SourceText source, List<Document> documents, Set<String> profiles) {
        return new ProfileFilter(source).active(documents, profiles);
    }

    /** The profiles that conditions name, and those that have a group. */
    public static Set<String> named(List<Document> documents) {
        Set<String> names = new TreeSet<>();
        for (Document document : documents) {
            SpringKeys.list(document.values(), SpringKeys.ON_PROFILE)
                    .forEach(expression -> names.addAll(ProfileExpression.names(expression.text())));
            document.values().keySet().stream()
                    .filter(key -> SpringKeys.isIn(key, SpringKeys.GROUP))
                    .forEach(key -> names.add(SpringKeys.groupName(key)));
        }
        return names;
    }

    private List<Document> active(List<Document> documents, Set<String> profiles) {
        List<Map<String, Scalar>> plain = new ArrayList<>();
        for (Document document : documents) {
            if (conditions(document.values()).isEmpty()) {
                plain.add(document.values());
            } else {
                document.values().forEach(this::requireNothingAboutProfiles);
            }
        }
        Set<String> active = ActiveProfiles.of(source, plain, profiles);
        return documents.stream()
                .filter(document -> isActive(conditions(document.values()), active))
                .toList();
    }

    private List<Scalar> conditions(Map<String, Scalar> document) {
        document.forEach((key, value) -> {
            if (SpringKeys.isCondition(key) && !SpringKeys.isIn(key, SpringKeys.ON_PROFILE)) {
                throw source.failure(
                        value.at(), "expected spring.config.activate.on-profile as the only condition, found " + key);
            }
        });
        return SpringKeys.list(document, SpringKeys.ON_PROFILE);
    }

    private void requireNothingAboutProfiles(String key, Scalar value) {
        if (SpringKeys.isAboutProfiles(key)) {
            throw source.failure(
                    value.at(), "expected " + key + " in a document without a condition, found it below one");
        }
    }

    private boolean isActive(List<Scalar> conditions, Set<String> active) {
        boolean isMatched = conditions.isEmpty();
        for (Scalar expression : conditions) {
            // Every one is looked at: a bad one is never hidden behind a match.
            isMatched |= matches(expression, active);
        }
        return isMatched;
    }

    private boolean matches(Scalar expression, Set<String> active) {
        if (expression.text().contains("${")) {
            throw source.failure(expression.at(), "expected a profile expression, found a placeholder");
        }
        try {
            return ProfileExpression.matches(expression.text(), active);
        } catch (IllegalArgumentException e) {
            throw source.failure(expression.at(), String.valueOf(e.getMessage()));
        }
    }

    private Map<String, Scalar> configuration(Map<String, Scalar> document) {
        Map<String, Scalar> configuration = new LinkedHashMap<>();
        document.forEach((key, value) -> {
            if (SpringKeys.isIn(key, SpringKeys.IMPORT)) {
                throw source.failure(
                        value.at(),
                        "expected all configuration in this file, found " + key
                                + "; remove it and import the other file by itself");
            }
            if (!SpringKeys.isDirective(key)) {
                configuration.put(key, value);
            }
        });
        return configuration;
    }
}
