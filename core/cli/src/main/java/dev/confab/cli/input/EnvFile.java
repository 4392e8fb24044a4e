package dev.confab.cli.input;

import dev.confab.format.ConfigFormatException;
import dev.confab.internal.text.Escapes;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns a {@code .env} file into YAML with the same lines and comments. The format has no specification, so what its readers disagree on is refused. */
final class EnvFile {

    private static final Pattern LINE = Pattern.compile("(?dx) \\h*+ (?: (?<export>export\\h++)? (?<key>[\\w.-]++)"
            + " \\h*+ = \\h*+ (?: '(?<single>[^']*+)' | \"(?<double>(?:[^\"\\\\]++|\\\\.)*+)\""
            + " | (?![\"'\u2018\u201c\u201e]) (?<plain>(?:\\h*+[^\\h\\n\\#]++)*+) ) )?"
            + " \\h*+ (?: (?<![^\\h\\n]) (?<comment>\\#.*+) )? (?:\\n|\\z)");

    /** An escape, a variable in braces, or what only a shell expands. */
    private static final Pattern SPECIAL = Pattern.compile("\\\\(.?)|\\$\\{([\\w.]++)}?|\\$[\\w({$]|`");

    private static final String QUOTE = "put the value in single quotes";

    private final String name;
    private final Set<String> keys = new HashSet<>();
    private int number = 1;

    EnvFile(String name) {
        this.name = name;
    }

    String toYaml(String file, Consumer<String> warn) {
        String text = file.replaceAll("\r\n?", "\n");
        StringBuilder yaml = new StringBuilder();
        Matcher line = LINE.matcher(text).useTransparentBounds(true);
        for (int at = 0; at < text.length(); at = line.end()) {
            line.region(at, text.length());
            require(line.lookingAt(), "expected NAME=value or a comment; close each quote; if it contains #, " + QUOTE);
            String key = line.group("key");
            if (key != null) {
                String value = line.group("single") == null ? unescaped(key, line) : line.group("single");
                if (line.group("single") != null || line.group().contains("\\$")) {
                    ImportFormat.warnOfText(key, value, warn);
                }
                keys.add(key);
                yaml.append(Escapes.json(key) + ": " + Escapes.json(value) + " ");
            }
            String comment = Objects.toString(line.group("comment"), "").replaceAll("\\p{Cc}", " ");
            String breaks = line.group().replaceAll("[^\n]++", "");
            yaml.append(comment).append(breaks);
            number += breaks.length();
        }
        return yaml.toString();
    }

    /** A variable that the file sets above stays, as a placeholder. Outside quotes, a backslash is itself. */
    private String unescaped(String key, Matcher line) {
        String plain = line.group("plain");
        String unclear =
                key + " has a $, `, \\ or space that programs read differently; write the value that is meant, and "
                        + QUOTE;
        require(plain == null || line.group("export") == null || !plain.contains(" "), unclear);
        return SPECIAL.matcher(plain == null ? line.group("double") : plain).replaceAll(found -> {
            String escaped = found.group(1);
            if (escaped != null) {
                require(escaped.matches(plain == null ? "[nr\"\\\\$`]" : "[^$`\\h]"), unclear);
                escaped = plain == null ? escaped.replace('n', '\n').replace('r', '\r') : found.group();
                return Matcher.quoteReplacement(escaped);
            }
            String needs = key + " needs the variable " + found.group(2) + ", and the import reads no environment";
            require(found.group(2) == null || keys.contains(found.group(2)), needs + "; write the value in its place");
            require(found.group().endsWith("}"), unclear);
            return "$0";
        });
    }

    private void require(boolean isMet, String reason) {
        if (!isMet) {
            throw new ConfigFormatException(name, number, 1, reason);
        }
    }
}
