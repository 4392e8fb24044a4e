package dev.confab.internal.text;

import java.util.Locale;
import java.util.regex.Pattern;

/** Guesses from a key's name whether its value is a secret. */
public final class SecretNames {

    private static final Pattern WORDS = Pattern.compile(
            "password|passwd|passphrase|secret|token|credential|(private|api)[-_]?key", Pattern.CASE_INSENSITIVE);

    private static final Pattern CAMEL_HUMP = Pattern.compile("(?<=[a-z0-9])(?=[A-Z])");

    /** The end of a key such as {@code db.pwd}, {@code smtp.pass} or {@code aws.access-key}, also as an element of a list. */
    private static final Pattern ENDING = Pattern.compile("(pwd|(?<![a-z])(pw|pass|passcode|psk|creds|authorization)"
            + "|(access|account|api|auth|client|encryption|hmac|license|master|private|secret|shared|signing|ssh)[-_.]?keys?)"
            + "[-_]?\\d{0,4}(\\[\\d{1,9}])?$");

    /** A segment below which all keys are secrets, as in {@code credentials.github}. */
    private static final Pattern GROUP =
            Pattern.compile("(?<![^./])((secrets|passwords|tokens|api[-_]?keys)\\.|(credentials?|creds)[./])");

    private SecretNames() {}

    /**
     * Whether JSON output and violations hide the value, judged by the key's last segment. This rule must never change: scripts read the
     * JSON, and all voters must write the same violation.
     */
    public static boolean isSecret(String key) {
        return WORDS.matcher(key.substring(Math.max(key.lastIndexOf('.'), key.lastIndexOf('/')) + 1))
                .find();
    }

    /** Whether output for people hides the value: all keys of {@link #isSecret}, and more. This rule may grow. */
    public static boolean isHiddenInText(String key) {
        String words = CAMEL_HUMP.matcher(key).replaceAll("-").toLowerCase(Locale.ROOT);
        return isSecret(key)
                || ENDING.matcher(words).find()
                || GROUP.matcher(words).find();
    }
}
