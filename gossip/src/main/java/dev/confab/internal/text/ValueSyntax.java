package dev.confab.internal.text;

import java.util.Optional;
import java.util.regex.Pattern;

/** Finds what settings or Spring would not read as it is written: placeholders and their escapes. Takes linear time. */
public final class ValueSyntax {

    /** The Spring property with which values are read as settings read them. */
    public static final String EXACT_VALUES = "confab.exact-values";

    private static final String HOW_TO_ESCAPE = "if it is text, write each ${ as $${, as confab put --escape does";

    private static final Pattern PASSWORD = Pattern.compile("(?i)(?:password|passwd|pwd|passphrase|secret)$");

    /** The start of a placeholder that is named neither like a variable nor like a key with dots, and so may be there by chance. */
    private static final Pattern ODD_PLACEHOLDER =
            Pattern.compile("\\$\\{(?!(?:[A-Z][A-Z0-9_]{2,}+|[a-z][\\w-]*+\\.[a-z][\\w.\\[\\]-]*+)[:}])");

    /** How Spring Security names the encoder of a password. */
    private static final Pattern ENCODER = Pattern.compile("^\\{[A-Za-z][\\w@.-]{1,40}+}");

    private ValueSyntax() {}

    /** Whether that is a password that seems to have a placeholder by chance, which readers would replace. */
    public static boolean changesPassword(String key, String value) {
        return mayHaveSyntax(value) && isPasswordKey(key) && !isReference(value) && hasOddPlaceholder(value);
    }

    /** Whether the key ends like that of a password, unlike {@code password-url}. */
    public static boolean isPasswordKey(String key) {
        return PASSWORD.matcher(key).find();
    }

    /** Whether the value has placeholders, and none seems to be there by chance. */
    public static boolean hasMeantPlaceholder(String value) {
        return mayHaveSyntax(value.replace("$${", "\0{")) && !hasOddPlaceholder(value);
    }

    private static boolean hasOddPlaceholder(String value) {
        String unescaped = value.replace("$${", "\0{");
        return ODD_PLACEHOLDER.matcher(unescaped).find() || isUnclosed(unescaped);
    }

    /** Whether the value only says where a secret is: one placeholder, perhaps after an encoder's name such as <code>{noop}</code>. */
    public static boolean isReference(String value) {
        return isOnlyPlaceholder(ENCODER.matcher(value).replaceFirst(""));
    }

    /** Whether the value is one placeholder, perhaps with a default, and nothing else. */
    public static boolean isOnlyPlaceholder(String value) {
        String text = value.strip();
        int depth = 0;
        for (int i = 1; text.startsWith("${") && i < text.length(); i++) {
            depth += text.charAt(i) == '{' ? 1 : text.charAt(i) == '}' ? -1 : 0;
            if (depth == 0) {
                return i == text.length() - 1;
            }
        }
        return false;
    }

    /** Returns the value from which readers get exactly that text. */
    public static String escape(String text) {
        return text.replace("${", "$${");
    }

    /** Returns what the writer of that value should know. It quotes nothing of the value. */
    public static Optional<String> warning(String namespace, String key, String value, boolean isSealed) {
        if (!mayHaveSyntax(value)) {
            return Optional.empty();
        }
        boolean isSecret = isSealed || SecretNames.looksSecret(key) || isPasswordKey(key);
        String subject = "the value of " + key + " in " + namespace;
        String unescaped = value.replace("$${", "\0{");
        if (isSecret ? unescaped.contains("${") : isUnreadable(unescaped)) {
            String fault =
                    isSecret ? " has a ${, which readers take for a placeholder; " : " has a ${ that cannot be read; ";
            return Optional.of(subject + fault + HOW_TO_ESCAPE);
        }
        return Optional.empty();
    }

    /** False for nearly all values, and cheap. */
    public static boolean mayHaveSyntax(String value) {
        return value.contains("${");
    }

    /** Only Spring takes a backslash for an escape. */
    private static boolean isUnreadable(String value) {
        return isUnclosed(value) || value.contains("${}") || value.contains("${:") || value.contains("\\${");
    }

    private static boolean isUnclosed(String value) {
        int depth = 0;
        for (int i = 1; i < value.length(); i++) {
            if (value.charAt(i) == '{' && (depth > 0 || value.charAt(i - 1) == '$')) {
                depth++;
            } else if (value.charAt(i) == '}' && depth > 0) {
                depth--;
            }
        }
        return depth > 0;
    }
}
