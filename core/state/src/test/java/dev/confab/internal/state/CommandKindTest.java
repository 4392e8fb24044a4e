package dev.confab.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class CommandKindTest {

    @Test
    void shouldHaveOneKindForEachCommand() {
        assertThat(Stream.of(Command.class.getPermittedSubclasses()).map(CommandKind::of))
                .containsExactlyInAnyOrder(CommandKind.values());
    }
}
