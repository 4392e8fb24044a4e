package dev.confab.internal.format;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Replaces the values of all documents in a text, and keeps the text between them. Confined to one thread. */
public final class ValueReplacer {

    private final SourceText source;
    private final UnaryOperator<String> spelling;
    private final StringBuilder result = new StringBuilder();
    private int copied;

    private ValueReplacer(SourceText source, UnaryOperator<String> spelling) {
        this.source = source;
        this.spelling = spelling;
    }

    /**
     * Returns the new text, after checking that it reads back as intended.
     *
     * @param spelling writes a value in the format of the reader
     * @param replacement returns the new value for a key and its value
     */
    public static String replace(
            SourceText source,
            Function<SourceText, List<Document>> reader,
            UnaryOperator<String> spelling,
            BinaryOperator<String> replacement) {
        ValueReplacer replacer = new ValueReplacer(source, spelling);
        List<Map<String, String>> intended = new ArrayList<>();
        for (Document document : reader.apply(source)) {
            document.requireValuesAtTheirKeys();
            intended.add(replacer.replace(document, replacement));
        }
        String text = replacer.result
                .append(source.text(), replacer.copied, source.text().length())
                .toString();
        SourceText replaced = SourceText.of(source.name() + " with its new values", text, source.limits());
        if (!reader.apply(replaced).stream().map(ValueReplacer::texts).toList().equals(intended)) {
            throw source.failure(
                    null, "expected the same keys after replacing the values, found others; write each as key: value");
        }
        return text;
    }

    private Map<String, String> replace(Document document, BinaryOperator<String> replacement) {
        Map<String, String> values = new LinkedHashMap<>();
        document.values().forEach((key, old) -> {
            String value = SpringKeys.isDirective(key) ? old.text() : replacement.apply(key, old.text());
            if (!value.equals(old.text())) {
                write(old, value);
            }
            values.put(key, value);
        });
        return values;
    }

    private void write(Scalar old, String value) {
        Span span = old.span();
        if (span == null) {
            throw source.failure(
                    old.at(),
                    "expected a value to replace, found an empty map or list, or a key alone; if the empty text is meant,"
                            + " write key: \"\", or key= in properties; in YAML, quote a value that begins with { or [");
        }
        result.append(source.text(), copied, span.start());
        if (span.start() == span.end() && source.text().charAt(span.start() - 1) != '=') {
            result.append(' '); // YAML needs one after a colon or a dash
        }
        result.append(spelling.apply(value));
        copied = span.end();
    }

    private static Map<String, String> texts(Document document) {
        Map<String, String> texts = new LinkedHashMap<>();
        document.values().forEach((key, value) -> texts.put(key, value.text()));
        return texts;
    }
}
