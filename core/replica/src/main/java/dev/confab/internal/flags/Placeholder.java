package dev.confab.internal.flags;

import java.util.Optional;

/**
 * A list of items that another key holds: <code>${key}</code>, or <code>${key:default}</code>. Immutable.
 *
 * @param fallback the text of the list while no layer has the key
 */
public record Placeholder(String key, Optional<String> fallback) {

    static Placeholder of(Token token) {
        String inside = token.text();
        int colon = inside.indexOf(':');
        String key = (colon < 0 ? inside : inside.substring(0, colon)).strip();
        if (key.isEmpty() || inside.contains("${")) {
            throw token.mistake("a placeholder must name one key, as in ${testers} or ${testers:ann,bob}");
        }
        return new Placeholder(key, colon < 0 ? Optional.empty() : Optional.of(inside.substring(colon + 1)));
    }
}
