package dev.confab.internal.schema;

import java.util.List;

/**
 * Whether the parts of a URI are where {@code java.net.URI} needs them. Voters decide by it, so it does not ask that class, which may
 * change between Java releases.
 */
final class UriStructure {

    private static final int IPV6_GROUPS = 8;
    private static final int PORT_DIGITS_MAX = 9;

    private UriStructure() {}

    /** @param text one that {@link UriText#isAbsolute} accepts */
    static boolean isValid(String text) {
        if (text.indexOf('#') != text.lastIndexOf('#')) {
            return false;
        }
        String rest = text.substring(text.indexOf(':') + 1);
        if (!rest.startsWith("/")) {
            return !rest.startsWith("#");
        }
        String path = before(before(rest, '#'), '?');
        if (!path.startsWith("//")) {
            return !hasBracket(path);
        }
        String authority = before(path.substring(2), '/');
        return !rest.equals("//") && isAuthority(authority) && !hasBracket(path.substring(2 + authority.length()));
    }

    /** Without brackets, any text may be the name of a registry. */
    private static boolean isAuthority(String text) {
        if (!hasBracket(text)) {
            return true;
        }
        int host = text.indexOf('@') + 1;
        int end = text.indexOf(']');
        return text.indexOf('[') == host
                && end > host
                && isHost(text.substring(host + 1, end))
                && isPort(text.substring(end + 1));
    }

    private static boolean isPort(String text) {
        return text.isEmpty()
                || (text.startsWith(":")
                        && Ascii.digitsEnd(text, 1) == text.length()
                        && text.length() <= 1 + PORT_DIGITS_MAX);
    }

    /** An IPv6 address, and behind a percent sign its zone. */
    private static boolean isHost(String text) {
        String address = before(text, '%');
        return isIpv6(address)
                && text.chars()
                        .skip(address.length() + 1L)
                        .allMatch(c -> Ascii.isLetter((char) c) || Ascii.isDigit((char) c) || c == '_' || c == '.');
    }

    private static boolean isIpv6(String text) {
        int last = text.lastIndexOf(':') + 1;
        String hex = isIpv4(text.substring(last)) ? text.substring(0, last) + "0:0" : text;
        List<String> sides = List.of(hex.split("::", 2));
        List<String> groups = sides.stream()
                .filter(side -> !side.isEmpty())
                .flatMap(side -> List.of(side.split(":", IPV6_GROUPS)).stream())
                .toList();
        return (sides.size() == 1 ? groups.size() == IPV6_GROUPS : groups.size() < IPV6_GROUPS)
                && groups.stream().allMatch(UriStructure::isGroup);
    }

    private static boolean isGroup(String text) {
        return !text.isEmpty() && text.length() <= 4 && text.chars().allMatch(c -> Ascii.isHex((char) c));
    }

    private static boolean isIpv4(String text) {
        List<String> bytes = List.of(text.split("\\.", 4));
        return bytes.size() == 4 && bytes.stream().allMatch(UriStructure::isByte);
    }

    private static boolean isByte(String text) {
        return !text.isEmpty()
                && text.length() <= 3
                && Ascii.digitsEnd(text, 0) == text.length()
                && Integer.parseInt(text) <= 255;
    }

    private static boolean hasBracket(String text) {
        return text.indexOf('[') >= 0 || text.indexOf(']') >= 0;
    }

    private static String before(String text, char end) {
        int at = text.indexOf(end);
        return at < 0 ? text : text.substring(0, at);
    }
}
