package dev.confab.internal.spring.update;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.internal.spring.source.ChangedProperties;
import dev.confab.internal.spring.source.PropertyReader;
import dev.confab.internal.spring.source.ValueExpression;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A condition as the build passes it to the running application, which may have no class files to read it from. Immutable.
 *
 * @param element the class, or {@code Class#method}, that has the condition
 * @param reader a {@link PropertyCondition} or a {@link ValueExpression}
 */
record RecordedCondition(String element, PropertyReader reader) {

    /** Each part is escaped, because Spring resolves placeholders and runs expressions in the argument of a bean. */
    String encode() {
        Stream<Object> parts = reader instanceof PropertyCondition property
                ? Stream.of(element, property.name(), property.expected(), property.matchesIfMissing())
                : Stream.of(element, ((ValueExpression) reader).text());
        return parts.map(part -> URLEncoder.encode(part.toString(), UTF_8)).collect(Collectors.joining(" "));
    }

    static RecordedCondition decode(String text) {
        List<String> parts = Stream.of(text.split(" ", -1))
                .map(part -> URLDecoder.decode(part, UTF_8))
                .toList();
        return new RecordedCondition(
                parts.get(0),
                parts.size() == 2
                        ? new ValueExpression(parts.get(1))
                        : new PropertyCondition(
                                ChangedProperties.nameOf(parts.get(1)),
                                parts.get(2),
                                Boolean.parseBoolean(parts.get(3))));
    }
}
