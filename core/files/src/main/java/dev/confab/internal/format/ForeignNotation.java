package dev.confab.internal.format;

import dev.confab.internal.findings.Code;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Ways to write a value that mean something else in Confab than to the program for which a file was written. No message shows a value. */
public enum ForeignNotation {
    /** As a text, {@code off} meets a condition of Spring Boot, and {@code yes} misses one for {@code true}. */
    YAML_BOOLEAN(
            Code.YAML_BOOLEAN,
            "the unquoted on, off, yes or no of %s is a text in Confab, but a boolean if Spring reads the file;"
                    + " write true or false, or quote it if a text is meant"),
    YAML_NUMBER(
            Code.YAML_NUMBER,
            "the unquoted number or date of %s is a text in Confab, but YAML parsers convert it, 0640 to 416 and 1:30"
                    + " to 90; write a plain decimal number, or quote it if a text is meant"),
    SHELL_DEFAULT(
            Code.SHELL_DEFAULT,
            "the default in %s follows :- as in a shell, but Confab and Spring keep that dash;"
                    + " write ${NAME:default}, or $${ if the text is for a shell"),
    NEGATIVE_DEFAULT(
            Code.SHELL_DEFAULT,
            "the default in %s is a negative number, although a shell drops the dash of :-;"
                    + " write ${NAME:default} if a positive one is meant"),
    CIPHER(
            Code.SEALED_TEXT,
            "%s is encrypted for Spring Cloud Config, which Confab does not decrypt" + ForeignContent.SEE_GUIDE);

    /** {@link ScalarType} has the spellings that SnakeYAML resolves. With the tag {@code !!bool}, any case counts. */
    private static final Pattern WORD = Pattern.compile("(?i)on|off|yes|no");

    /** Frameworks take {@code off} for a level here. In Quarkus a key may begin with a profile. */
    private static final Pattern LOG_LEVEL = Pattern.compile(
            "(?i)(?:%[^.]++\\.)?(?:logging\\.(?:level|threshold)(?:[.\\[].*)?|quarkus\\.log\\.(?:.*\\.)?(?:min-)?level)");

    /** Only after the name of a variable, since <code>${suffix:-dev}</code> is usual in Spring. */
    private static final String DASH = "(?<!\\$)\\$\\{[A-Z_][A-Z0-9_]*+:-";

    private static final Pattern DASH_AND_TEXT = Pattern.compile(DASH + "(?!\\d++(?:\\.\\d++)?[A-Za-z]{0,3}+})");

    /** -1 usually means "no limit". */
    private static final Pattern DASH_BUT_NOT_ONE = Pattern.compile(DASH + "(?!1})");

    private static final String CIPHER_PREFIX = "{cipher}";

    private final Code code;
    private final String reason;

    ForeignNotation(Code code, String reason) {
        this.code = code;
        this.reason = reason;
    }

    /** Null for nearly all values. */
    static @Nullable ForeignNotation of(String key, Scalar value) {
        String text = value.text();
        if (value.type() == ScalarType.YAML_NOTATION) {
            if (!WORD.matcher(text).matches()) {
                return YAML_NUMBER;
            }
            return LOG_LEVEL.matcher(key).matches() ? null : YAML_BOOLEAN;
        } else if (text.contains(":-") && DASH_BUT_NOT_ONE.matcher(text).find()) {
            return DASH_AND_TEXT.matcher(text).find() ? SHELL_DEFAULT : NEGATIVE_DEFAULT;
        }
        return text.startsWith(CIPHER_PREFIX) ? CIPHER : null;
    }

    /** For a value that no {@link FileWriteCheck} sees. */
    public static Optional<String> cipherWarning(String name, String key, String value) {
        return value.startsWith(CIPHER_PREFIX)
                ? Optional.of(CIPHER.reason.replace("%s", key + " in " + name))
                : Optional.empty();
    }

    FileFault fault(String source, String keys, boolean mayRefuse) {
        boolean isCertain = this == YAML_BOOLEAN || this == SHELL_DEFAULT;
        return new FileFault(code, source, reason.replace("%s", keys), isCertain && mayRefuse);
    }
}
