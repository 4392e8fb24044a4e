package dev.confab.cli.node;

import dev.confab.cli.ConnectionSettings;
import dev.confab.cli.SettingFlags;
import dev.confab.internal.options.OptionTable;
import dev.confab.internal.options.OptionTexts;
import dev.confab.internal.options.TextOptions;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** The options of a node, from the flags, the environment and the file of a command. Its messages name flags. Confined to one thread. */
public final class CommandOptions extends TextOptions {

    private final ConnectionSettings settings;

    /** @throws IllegalArgumentException if the file has a name that is no option */
    public CommandOptions(ConnectionSettings settings) {
        super(
                flags(settings),
                OptionTexts.ofVariables(settings.environment()),
                OptionTexts.ofProperties(settings.file()));
        this.settings = settings;
    }

    private static OptionTexts flags(ConnectionSettings settings) {
        Map<String, String> properties = new LinkedHashMap<>();
        for (String name : settings.said().keySet()) {
            settings.findSaid(name).ifPresent(value -> properties.put(OptionTable.PREFIX + name, value));
        }
        return OptionTexts.ofProperties(properties);
    }

    @Override
    public String require(String name) {
        return text(name).orElseGet(() -> settings.require(name));
    }

    @Override
    public String spelling(String name) {
        return settings.findSaid(name).isPresent() ? SettingFlags.nameOf(name) : super.spelling(name);
    }

    /** A file that cannot be read has its own exit code. */
    @Override
    public RuntimeException refusal(String name, RuntimeException cause) {
        return cause instanceof UncheckedIOException ? cause : super.refusal(name, cause);
    }
}
