package dev.confab.internal.statuspage;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Which part of the configuration is asked for. Immutable.
 *
 * @param namespace null for all of them
 * @param search what a key or a namespace's name must contain; empty for all
 * @param page from 0
 */
record PageQuery(@Nullable String namespace, String search, int page) {

    static final int SEARCH_CHARS_MAX = 256;

    /** The highest page: there cannot be more keys. */
    private static final int PAGE_MAX = 10_000_000;

    /**
     * Reads {@code namespace=prod%2Facme%2Forders&q=timeout&page=2}; other parameters mean nothing.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static PageQuery parse(@Nullable String query) {
        Map<String, String> parameters = new HashMap<>();
        for (String parameter : query == null ? new String[0] : query.split("&", -1)) {
            String[] parts = parameter.split("=", 2);
            if (parts.length == 2) {
                parameters.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
            }
        }
        String search = parameters.getOrDefault("q", "").strip();
        if (search.length() > SEARCH_CHARS_MAX) {
            throw new IllegalArgumentException("q may have at most " + SEARCH_CHARS_MAX + " characters");
        }
        return new PageQuery(parameters.get("namespace"), search, page(parameters.getOrDefault("page", "0")));
    }

    private static int page(String number) {
        if (!number.matches("\\d{1,8}") || Integer.parseInt(number) > PAGE_MAX) {
            throw new IllegalArgumentException("page must be 0 to " + PAGE_MAX);
        }
        return Integer.parseInt(number);
    }

    /** The same query, so many pages further. */
    PageQuery turned(int pages) {
        return new PageQuery(namespace, search, page + pages);
    }

    /** The query for the whole list of keys that begins with these. */
    PageQuery allOf(StatusReport.NamespaceKeys keys) {
        return new PageQuery(keys.name(), keys.matches() == null ? "" : search, 0);
    }

    /** As the address of a page. */
    String link() {
        StringJoiner link = new StringJoiner("&", "/?", "").setEmptyValue("/");
        if (namespace != null) {
            link.add("namespace=" + URLEncoder.encode(namespace, StandardCharsets.UTF_8));
        }
        if (!search.isEmpty()) {
            link.add("q=" + URLEncoder.encode(search, StandardCharsets.UTF_8));
        }
        if (page > 0) {
            link.add("page=" + page);
        }
        return link.toString();
    }
}
