package dev.confab.cli.input;

import static dev.confab.format.ConfigFormat.JSON;
import static dev.confab.format.FormatLimits.DEFAULTS;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigResolver;
import com.typesafe.config.ConfigValue;
import dev.confab.format.ConfigFormatException;
import dev.confab.internal.format.ParsedFile;
import dev.confab.internal.text.Escapes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Resolves a HOCON file without the environment, and reads the result as JSON. Used once. */
final class HoconFile implements ConfigResolver {

    /** The library has no limits, and a few substitutions that double each other take any time and memory. */
    private static final int SECONDS_MAX = 30;

    /** A key whose first definition extends an earlier value, as {@code +=} does. The library asks no resolver for that. */
    private static final Pattern SELF_REFERENCE = Pattern.compile("^\"([^\"]++)\":\\$\\{\\?([^}]*\\1)\"?}");

    private final HoconSources sources;
    private final Set<String> unset = new TreeSet<>();
    private final StringBuilder json = new StringBuilder();

    /** The file and line of each line of the JSON. As far as the order allows, a value keeps its line. */
    private final List<ConfigOrigin> origins = new ArrayList<>();

    HoconFile(HoconSources sources) {
        this.sources = sources;
    }

    ParsedFile read(String text) {
        FutureTask<ParsedFile> parsed = new FutureTask<>(() -> resolve(text));
        Thread reader = new Thread(parsed, "confab-hocon");
        reader.setDaemon(true);
        reader.start();
        try {
            return parsed.get(SECONDS_MAX, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while " + sources.file + " was read", e);
        } catch (ExecutionException | TimeoutException e) {
            if (e.getCause() instanceof ConfigException cause && cause.origin() != null) {
                String said = String.valueOf(cause.getMessage());
                said = said.replace(cause.origin().description(), "").replaceFirst("^: *", "");
                if (cause instanceof ConfigException.UnresolvedSubstitution) {
                    throw failure(cause.origin(), said + "; the import reads no environment, so set it in the file");
                }
                said = (": " + said).replaceFirst("(?s)(: (Key )?'|(?<=.) ?['\":,]).*", ""); // the rest has values
                throw failure(cause.origin(), "expected HOCON, with special characters in double quotes" + said);
            } else if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            String reason = "it needs over " + SECONDS_MAX + " s, or all memory; look for substitutions that multiply";
            throw new ConfigFormatException(sources.file.toString(), 0, 0, reason + ", or split it");
        }
    }

    private ParsedFile resolve(String text) {
        ConfigObject written = sources.parse(sources.file, text);
        ConfigResolveOptions options = ConfigResolveOptions.noSystem().appendResolver(this);
        origins.add(written.origin().withLineNumber(1));
        append("", written.toConfig().resolve(options).root(), written);
        if (!unset.isEmpty()) {
            sources.warn.accept("the import reads no environment or reference.conf, and takes as unset: " + unset);
        }
        try {
            var parsed = ParsedFile.readLeniently(sources.file.toString(), json.toString(), JSON, sources.warn);
            parsed.values(List.of()).forEach((key, value) -> ImportFormat.warnOfText(key, value, sources.warn));
            return parsed;
        } catch (ConfigFormatException e) {
            throw failure(origins.get(Math.max(0, e.line() - 1)), e.reason());
        }
    }

    /** @param written the value before it was resolved, which has its own place, and not that of what it refers to */
    private void append(String name, ConfigValue value, ConfigValue written) {
        ConfigOrigin at = written.origin().withLineNumber(written.origin().lineNumber());
        while (origins.size() < at.lineNumber()
                || !at.description().equals(origins.get(origins.size() - 1).description())) {
            origins.add(at);
            json.append('\n');
        }
        if (json.append(name).length() > DEFAULTS.fileBytesMax()) {
            throw failure(
                    at,
                    "expected at most " + DEFAULTS.fileBytesMax()
                            + " characters (fileBytesMax) after substitutions; split the file");
        } else if (!(value instanceof ConfigObject) && !written.equals(value)) {
            String definition = name + written.render(ConfigRenderOptions.concise());
            SELF_REFERENCE.matcher(definition).results().forEach(found -> unset.add(found.group(2)));
        }
        if (value instanceof ConfigObject object) {
            TreeMap<String, Map.Entry<String, ConfigValue>> sorted = new TreeMap<>();
            for (var entry : object.entrySet()) {
                sorted.put(sources.place(entry.getKey(), member(written, entry).origin()), entry);
            }
            json.append('{');
            sorted.forEach((place, entry) -> {
                json.append(place.equals(sorted.firstKey()) ? "" : ",");
                append(Escapes.json(entry.getKey()) + ":", entry.getValue(), member(written, entry));
            });
            json.append('}');
        } else if (value instanceof ConfigList list) {
            ConfigList items = written instanceof ConfigList own && own.size() == list.size() ? own : list;
            json.append('[');
            for (int i = 0; i < list.size(); i++) {
                append(i == 0 ? "" : ",", list.get(i), items.get(i));
            }
            json.append(']');
        } else {
            // Only getString returns a number as it was written. JSON has no 0640, -.5 or 1.
            String text = value.unwrapped() == null ? "null" : value.atKey("v").getString("v");
            boolean isText = value.unwrapped() instanceof String || text.matches("-?(0\\d|\\.).*|.*\\.(\\D.*)?");
            json.append(isText ? Escapes.json(text) : text);
        }
    }

    private static ConfigValue member(ConfigValue written, Map.Entry<String, ConfigValue> resolved) {
        ConfigValue value = resolved.getValue();
        try {
            return written instanceof ConfigObject object ? object.getOrDefault(resolved.getKey(), value) : value;
        } catch (ConfigException.NotResolved e) {
            return value; // the object is merged with a substitution
        }
    }

    /** Gets each substitution that the files do not set. */
    @Override
    public @Nullable ConfigValue lookup(String path) {
        unset.add(path);
        return null;
    }

    @Override
    public ConfigResolver withFallback(ConfigResolver fallback) {
        return this;
    }

    private static ConfigFormatException failure(ConfigOrigin origin, String reason) {
        return new ConfigFormatException(origin.description().replace(": ", ":"), 0, 0, reason);
    }
}
