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

    private static final Pattern FIRST_UNESCAPED = Pattern.compile("^((?:%..)*+)(.)");
    private static final Pattern DEVICE =
            Pattern.compile("(?i)(con|prn|aux|nul|(com|lpt)\\d|con(in|out)\\$) *(\\..*)?");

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
        String path = UNSAFE.matcher(namespace).replaceAll(unsafe -> escape(unsafe.group()));
        return ("/" + path + "/").contains("//") ? path.replace("/", "%2F") : path;
    }

    /** Returns another spelling of a segment of a {@link #path}, with one more character escaped; empty if all are. */
    public static Optional<String> escapeMore(String segment) {
        return Optional.of(FIRST_UNESCAPED.matcher(segment).replaceFirst(first -> "$1" + escape(first.group(2))))
                .filter(escaped -> !escaped.equals(segment));
    }

    /** Whether Windows reserves that name of a file or directory. */
    public static boolean isDevice(String name) {
        return DEVICE.matcher(name).matches();
    }

    private static String escape(String text) {
        return HexFormat.of().withPrefix("%").withUpperCase().formatHex(text.getBytes(UTF_8));
    }
}
