package dev.confab.internal.format;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One line of a comment, and a guess of what it is. Immutable.
 *
 * @param column that of its {@code #} or {@code !}, from 0
 * @param text without the leading {@code #} or {@code !} and the spaces around it
 * @param isAlone whether nothing else is on its line
 * @param blockColumn if it opens a block of YAML that is commented out, or is in one, the column of that block's key
 */
record CommentLine(int column, String text, boolean isAlone, Kind kind, int blockColumn) {

    enum Kind {
        /** Also an empty line between paragraphs. */
        PROSE,
        /** A setting that is commented out, or a further line of one. */
        SETTING,
        /** A ruler, or a title with one. */
        BANNER
    }

    private static final int NO_BLOCK = Integer.MAX_VALUE;

    private static final Pattern MARKER = Pattern.compile("(?:#[# ]*+|!++ *+)");
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\u2028\\u2029]");
    private static final Pattern SURROGATE = Pattern.compile("\\p{Cs}");
    private static final Pattern RULER = Pattern.compile("^[#!] ?[-=*~_+─━═]{3}|[-=*~_#─━═]{3}[ #]?$|^##.* ##$");

    private static final Pattern ENTRY = Pattern.compile(
            "(?:- ++)?[\"']?(?<name>[A-Za-z_%\\[<][\\w.%/*<\\[\\]-]*+)[\"']?(?<separator> *+=|:)(?<value>.*)");

    /** Words that begin a remark, as in {@code default: 5} or {@code true = on}. */
    private static final Pattern LABEL = Pattern.compile(
            "(?i)defaults?|examples?|e\\.g\\.|i\\.e\\.|notes?|see|ref|from|units?|todo|fixme|warning|true|false");

    private static final Pattern WORD = Pattern.compile("[A-Za-z][a-z]*+|[A-Z]++");
    private static final Pattern SENTENCE = Pattern.compile(" ++[^ \"'\\[{$#][^ ]*+ ++[^ #][^ ]*+ ++[^ #]");
    private static final Pattern ITEM = Pattern.compile("- ++(?:[\"'\\[{].*|[!-~]++(?: ++#.*)?)");
    private static final Pattern OPENS_BLOCK = Pattern.compile(":(?: ++[|>&\\[{][^ ]*+)?(?: ++#|$)");

    /**
     * Reads a comment from its {@code #} or {@code !} to the end of its line.
     *
     * @param above the comment in the line above
     */
    static CommentLine of(String written, int column, boolean isAlone, @Nullable CommentLine above) {
        String printable = CONTROL.matcher(written).replaceAll(" ");
        String line = SURROGATE.matcher(printable).replaceAll("\uFFFD").stripTrailing();
        Matcher marker = MARKER.matcher(line);
        int start = marker.lookingAt() ? marker.end() : 0;
        String text = line.substring(start).strip();
        int textColumn = column + start;
        if (isAlone && above != null && above.isContinuedBy(text, textColumn)) {
            return new CommentLine(column, text, true, Kind.SETTING, above.blockColumn);
        }
        Kind kind = kindOf(line, text, above);
        boolean opensBlock = kind == Kind.SETTING && OPENS_BLOCK.matcher(text).find();
        return new CommentLine(column, text, isAlone, kind, opensBlock ? textColumn : NO_BLOCK);
    }

    /** The name of the setting that is commented out here. */
    Optional<String> settingName() {
        Matcher entry = ENTRY.matcher(text);
        return kind == Kind.SETTING && entry.matches() ? Optional.of(entry.group("name")) : Optional.empty();
    }

    /** One space is no indentation: people write {@code #key:} and {@code # Text}. */
    private boolean isContinuedBy(String next, int nextColumn) {
        return kind == Kind.SETTING
                && isAlone
                && (text.endsWith("\\") || nextColumn - 1 > blockColumn || next.startsWith("- "));
    }

    private static Kind kindOf(String line, String text, @Nullable CommentLine above) {
        boolean isBullet = above != null && above.kind == Kind.PROSE && above.leadsToBullet();
        if (isEntry(text) || (ITEM.matcher(text).matches() && !isBullet)) {
            return Kind.SETTING;
        }
        return RULER.matcher(line).find() ? Kind.BANNER : Kind.PROSE;
    }

    private boolean leadsToBullet() {
        return text.endsWith(":") || text.endsWith("：") || text.startsWith("- ");
    }

    /** After an ordinary word, a colon is also punctuation, as in {@code Caution: slow} or {@code none: no table is made}. */
    private static boolean isEntry(String text) {
        Matcher entry = ENTRY.matcher(text);
        if (!entry.matches() || LABEL.matcher(entry.group("name")).matches()) {
            return false;
        }
        String name = entry.group("name");
        String value = entry.group("value");
        if (entry.group("separator").endsWith("=")) {
            return true;
        } else if (!value.isEmpty() && !value.startsWith(" ")) {
            return name.contains(".");
        }
        return !WORD.matcher(name).matches()
                || (Character.isLowerCase(name.charAt(0))
                        && !SENTENCE.matcher(value).lookingAt());
    }

    /** Without the text. */
    @Override
    public String toString() {
        return kind + " at column " + column;
    }
}
