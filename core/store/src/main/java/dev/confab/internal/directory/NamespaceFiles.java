package dev.confab.internal.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Which file of a directory stands for which namespace: {@code prod/acme/orders.yml} for {@code prod/acme/orders}. */
public final class NamespaceFiles {
    public static final String SCHEMA = ".schema";

    private static final Pattern ENDING = Pattern.compile("(?i)\\.(properties|ya?ml|json|schema)$");

    /** What some file system refuses or changes, and the dot of a hidden file. Java cannot open a name beyond ASCII in every locale. */
    private static final Pattern UNSAFE = Pattern.compile("[^ -~]+|[%\\\\:*?\"<>|]|(?<![^/])[. ]|[. ](?![^/])");

    private static final Pattern ESCAPES = Pattern.compile("(?:%\\p{XDigit}{2})++");

    private NamespaceFiles() {}

    /** Returns the namespace of a path within the directory; empty if its ending is none of ours. */
    public static Optional<String> namespace(Path relative) {
        String name = relative.toString().replace(File.separatorChar, '/');
        Matcher ending = ENDING.matcher(name);
        return !ending.find()
                ? Optional.empty()
                : Optional.of(ESCAPES.matcher(name.substring(0, ending.start()))
                        .replaceAll(escapes -> Matcher.quoteReplacement(URLDecoder.decode(escapes.group(), UTF_8))));
    }

    static boolean isSchema(Path file) {
        return file.toString().toLowerCase(Locale.ROOT).endsWith(SCHEMA);
    }

    /** Returns the path of a namespace's files within the directory, without the ending. It never leads out of the directory. */
    public static String path(String namespace) {
        String path = UNSAFE.matcher(namespace)
                .replaceAll(unsafe -> HexFormat.of()
                        .withPrefix("%")
                        .withUpperCase()
                        .formatHex(unsafe.group().getBytes(UTF_8)));
        return ("/" + path + "/").contains("//") ? path.replace("/", "%2F") : path;
    }
}
