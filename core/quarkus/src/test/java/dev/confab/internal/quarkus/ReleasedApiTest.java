package dev.confab.internal.quarkus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.quarkus.Live;
import dev.confab.quarkus.PropertiesChangedEvent;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Programs that were compiled against a released extension run with the next one. Reflection checks the exact signatures that they link to. */
final class ReleasedApiTest {

    @Test
    void shouldKeepLiveAFunctionalInterface() throws NoSuchMethodException {
        Live<String> live = () -> "value";
        Supplier<String> supplier = live;

        assertThat(supplier.get()).isEqualTo("value");
        assertThat(Live.class.getMethod("get").getReturnType()).isEqualTo(Object.class);
    }

    @Test
    void shouldKeepTheConstructorAndTheKeysOfTheEvent() throws ReflectiveOperationException {
        PropertiesChangedEvent event =
                PropertiesChangedEvent.class.getConstructor(Set.class).newInstance(Set.of("key"));

        assertThat(event.keys()).containsExactly("key");
        assertThat(PropertiesChangedEvent.class.getMethod("keys").getReturnType())
                .isEqualTo(Set.class);
    }
}
