package dev.confab.internal.text;

import java.util.function.Predicate;
import java.util.function.ToIntBiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Masks passwords in values that people read. It guesses, and hides too much if in doubt. Takes linear time. Mask a value before cutting
 * it: a URL that has lost its {@code @} is recognized only if it ends with "…".
 */
public final class Passwords {

    /** What stands in place of a secret. */
    public static final String HIDDEN = "<hidden>";

    /** All that precedes a password that ends with {@code @}. */
    private static final Pattern USER = Pattern.compile(String.join(
            "|",
            // scheme://user:password@host
            "://[^\\s:/?#;\\[\"]*+:(?!\\d{1,5}(?:[/?#;,]|$))",
            // redis://password@host
            "rediss?://(?=[^\\s:/@]++@)",
            // jdbc:oracle:thin:user/password@host
            "(?i:jdbc:oracle:\\w{3,4}:)[^\\s:/@]++/",
            // user/password@host:1521/service; a plain name after the @ is more often a version, as in
            // actions/checkout@v4
            "(?<![^\\s\"'=])[\\w$#]++/(?=[^\\s@]{1,128}+@(?://|\\(|[\\w.-]{1,255}+:\\d{1,5}+(?![\\w.])))",
            // user:password@tcp(host)/database
            "(?<![^\\s\"'=])[\\w.-]++:(?!//)(?=\\S{1,128}?@(?:tcp|unix)\\()"));

    /** Parameters that only describe a secret, such as {@code token_type}, or that count or split text. */
    private static final Pattern HARMLESS = Pattern.compile(
            "(?i)(?:type|encoding|endpoint|length|name|timeout|ttl|enabled|tokenizer|max[-_]?tokens|token[-_]?ur[il])$");

    /** A name and its separator: {@code name=}, {@code "name":} or {@code name: }. */
    private static final Pattern NAME =
            Pattern.compile("(?<![\\w.-])([\\w.-]++)(?:[ \\t]*+=|[\"'][ \\t]*+:|:(?=[ \\t]))[ \\t]*+");

    /** A private key in PEM, perhaps cut. */
    private static final Pattern PRIVATE_KEY =
            Pattern.compile("(?s)(-----BEGIN [A-Z0-9 ]{0,30}PRIVATE KEY[A-Z ]{0,10}-----).+?(?=-----END |\\z)");

    private Passwords() {}

    /** Returns the value as people may see it: hidden if its key is named like a secret, and otherwise {@link #masked}. */
    public static String shown(String key, String value) {
        return SecretNames.isHiddenInText(key) ? HIDDEN : masked(value);
    }

    /** Returns the text without private keys, the passwords of URLs, and the values of parameters and XML elements that are named like secrets. */
    public static String masked(String text) {
        String withoutKeys = PRIVATE_KEY.matcher(text).replaceAll("$1" + HIDDEN);
        return maskNamed(maskUserInfo(XmlPasswords.masked(withoutKeys)), NAME, Passwords::valueEnd);
    }

    private static String maskUserInfo(String text) {
        StringBuilder masked = new StringBuilder();
        int copied = 0;
        Matcher user = USER.matcher(text);
        while (user.find()) {
            int end = userInfoEnd(text, user.end());
            if (end > user.end() && user.end() >= copied) {
                masked.append(text, copied, user.end()).append(HIDDEN);
                copied = end;
            }
        }
        return copied == 0 ? text : masked.append(text, copied, text.length()).toString();
    }

    /** Returns the index of the {@code @} before the host, or -1. People leave {@code @} and {@code /} in passwords unescaped. */
    private static int userInfoEnd(String text, int from) {
        int end = -1;
        boolean isQuoted = text.startsWith("\"", from);
        for (int i = from; i < text.length() && !startsUrl(text, i); i++) {
            char c = text.charAt(i);
            if (Character.isWhitespace(c) || (c == '"' && !isQuoted) || (end >= 0 && (c == '/' || c == '?'))) {
                break;
            }
            end = c == '@' || c == '…' ? i : end;
        }
        return end;
    }

    private static boolean startsUrl(String text, int at) {
        return text.startsWith("://", at) || text.regionMatches(true, at, "jdbc:", 0, "jdbc:".length());
    }

    /** Masks the value after each match of {@code form} whose first group is the name of a secret. */
    static String maskNamed(String text, Pattern form, ToIntBiFunction<String, Matcher> valueEnd) {
        return maskNamed(text, form, Passwords::isSecretParameter, valueEnd);
    }

    static String maskNamed(
            String text, Pattern form, Predicate<String> isSecret, ToIntBiFunction<String, Matcher> valueEnd) {
        StringBuilder masked = new StringBuilder();
        int copied = 0;
        Matcher name = form.matcher(text);
        for (int from = 0; name.find(from); from = Math.max(copied, name.end())) {
            int start = name.end();
            int end = isSecret.test(name.group(1)) ? valueEnd.applyAsInt(text, name) : start;
            if (end > start) {
                masked.append(text, copied, start).append(HIDDEN);
                copied = end;
            }
        }
        return copied == 0 ? text : masked.append(text, copied, text.length()).toString();
    }

    static boolean isSecretParameter(String name) {
        return SecretNames.isHiddenInText(name) && !HARMLESS.matcher(name).find();
    }

    private static int valueEnd(String text, Matcher name) {
        int from = name.end();
        int quote = from < text.length() ? "\"'{[".indexOf(text.charAt(from)) : -1;
        int end = quote < 0 ? from : quotedEnd(text, from + 1, "\"'}]".charAt(quote));
        String separators = quote < 0 ? separators(text, name.start()) : " \t\r\n,;&)}]";
        while (end < text.length() && separators.indexOf(text.charAt(end)) < 0) {
            end++;
        }
        return end;
    }

    /** The character before a parameter tells the syntax: a password may contain the separators of all other syntaxes. */
    private static String separators(String text, int nameStart) {
        int before = nameStart - 1;
        while (before >= 0 && text.charAt(before) == ' ') {
            before--;
        }
        return switch (before < 0 ? '\n' : text.charAt(before)) {
            case '?', '&' -> "&\r\n";
            case ';' -> ";\r\n";
            case ',', '(', '"' -> ",\r\n";
            default -> "\r\n";
        };
    }

    /** Returns the index after the closing character, which a backslash or doubling escapes. */
    private static int quotedEnd(String text, int from, char closing) {
        int at = from;
        while (at < text.length()) {
            char c = text.charAt(at);
            boolean isDoubled = c == closing && at + 1 < text.length() && text.charAt(at + 1) == closing;
            if (c == closing && !isDoubled) {
                return at + 1;
            }
            at += c == '\\' || isDoubled ? 2 : 1;
        }
        return text.length();
    }
}
