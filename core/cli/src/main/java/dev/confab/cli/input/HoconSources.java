package dev.confab.cli.input;

import static dev.confab.format.FormatLimits.DEFAULTS;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderClasspath;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigIncluderURL;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigParseOptions;
import dev.confab.cli.TextInput;
import dev.confab.format.ConfigFile;
import dev.confab.format.ConfigFormatException;
import dev.confab.internal.format.FileText;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Parses a HOCON file and those that it includes from its directory. The library would follow a kind of include that is not implemented here. Used once. */
final class HoconSources implements ConfigIncluder, ConfigIncluderFile, ConfigIncluderURL, ConfigIncluderClasspath {

    /** Without the name, since a URL may have a password. */
    private static final String OUTSIDE =
            "expected an include of a file in the imported file's directory; put it there";

    final Path file;
    final Consumer<String> warn;
    private final Charset encoding;
    private final Map<String, List<String>> lines = new HashMap<>();
    private final Deque<Path> open = new ArrayDeque<>();
    private int files;
    private long chars;

    HoconSources(Path file, Charset encoding, Consumer<String> warn) {
        this.file = file;
        this.encoding = encoding;
        this.warn = warn;
    }

    ConfigObject parse(Path path, String text) {
        chars += text.length();
        if (open.size() > DEFAULTS.nestingMax()) {
            throw refusal("", "the includes form a cycle, or are deeper than " + DEFAULTS.nestingMax());
        } else if (++files > DEFAULTS.documentsMax() || chars > DEFAULTS.fileBytesMax()) {
            throw refusal(
                    "",
                    "expected at most " + DEFAULTS.documentsMax() + " files (documentsMax) with "
                            + DEFAULTS.fileBytesMax() + " characters (fileBytesMax); import them separately");
        }
        lines.put(path.toString(), text.lines().toList());
        var options = ConfigParseOptions.defaults().setIncluder(this).setOriginDescription(path.toString());
        options = open.isEmpty() ? options : options.setSyntaxFromFilename(path.toString());
        open.push(path);
        Config parsed = ConfigFactory.parseString(text.replaceAll("\r\n?", "\n"), options);
        open.pop();
        return parsed.root();
    }

    /** Returns a text that sorts keys as they are written. The library forgets their order, and knows no columns. */
    String place(String key, ConfigOrigin origin) {
        String name = origin.withLineNumber(-1).description();
        List<String> all = lines.getOrDefault(name, List.of());
        int line = origin.lineNumber();
        String text = line < 1 || line > all.size() ? "" : all.get(line - 1);
        int column = text.split("(?<![\\w-])" + Pattern.quote(key) + "\"?\\s*[.:={+]", 2)[0].length();
        return String.format(Locale.ROOT, "%s %9d %9d %s", name, line, column, key);
    }

    @Override
    public ConfigObject include(ConfigIncludeContext context, String name) {
        Path directory = file.toAbsolutePath().resolveSibling("");
        Path including = open.element().toAbsolutePath();
        boolean isRelative = !TextInput.isStandardInput(file) && !name.contains(":");
        if (!isRelative || !including.resolveSibling(name).normalize().startsWith(directory.normalize())) {
            throw refusal(name, OUTSIDE);
        }
        boolean hasEnding = name.matches(".*\\.(conf|hocon|json|properties)");
        ConfigObject all = null;
        for (String ending : hasEnding ? List.of("") : List.of(".conf", ".json", ".properties")) {
            Path path = open.element().resolveSibling(name + ending);
            try {
                if (!path.toRealPath().startsWith(directory.toRealPath()) || !Files.isRegularFile(path)) {
                    throw refusal(name, OUTSIDE);
                }
            } catch (IOException e) {
                continue; // missing, which is reported below
            }
            byte[] bytes = ConfigFile.bytes(path, DEFAULTS);
            ConfigObject parsed = parse(path, FileText.decode(path.toString(), bytes, encoding, ""));
            all = all == null ? parsed : all.withFallback(parsed);
        }
        if (all == null && !context.parseOptions().getAllowMissing()) {
            throw refusal(name, "the required file " + name + " is missing; put it beside the file that includes it");
        } else if (all == null) {
            warn.accept(open.element() + " includes " + name + ", which is not in its directory, and is left out");
        }
        return all == null ? ConfigFactory.empty().root() : all;
    }

    @Override
    public ConfigObject includeFile(ConfigIncludeContext context, File name) {
        return include(context, name.getPath());
    }

    @Override
    public ConfigObject includeURL(ConfigIncludeContext context, URL url) {
        throw refusal("url(", OUTSIDE);
    }

    @Override
    public ConfigObject includeResources(ConfigIncludeContext context, String name) {
        throw refusal(name, OUTSIDE);
    }

    @Override
    public ConfigIncluder withFallback(ConfigIncluder fallback) {
        return this;
    }

    /** The library does not say where an include is, so this takes the first one with that text. */
    private ConfigFormatException refusal(String text, String reason) {
        String name = open.element().toString();
        List<String> all = lines.getOrDefault(name, List.of());
        var found = all.stream().filter(line -> line.contains(text) && line.matches("[^#/]*include.*"));
        int line = found.findFirst().map(all::indexOf).orElse(-1) + 1;
        return new ConfigFormatException(name, line, Math.min(line, 1), reason);
    }
}
