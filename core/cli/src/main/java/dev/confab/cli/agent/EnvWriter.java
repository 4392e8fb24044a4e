package dev.confab.cli.agent;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Writes variables that {@code sh} and systemd's {@code EnvironmentFile} read alike: {@code smtp.hosts[0]} becomes {@code SMTP_HOSTS_0}. */
final class EnvWriter {
    private static final Pattern SEPARATORS = Pattern.compile("[ \\p{Punct}&&[^_]]+");
    private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
    private static final Pattern SPECIAL_IN_DOUBLE_QUOTES = Pattern.compile("[\"\\\\`$]");

    /** Bash, which is {@code sh} on many systems, refuses, ignores or evaluates these: {@code RANDOM='a[$(command)]'} runs the command. */
    private static final Pattern RESERVED =
            Pattern.compile("_|BASH(_.*|OPTS|PID)|DIRSTACK|EPOCH(REALTIME|SECONDS)|E?UID"
                    + "|FUNCNAME|GROUPS|HISTCMD|IFS|LINENO|MAILCHECK|OPTIND|PIPESTATUS|PPID|PROMPT_COMMAND|PS[0-4]|S?RANDOM"
                    + "|SECONDS|SHELLOPTS");

    private static final String ADVICE = "; rename the key, or leave it out with --prefix or --layers";

    private EnvWriter() {}

    /** @throws RejectedException if a key gives no variable of its own, or no variable can hold its value */
    static String write(Map<String, String> values) {
        StringBuilder out = new StringBuilder();
        Map<String, String> keysByName = new HashMap<>();
        values.forEach((key, value) -> {
            String name = nameOf(key);
            String other = keysByName.put(name, key);
            if (other != null) {
                throw new RejectedException(key, "the key " + other + " is the variable " + name + " too" + ADVICE);
            } else if (value.codePoints().anyMatch(EnvWriter::isForbidden)) {
                throw new RejectedException(
                        key, "a variable cannot hold NUL, a byte order mark or a Unicode noncharacter; remove it");
            }
            out.append(name).append('=').append(quoted(value)).append('\n');
        });
        return out.toString();
    }

    private static String nameOf(String key) {
        String words = String.join(
                "_",
                SEPARATORS.splitAsStream(key).filter(word -> !word.isEmpty()).toList());
        String name = words.toUpperCase(Locale.ROOT);
        if (!NAME.matcher(words).matches()) {
            throw new RejectedException(key, "a variable's name is ASCII, and does not begin with a digit" + ADVICE);
        } else if (RESERVED.matcher(name).matches()) {
            throw new RejectedException(key, "shells reserve the variable " + name + ADVICE);
        }
        return name;
    }

    /** By systemd.exec(5). */
    private static boolean isForbidden(int codePoint) {
        return codePoint == 0
                || codePoint == 0xfeff
                || (codePoint >= 0xfdd0 && codePoint <= 0xfdef)
                || (codePoint & 0xfffe) == 0xfffe;
    }

    /** The shell's usual {@code '\''} means something else to systemd. */
    private static String quoted(String value) {
        return value.indexOf('\'') < 0
                ? "'" + value + "'"
                : '"' + SPECIAL_IN_DOUBLE_QUOTES.matcher(value).replaceAll("\\\\$0") + '"';
    }
}
