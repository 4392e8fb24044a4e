package dev.confab.internal.settings;

import dev.confab.internal.state.KeyGroups;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the properties that the getters of an interface stand for: {@code size} for {@code getSize}, {@code on} for {@code isOn}. */
final class PropertyNames {

    /** Kotlin capitalizes only ASCII letters. */
    private static final Pattern GETTER_PREFIX = Pattern.compile("^(get|is)(?=[\\p{L}&&[^a-z]])");

    /** Seven characters of Base64. A word in lower case is rather part of a name in backticks, such as {@code read-timeout}. */
    private static final Pattern VALUE_CLASS_SUFFIX = Pattern.compile("(?<=.)-(?![a-z-]+$)[\\w-]{7}$");

    static final String VALUE_CLASS_ADVICE =
            "a Kotlin value class cannot be bound; declare a type such as Int or java.time.Duration";

    private PropertyNames() {}

    /**
     * Returns the property of each method that has one. A key belongs to one method, since the others may derive their values from it:
     * {@code ssl()} comes before {@code getSsl()}, and that before {@code isSsl()}.
     */
    static Map<String, String> byMethod(List<String> methods) {
        Set<String> taken = new HashSet<>();
        methods.forEach(method -> taken.add(KeyGroups.uniform(method)));
        Map<String, String> properties = new HashMap<>();
        for (String method : methods.stream().sorted().toList()) {
            String declared = VALUE_CLASS_SUFFIX.matcher(method).replaceFirst("");
            String property = decapitalized(GETTER_PREFIX.matcher(declared).replaceFirst(""));
            if (taken.add(KeyGroups.uniform(property))) {
                properties.put(method, property);
            }
        }
        return properties;
    }

    /** Kotlin appends a hash to the name of such a method, and lets it return the internal representation of the value. */
    static boolean returnsValueClass(String method) {
        return VALUE_CLASS_SUFFIX.matcher(method).find();
    }

    /** As in JavaBeans, {@code URL} stays as it is. */
    private static String decapitalized(String name) {
        boolean isAcronym = name.length() > 1 && Character.isUpperCase(name.charAt(1));
        return isAcronym ? name : (Character.toLowerCase(name.charAt(0)) + name.substring(1));
    }
}
