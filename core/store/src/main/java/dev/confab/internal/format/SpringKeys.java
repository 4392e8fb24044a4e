package dev.confab.internal.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keys by which Spring Boot is told how to read a file; they are written loosely ({@code onProfile}, {@code ON_PROFILE}). */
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

    private SpringKeys() {}

    /** Whether {@code key} says whether its document applies, so that no file can hold it as configuration. */
    public static boolean isCondition(String key) {
        String canonical = canonical(key);
        return isIn(canonical, ACTIVATE) || canonical.equals(LEGACY) || canonical.equals(LEGACY + "[0]");
    }

    /** Whether {@code key} tells how to read the file, and so is no configuration. */
    static boolean isDirective(String key) {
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
        Matcher index = INDEX.matcher(key);
        String name = (index.find() ? key.substring(0, index.start()) : key).substring(GROUP.length());
        return name.startsWith("[") ? name.substring(1, name.length() - 1) : name.substring(Math.min(1, name.length()));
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

    private static String canonical(String key) {
        boolean isCandidate = key.length() >= "spring.".length() && key.regionMatches(true, 0, "spring", 0, 6);
        return isCandidate ? key.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "") : key;
    }
}
