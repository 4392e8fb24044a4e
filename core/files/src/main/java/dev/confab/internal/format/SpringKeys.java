package dev.confab.internal.format;

import dev.confab.internal.state.KeyGroups;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** How Spring Boot merges keys, and which ones it treats specially; those may be written loosely ({@code onProfile}, {@code ON_PROFILE}). */
public final class SpringKeys {

    static final String ACTIVATE = "spring.config.activate";
    static final String ON_PROFILE = ACTIVATE + ".onprofile";
    static final String IMPORT = "spring.config.import";
    static final String ACTIVE = "spring.profiles.active";
    static final String INCLUDE = "spring.profiles.include";
    static final String DEFAULT = "spring.profiles.default";
    static final String GROUP = "spring.profiles.group";

    private static final String LEGACY = "spring.profiles";
    private static final Pattern INDEX = Pattern.compile("\\[\\d+]$");
    private static final Pattern BRACKETED = Pattern.compile("\\[[^\\[\\]]*]");

    /** In uniform spelling. Other keys below {@code logging} may be the application's own. */
    private static final Pattern READ_EARLY =
            Pattern.compile("logging\\.(charset|console|file|log4j2|logback|pattern|structured|threshold)\\..+"
                    + "|logging\\.(config|exceptionconversionword|includeapplication(name|group)|registershutdownhook)"
                    + "|spring\\.output\\.ansi\\..+|spring\\.application\\.json"
                    + "|spring\\.config\\.(name|location|additionallocation|onnotfound)(\\.\\d+)?");

    private SpringKeys() {}

    /**
     * Returns what Spring binds from these sources, without directives. The strongest source that has a key supplies it, in whatever
     * spelling. A list, which needs a {@code [0]}, comes whole from one source; maps merge. The keys of a stronger source come first.
     */
    public static Map<String, String> merged(List<Map<String, String>> strongestFirst) {
        KeyGroups groups = KeyGroups.of(strongestFirst.stream().map(Map::keySet).toList());
        Map<String, String> merged = new LinkedHashMap<>();
        Map<String, List<String>> spellings = new HashMap<>();
        Set<String> lists = new HashSet<>();
        for (Map<String, String> source : strongestFirst) {
            Map<String, String> own = new LinkedHashMap<>(source);
            own.keySet().removeIf(key -> isDirective(key) || lists.contains(groups.of(key)) || isAmong(key, spellings));
            Set<String> maps = groups.withoutFirst(own.keySet()).keySet();
            for (String key : own.keySet()) {
                spellings
                        .computeIfAbsent(KeyGroups.uniform(key), any -> new ArrayList<>())
                        .add(key);
                String group = groups.of(key);
                if (groups.isList(group) && !maps.contains(group)) {
                    lists.add(group);
                }
            }
            merged.putAll(own);
        }
        return merged;
    }

    /** Whether Spring Boot reads {@code key} before Confab's property source is there. True for directives too. */
    public static boolean isTooLate(String key) {
        return isDirective(key) || READ_EARLY.matcher(KeyGroups.uniform(key)).matches();
    }

    /** Whether {@code key} says whether its document applies, so that no file can hold it as configuration. */
    public static boolean isCondition(String key) {
        String canonical = canonical(key);
        return isIn(canonical, ACTIVATE) || canonical.equals(LEGACY) || canonical.equals(LEGACY + "[0]");
    }

    /** Whether {@code key} tells how to read the file, and so is no configuration. */
    public static boolean isDirective(String key) {
        return isCondition(key) || isAboutProfiles(key) || isIn(key, IMPORT);
    }

    /** Whether {@code key} says which profiles are active. */
    static boolean isAboutProfiles(String key) {
        String canonical = canonical(key);
        return isIn(canonical, ACTIVE)
                || isIn(canonical, INCLUDE)
                || isIn(canonical, DEFAULT)
                || isIn(canonical, GROUP);
    }

    /** Whether {@code key} is {@code name}, or an element of it, or below it. */
    static boolean isIn(String key, String name) {
        String canonical = canonical(key);
        return canonical.startsWith(name)
                && (canonical.length() == name.length() || ".[".indexOf(canonical.charAt(name.length())) >= 0);
    }

    /** The list under that name, written as one text with commas or as elements; empty if there is none. */
    static List<Scalar> list(Map<String, Scalar> values, String name) {
        List<Scalar> elements = new ArrayList<>();
        for (Map.Entry<String, Scalar> entry : values.entrySet()) {
            String canonical = canonical(entry.getKey());
            if (canonical.equals(name)) {
                return split(entry.getValue());
            }
            if (canonical.startsWith(name + "[")) {
                elements.add(entry.getValue());
            }
        }
        return elements;
    }

    /** The profile whose group that key is, or is an element of: {@code eu} for {@code spring.profiles.group.eu[0]}. */
    static String groupName(String key) {
        String name = withoutIndex(key).substring(GROUP.length());
        return name.startsWith("[") ? name.substring(1, name.length() - 1) : name.substring(Math.min(1, name.length()));
    }

    static String withoutIndex(String key) {
        return INDEX.matcher(key).replaceFirst("");
    }

    static List<Scalar> split(Scalar value) {
        List<Scalar> parts = new ArrayList<>();
        if (!value.text().isEmpty()) {
            for (String part : value.text().split(",", -1)) {
                parts.add(new Scalar(part.trim(), value.at()));
            }
        }
        return parts;
    }

    /** Spring compares names in brackets exactly: {@code units[mW]} is not {@code units[MW]}. */
    private static boolean isAmong(String key, Map<String, List<String>> spellings) {
        List<String> names = bracketed(key);
        return spellings.getOrDefault(KeyGroups.uniform(key), List.of()).stream()
                .map(SpringKeys::bracketed)
                .anyMatch(others -> others.size() != names.size() || others.equals(names));
    }

    private static List<String> bracketed(String key) {
        return BRACKETED.matcher(key).results().map(MatchResult::group).toList();
    }

    private static String canonical(String key) {
        boolean isCandidate = key.length() >= "spring.".length() && key.regionMatches(true, 0, "spring", 0, 6);
        return isCandidate ? key.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "") : key;
    }
}
