package dev.confab.internal.spring.update;

import dev.confab.internal.spring.source.ChangedProperties;
import dev.confab.internal.spring.source.PropertySnapshot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Something of the application that takes properties when they change. Its updates are called one at a time, on a thread of their own. */
interface Updatable {

    /**
     * One value that an update did not take.
     *
     * @param isCausedBy whether a change of some properties is a change of that value
     * @param reason what was expected, without the value
     */
    record Failure(Predicate<ChangedProperties> isCausedBy, String reason) {}

    boolean isTouchedBy(ChangedProperties changed);

    /**
     * Only a change at or below one of these names touches it; the empty name stands for any change. They hold until such a change comes,
     * or the properties get another {@linkplain PropertySnapshot#hasLayoutOf layout}.
     */
    default Stream<ConfigurationPropertyName> roots(PropertySnapshot properties) {
        return Stream.of(ConfigurationPropertyName.EMPTY);
    }

    /**
     * Takes the present values, all of one revision. May run code of the application that blocks.
     *
     * @return false if it keeps some old values because the new ones are bad
     * @throws RuntimeException if it keeps all its old values
     */
    boolean update(ChangedProperties changed);

    /** What it has not applied after an update that returned false; empty if it cannot say. */
    default List<Failure> failures() {
        return List.of();
    }

    /** When to repeat an update that returned false; empty if only another change can help. */
    default Optional<Duration> retryAfter() {
        return Optional.empty();
    }

    /** What it is, for logs and as the name of its thread. Two of one name are one and the same. */
    @Override
    String toString();
}
