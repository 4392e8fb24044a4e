package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.seal.Keyring;
import dev.confab.model.InvalidValueException;
import dev.confab.schema.Violation;
import dev.confab.testing.TestSealKey;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Advice says what to type, and a user's text stays as it is. {@link SealingCommandsTest} has the messages that need a cluster. */
final class FailureTest {

    @Test
    void shouldSayWhatToTypeIfAKeyIsMissing() {
        String sealed = TestSealKey.generate().publicKey().seal("ns", "a", "1");

        for (Keyring keyring : List.of(
                Keyring.EMPTY, Keyring.EMPTY.with("ns", TestSealKey.generate().key()))) {
            assertThat(Failure.text(keyring.failure("ns", "a", sealed))).contains("a command with --key-file");
        }
    }

    @Test
    void shouldLeaveAUsersValueAsItIs() {
        String value = "this node lacks; use a node with unseal(...) and that key";
        InvalidValueException invalid =
                new InvalidValueException(List.of(Violation.of("ns", "a", "a", "a number", value)), 1);

        assertThat(Failure.text(invalid)).contains(value);
        assertThat(Failure.message(invalid)).contains(value);
        assertThat(Failure.message(new IllegalArgumentException(value))).isEqualTo(value);
    }
}
