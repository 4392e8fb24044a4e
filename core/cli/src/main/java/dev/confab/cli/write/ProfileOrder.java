package dev.confab.cli.write;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds a rule of a profile behind a catch-all of the base. An import keeps the order of the file, whereas Spring Boot lists the profile's
 * document first. A catch-all has {@code **} in its value, or in a key in brackets.
 */
final class ProfileOrder {

    private static final Pattern BRACKETED = Pattern.compile("(.*?\\[)(?!\\d+]).*");

    /** The map of {@code routes.all.path} is {@code routes}, and that of {@code routes.all} too. */
    private static final Pattern NAMED = Pattern.compile("([^\\[]+?\\.)[^.\\[]+(\\.[^.]+)?");

    private ProfileOrder() {}

    /** Compares the values of a file without profiles and with them. */
    static Optional<String> warning(Map<String, String> base, Map<String, String> active) {
        Map<String, String> rulesByMap = new HashMap<>();
        for (Map.Entry<String, String> entry : active.entrySet()) {
            String key = entry.getKey();
            if (entry.getValue().equals(base.get(key))) {
                mapOf(key, entry.getValue()).ifPresent(map -> rulesByMap.put(map, key));
                continue;
            }
            for (int end = key.length(); end > 0; end--) {
                String earlier = rulesByMap.get(key.substring(0, end));
                if (earlier != null) {
                    return Optional.of(key + " of the profile comes after " + earlier
                            + ", whereas Spring Boot puts a profile's keys first; if the first match wins,"
                            + " import a file of one document that has the order you need");
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<String> mapOf(String key, String value) {
        Matcher map = BRACKETED.matcher(key);
        if (key.contains("**") && map.matches()) {
            return Optional.of(map.group(1));
        }
        map = NAMED.matcher(key);
        return value.contains("**") && map.matches() ? Optional.of(map.group(1)) : Optional.empty();
    }
}
