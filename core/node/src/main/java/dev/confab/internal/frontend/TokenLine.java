package dev.confab.internal.frontend;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parts of {@code NAME=FILE,RIGHT,NAMESPACE,...}, not checked yet. Immutable.
 *
 * @param right in upper case
 * @param namespaces at least one
 */
public record TokenLine(String name, String file, String right, List<String> namespaces) {
    private static final Pattern PARTS =
            Pattern.compile("(?i)([^=,]+)=(.+?),\\s*(READ|WRITE|SCHEMA|ADMIN|LAYERS)\\s*,\\s*(.+)");

    /** Empty if the text has another form. */
    public static Optional<TokenLine> parse(String text) {
        return Optional.of(PARTS.matcher(text))
                .filter(Matcher::matches)
                .map(parts -> new TokenLine(
                        parts.group(1).strip(),
                        parts.group(2).strip(),
                        parts.group(3).toUpperCase(Locale.ROOT),
                        List.of(parts.group(4).split("\\s*,\\s*", -1))));
    }

    public boolean isForLayers() {
        return right.equals("LAYERS");
    }

    /** The namespaces after the application's own. */
    public List<String> addedLayers() {
        return namespaces.subList(1, namespaces.size());
    }
}
