package dev.confab.internal.write;

import dev.confab.internal.flags.FlagSyntaxException;
import dev.confab.internal.flags.FlagText;
import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.text.Passwords;
import dev.confab.internal.text.ValueSyntax;
import dev.confab.settings.ValueType;
import java.util.List;
import java.util.regex.Pattern;

/** What the writer of a flag's rules should know. Keys below {@code flags.} may also hold any other text, which gets no warning. Pure. */
public final class FlagWarnings {

    private static final String WORD = "(?:\"[^\"]{0,200}+\"|[^\\s;,=!<>%\"]++)";

    /** A value, and then the beginning of a condition, or a share that no prose follows. */
    private static final Pattern RULE = Pattern.compile("(?i)(?:^|;)\\s*+" + WORD + "\\s++(?:if\\s++" + WORD
            + "\\s*+(?:!?=|[<>])|for\\s++[\\d.,]++\\s*+%\\s*+(?:$|;|(?:by|if)\\s|,\\s*+" + WORD + "\\s++for\\s))");

    /** A boolean and more words, and at the end a sign with its item, a share or another boolean. */
    private static final Pattern BOOLEAN_RULE =
            Pattern.compile("(?is)\\s*+(?:true|false)\\s++\\w.*(?:=\\s*+[^\\s=]++|%|[;,]\\s*+(?:true|false));?\\s*+");

    /** A longer text is judged by {@link #RULE} alone, which takes linear time. */
    private static final int BOOLEAN_RULE_CHARS_MAX = 1_000;

    private FlagWarnings() {}

    /** Whether the key is {@code flags.} in any spelling, followed by the name of a flag. An item of a list is no flag. */
    public static boolean isFlag(String key) {
        int dot = key.indexOf('.');
        return dot >= FlagText.PREFIX.length() - 1
                && "fF-_".indexOf(key.charAt(0)) >= 0 // every write asks, so most keys must cost nothing
                && !key.contains("[")
                && FlagText.isName(FlagText.nameOf(key))
                && KeyGroups.uniform(key).startsWith(FlagText.PREFIX);
    }

    /** A guess at what the writer meant; only {@link FlagText#parse} says what is valid. */
    public static boolean looksLikeRules(String key, String value) {
        return isFlag(key)
                && !value.stripLeading().startsWith("{")
                && !value.stripLeading().startsWith("[")
                && (RULE.matcher(value).find()
                        || (value.length() <= BOOLEAN_RULE_CHARS_MAX
                                && BOOLEAN_RULE.matcher(value).matches()));
    }

    /** Whether masks leave the text as it is. */
    public static boolean isUnmasked(String key, String value) {
        return Passwords.shown(key, value).equals(value);
    }

    /** Such rules are no secret, whatever the flag's name. */
    public static boolean givesOnlyBooleans(FlagText rules) {
        try {
            rules.values().forEach(ValueType.of(Boolean.class)::decode);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** The warnings of rules, or else that of {@link ValueSyntax}, whose advice to escape placeholders would break rules. */
    public static List<String> orOfSyntax(String namespace, String key, String value, boolean isSealed) {
        return looksLikeRules(key, value)
                ? of(namespace, key, value, isSealed)
                : ValueSyntax.warning(namespace, key, value, isSealed).stream().toList();
    }

    /** For a text that is meant as rules. It quotes nothing of a sealed or masked one. */
    public static List<String> of(String namespace, String key, String value, boolean isSealed) {
        String subject = "the rules of " + key + " in " + namespace;
        boolean mayQuote = !isSealed && isUnmasked(key, value);
        try {
            List<String> warnings = FlagText.parse(value).warnings();
            if (!mayQuote && !warnings.isEmpty()) {
                return List.of(
                        subject + " have a rule that nobody reaches, or quotes that are not straight double ones");
            }
            return warnings.stream()
                    .map(warning -> subject + " are valid, but " + warning)
                    .toList();
        } catch (FlagSyntaxException e) {
            return List.of(subject + " have a mistake, so applications keep their last good ones; it is "
                    + (mayQuote ? e.getMessage() : "at character " + (e.index() + 1)));
        }
    }

    /** For rules that a schema refuses, since it checks the whole text and not each value in it. */
    public static String ofSchema(String namespace, String key) {
        return "the schema of " + namespace + " checks the whole text of " + key
                + ", not the values in its rules; to allow rules, change that with confab schema set or remove";
    }
}
