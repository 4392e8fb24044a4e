package dev.confab.internal.proxy;

import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The servers for which a proxy is not used. Resolves no names. Immutable. */
record NoProxy(List<String> patterns) {

    private static final String IPV4 = "\\d{1,3}(?:\\.\\d{1,3}){3}";
    private static final Pattern RANGE = Pattern.compile("(" + IPV4 + ")/([12]?\\d|3[0-2])");

    /** Reads {@code http.nonProxyHosts}. */
    static NoProxy ofProperty(String text) {
        return new NoProxy(entries(text).toList());
    }

    /** Reads {@code NO_PROXY}, in which a name includes its subdomains, with or without a leading dot. */
    static NoProxy ofVariable(String text) {
        return new NoProxy(entries(text)
                .map(entry -> entry.startsWith(".") ? entry.substring(1) : entry)
                .flatMap(name -> Stream.of(name, "*." + name))
                .toList());
    }

    private static Stream<String> entries(String text) {
        return Arrays.stream(text.toLowerCase(Locale.ROOT).split("[,|\\s]+")).filter(entry -> !entry.isEmpty());
    }

    boolean matches(URI uri) {
        String host = Objects.requireNonNullElseGet( // a name with an underscore is no host for URI
                        uri.getHost(), () -> uri.getRawAuthority().replaceFirst(":\\d+$", ""))
                .toLowerCase(Locale.ROOT);
        int defaultPort = uri.getScheme().equalsIgnoreCase("https") ? 443 : 80;
        List<String> names = List.of(
                host, host.replaceAll("[\\[\\]]", ""), host + ":" + (uri.getPort() < 0 ? defaultPort : uri.getPort()));
        return patterns.stream()
                .anyMatch(pattern -> isInRange(host, pattern)
                        || names.stream().anyMatch(withWildcards(pattern).asMatchPredicate()));
    }

    private static Pattern withWildcards(String pattern) {
        return Pattern.compile(Pattern.quote(pattern).replace("*", "\\E.*\\Q"));
    }

    private static boolean isInRange(String host, String pattern) {
        Matcher range = RANGE.matcher(pattern);
        if (!range.matches() || !host.matches(IPV4)) {
            return false;
        }
        int hostBits = Integer.SIZE - Integer.parseInt(range.group(2));
        return (bits(host) >> hostBits) == (bits(range.group(1)) >> hostBits);
    }

    private static long bits(String address) {
        return Arrays.stream(address.split("\\."))
                .mapToLong(Long::parseLong)
                .reduce(0, (high, low) -> (high << 8) | low);
    }
}
