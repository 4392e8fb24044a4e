package dev.confab.internal.spring.source;

import java.util.BitSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.springframework.expression.ParseException;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.ast.InlineList;
import org.springframework.expression.spel.ast.InlineMap;
import org.springframework.expression.spel.ast.Literal;
import org.springframework.expression.spel.ast.OpMinus;
import org.springframework.expression.spel.ast.PropertyOrFieldReference;
import org.springframework.expression.spel.standard.SpelExpressionParser;

/**
 * A text for Spring's expression parser, and which of its characters come from Confab. Between the placeholders and the expressions Spring
 * passes only a string, in which these parts stand between two noncharacters. Confined to one thread.
 */
final class MarkedText {

    private static final char OPEN = '\uFDD0';
    private static final char CLOSE = '\uFDD1';
    private static final char ESCAPE = '\uFDD2';

    /** What a digit after {@link #ESCAPE} stands for. */
    private static final String ESCAPED = "" + ESCAPE + OPEN + CLOSE + '$';

    /** A dollar that starts no placeholder, however often the text is resolved. */
    static final String DOLLAR = ESCAPE + "3";

    /** Begins a text whose marks count. In any other text they may come from a writer, who cannot know this. */
    static final String SIGNATURE = Long.toHexString(ThreadLocalRandom.current().nextLong()) + OPEN + CLOSE;

    private static final SpelExpressionParser PARSER = new SpelExpressionParser();

    private final StringBuilder text = new StringBuilder();
    private final BitSet stored = new BitSet();

    MarkedText(String marked) {
        int depth = 0;
        for (int i = marked.startsWith(SIGNATURE) ? SIGNATURE.length() : 0; i < marked.length(); i++) {
            char c = marked.charAt(i);
            if (c == CLOSE && depth == 0) { // Spring 6.1 has cut a default out of a value in a placeholder's name
                stored.set(0, text.length());
            } else if (c == OPEN || c == CLOSE) {
                depth += c == OPEN ? 1 : -1;
            } else {
                stored.set(text.length(), depth > 0);
                text.append(c == ESCAPE ? ESCAPED.charAt(marked.charAt(++i) - '0') : c);
            }
        }
    }

    /** Takes each occurrence of those values in a text without marks for Confab's, also if they overlap. */
    MarkedText(String plain, Iterable<String> values) {
        text.append(plain);
        for (String value : values) {
            for (int at = plain.indexOf(value); at >= 0; at = plain.indexOf(value, at + 1)) {
                stored.set(at, at + value.length());
            }
        }
    }

    /** Returns a value of Confab with its marks. It cannot forge any. */
    static String mark(String value) {
        String escaped = value;
        for (int i = 0; i < ESCAPED.indexOf('$'); i++) {
            escaped = escaped.replace(ESCAPED.substring(i, i + 1), ESCAPE + Integer.toString(i));
        }
        return OPEN + escaped + CLOSE;
    }

    static boolean isMarked(String text) {
        return text.indexOf(CLOSE) >= 0;
    }

    /** Returns the text without marks. */
    String plain() {
        return text.toString();
    }

    /**
     * Returns a template with the application's expressions, in which the values of Confab are text or literals.
     *
     * @throws IllegalArgumentException if such a value is anything else in an expression
     */
    String template() {
        StringBuilder template = new StringBuilder();
        int at = 0;
        for (int open = text.indexOf("#{"); open >= 0; open = text.indexOf("#{", at)) {
            template.append(text, at, open);
            boolean isText = stored.get(open) || stored.get(open + 1);
            template.append(isText ? "#{'#'}{" : "#{");
            at = isText ? open + 2 : appendExpression(open + 2, template);
        }
        return template.append(text, at, text.length()).toString();
    }

    /** Returns the index after the closing brace. */
    private int appendExpression(int from, StringBuilder template) {
        String quote = "";
        int at = from;
        for (int depth = 1; depth > 0 && at < text.length(); ) {
            int end = stored.get(at) ? stored.nextClearBit(at) : at + 1;
            String part = text.substring(at, end);
            if (stored.get(at)) {
                part = quote.isEmpty() ? requireLiterals(part) : part.replace(quote, quote + quote);
            } else if (quote.isEmpty() ? "'\"".contains(part) : part.equals(quote)) {
                quote = quote.isEmpty() ? part : "";
            } else if (quote.isEmpty() && "{}".contains(part)) {
                depth += part.equals("{") ? 1 : -1;
            }
            template.append(part);
            at = end;
        }
        return at;
    }

    /** The braces allow several, as for <code>#{{${ids}}}</code>. */
    private static String requireLiterals(String part) {
        try {
            if (isLiteral(PARSER.parseRaw("{" + part + "}").getAST())) {
                return part;
            }
        } catch (ParseException | IllegalStateException | StackOverflowError e) {
            // Its message would quote the value.
        }
        throw new NoLiteralException();
    }

    private static boolean isLiteral(SpelNode node) {
        boolean isMap = node instanceof InlineMap;
        boolean isNegation = node instanceof OpMinus && node.getChildCount() == 1;
        return (node instanceof Literal || node instanceof InlineList || isMap || isNegation)
                && IntStream.range(0, node.getChildCount())
                        .filter(i -> !(isMap && i % 2 == 0 && node.getChild(i) instanceof PropertyOrFieldReference))
                        .allMatch(i -> isLiteral(node.getChild(i)));
    }

    /** A value of Confab would be code in an expression of the application. */
    static final class NoLiteralException extends IllegalArgumentException {

        private static final long serialVersionUID = 1L;

        NoLiteralException() {
            super(
                    "expected a literal in an expression, such as 5, 'text', {1, 2} or {a: 1}; to insert any text, put the"
                            + " placeholder in quotes");
        }
    }
}
