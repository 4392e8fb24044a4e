package dev.confab.internal.format;

import java.util.regex.Pattern;

/** The type that other parsers give a value of a YAML or JSON file. Confab itself stores only the text. */
public enum ScalarType {
    TEXT,
    BOOLEAN,
    INTEGER,
    DECIMAL,
    NULL,
    EMPTY_LIST,
    EMPTY_MAP,
    /** A notation that some YAML parsers convert and Confab does not, such as {@code off}, {@code 0640} or a date. */
    YAML_NOTATION;

    private static final Pattern BOOLEANS = Pattern.compile("true|True|TRUE|false|False|FALSE");

    /** Up to 7, it does not matter whether a leading zero means octal. */
    private static final Pattern INTEGERS = Pattern.compile("[-+]?(?:[1-9]\\d*+|0++[1-7]?)");

    /** YAML 1.1 needs the point, and the sign of an exponent. {@code 1.} is left out, because it would be written as an integer. */
    private static final Pattern DECIMALS = Pattern.compile("(?:[-+]?\\d++\\.\\d++|\\.\\d++)(?:[eE][-+]\\d++)?");

    private static final Pattern NOTATIONS = Pattern.compile(
            String.join(
                    "|",
                    "yes|Yes|YES|no|No|NO|on|On|ON|off|Off|OFF",
                    "[-+]?(?:\\d[\\d_]*+(?:\\.[\\d_]*+)?|\\.[\\d_]++)(?:[eE][-+]?\\d++)?",
                    "[-+]?0(?:b[01_]++|o[0-7_]++|x[\\p{XDigit}_]++)",
                    "[-+]?(?:[1-9]|0(?=.*\\.))[\\d_]*+(?::[0-5]?\\d)++(?:\\.[\\d_]*+)?", // base 60
                    "[-+]?\\.(?:inf|Inf|INF)|\\.(?:nan|NaN|NAN)",
                    "\\d{4}-\\d\\d-\\d\\d",
                    "\\d{4}-\\d\\d?-\\d\\d?(?:[Tt]|\\s++)\\d\\d?:\\d\\d:\\d\\d(?:\\.\\d*+)?(?:\\s*+(?:Z|[-+]\\d\\d?(?::\\d\\d)?))?"));

    /** Returns the type of a YAML scalar that has no quotes and is not null. */
    static ScalarType ofPlainYaml(String text) {
        if (BOOLEANS.matcher(text).matches()) {
            return BOOLEAN;
        } else if (INTEGERS.matcher(text).matches()) {
            return INTEGER;
        } else if (DECIMALS.matcher(text).matches()) {
            return DECIMAL;
        }
        return NOTATIONS.matcher(text).matches() ? YAML_NOTATION : TEXT;
    }
}
