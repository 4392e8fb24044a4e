package dev.confab.internal.text;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Masks secrets in XML for {@link Passwords}. It uses no parser, since the text may be a fragment, or cut. Takes linear time. */
final class XmlPasswords {

    private static final String NAMED = "<(?=[^<>]{1,200}?\\s(?i:name|key)=[\"']([\\w.:-]++))";

    /** Each has a name as its first group, ends before the value, and has the element or the quote around the value as {@code open}. */
    private static final List<Pattern> FORMS = List.of(
            // <password>
            Pattern.compile("<((?<open>[\\w.:-]++))(?:\\s[^<>]*+)?(?<!/)>"),
            // <password value="
            Pattern.compile("<([\\w.:-]++)\\s++(?i:value)=(?<open>[\"'])"),
            // name="password" value=", after any other attributes
            Pattern.compile("\\s(?:name|key)=[\"']([\\w.:-]++)[\"']\\s++value=(?<open>[\"'])"),
            // <property name="password" type="text" value=", in any order
            Pattern.compile(NAMED + "[^<>]{1,200}?\\s(?i:value)=(?<open>[\"'])"),
            // <entry key="password">
            Pattern.compile(NAMED + "(?<open>[\\w.:-]++)[^<>]*+(?<!/)>"),
            // <name>password</name><value>, and <key>password</key><string> of a property list
            Pattern.compile(">([\\w.:-]++)</(?:(?:param-)?name|key)>\\s*+<(?<open>(?:param-)?value|string)>"));

    private XmlPasswords() {}

    /** Without the end of any element, a word such as {@code <token>} is a placeholder in a sentence. */
    static String masked(String text) {
        String masked = text;
        if (text.contains("</") || text.contains("/>") || text.endsWith("…")) {
            for (Pattern form : FORMS) {
                masked = Passwords.maskNamed(masked, form, XmlPasswords::valueEnd);
            }
        }
        return masked;
    }

    private static int valueEnd(String text, Matcher form) {
        String open = form.group("open");
        int end = text.indexOf(open.equals("\"") || open.equals("'") ? open : "</" + open + ">", form.end());
        return end < 0 ? text.length() : end;
    }
}
