package dev.confab.internal.format;

import dev.confab.internal.text.UserText;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Warnings about files that only another configuration system understands. {@link ForeignNotation} has those about values. */
public final class ForeignContent {

    /** Ends a message with the page of the guide. */
    public static final String SEE_GUIDE = "; see \"Move from another configuration server\" in the guide";

    private static final String OBJECT = "\\A\\s*+\\{";
    private static final String ARRAY = "\\A\\s*+\\[\\s*+\\{";
    private static final String CONFIG_MAP = "a Kubernetes ConfigMap";
    private static final String UNWRAP =
            "use what is below data: kubectl get configmap NAME -o jsonpath='{.data}' > values.json,"
                    + " or for a file in it, -o jsonpath='{.data.application\\.yml}' > values.yml";
    private static final String COPY = "copy the values from a running application with SourceValues.of" + SEE_GUIDE;

    private static final List<Export> EXPORTS = List.of(
            new Export(CONFIG_MAP, UNWRAP, "(?m)^apiVersion:", "(?m)^[ -]{0,4}kind: +[\"']?ConfigMap\\b"),
            new Export(
                    CONFIG_MAP, UNWRAP, OBJECT, member("kind") + "\"ConfigMap\"", member("apiVersion"), member("data")),
            new Export(
                    "an answer of Spring Cloud Config",
                    "convert it with confab migrate FILE --to prod --out config/",
                    OBJECT,
                    member("propertySources") + "\\[",
                    member("profiles") + "\\["),
            new Export(
                    "an export of etcd",
                    "write the decoded keys and values as lines such as pool.size=10 into a properties file, and use that",
                    OBJECT,
                    member("kvs") + "\\[",
                    member("mod_revision")),
            new Export("an export of Apollo", COPY, ARRAY, member("key"), member("lineNum")),
            new Export("an export of Consul", COPY, ARRAY, member("key"), member("flags")));

    /** A file is that export if it has all the signs. */
    private record Export(String what, String advice, List<Pattern> signs) {

        Export(String what, String advice, String... signs) {
            this(what, advice, Stream.of(signs).map(Pattern::compile).toList());
        }

        boolean matches(String text) {
            return signs.stream().allMatch(sign -> sign.matcher(text).find());
        }
    }

    private ForeignContent() {}

    /** Recognizes an export by its text. Call it before parsing: some exports are refused, and Apollo's are JSON under any ending. */
    public static Optional<String> fileWarning(String name, byte[] bytes) {
        String text = UserText.decodeReplacing(bytes); // the parser reports malformed bytes
        return EXPORTS.stream()
                .filter(export -> export.matches(text))
                .findFirst()
                .map(export -> name + " looks like " + export.what()
                        + ", which Confab does not unwrap, so an application would not find its keys; "
                        + export.advice());
    }

    private static String member(String name) {
        return "\"" + name + "\"\\s*+:\\s*+";
    }
}
