package dev.confab.internal.spring.source;

import java.util.Set;
import java.util.function.Predicate;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * The properties that the log has taken at the start, if it takes values of Confab. Immutable.
 *
 * @param start the properties at that time
 */
public record LogProperties(Set<ConfigurationPropertyName> names, PropertySnapshot start) implements PropertyReader {

    public static final String BEAN_NAME = "confabLogProperties";

    /** Lets the log take values of Confab. */
    public static final String OPTION = "confab.configure-logging";

    private static final Set<ConfigurationPropertyName> FILE = Set.of(
            ConfigurationPropertyName.of("logging.file.name"), ConfigurationPropertyName.of("logging.file.path"));

    /** Whether that key is one of Boot's own that the option admits. */
    static boolean isFile(String key) {
        return FILE.contains(ChangedProperties.nameOf(key));
    }

    @Override
    public Predicate<ConfigurationPropertyName> reads(PropertySnapshot properties) {
        return names::contains;
    }
}
