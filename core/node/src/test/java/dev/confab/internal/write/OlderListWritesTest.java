package dev.confab.internal.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.ListKeys;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.WholeList;
import dev.confab.model.InvalidValueException;
import dev.confab.model.Outcome;
import dev.confab.model.RulesUpgradeRequiredException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole lists in a cluster whose voters do not know them yet. */
@Tag("slow")
final class OlderListWritesTest {

    private static final WholeList HOSTS = new WholeList("app", "hosts");

    private final TestWriters writers = new TestWriters();
    private final TestWriters.Path first = writers.start(Keyring.EMPTY);
    private final TestWriters.Path second = writers.start(Keyring.EMPTY);

    @BeforeEach
    void catchUp() {
        first.pull();
        second.pull();
    }

    @AfterEach
    void close() {
        writers.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldRemoveItemsThatItsNodeHadNotSeen(int size) {
        Map<String, String> values = size == 0 ? Map.of() : Map.of("hosts[0]", "x");
        CompletableFuture<Void> gate = second.hold();
        CompletableFuture<Outcome> late = second.write(update(values, null));
        first.write(update(ListKeys.flattened("hosts", List.of("a", "b", "c")), null))
                .join();

        gate.complete(null);

        assertThat(late.join()).isInstanceOf(Outcome.Committed.class);
        assertThat(second.pull().namespace("app").toMap()).isEqualTo(values);
    }

    @Test
    void shouldAskForTheUpgradeBeforeATemporaryOrScheduledList() {
        Command.Update temporary = update(Map.of("hosts[0]", "x"), Duration.ofHours(1));
        Command scheduled =
                new Command.Schedule(List.of(), update(Map.of(), null).operations(), Instant.now());

        for (Command command : List.of(temporary, scheduled)) {
            assertThatThrownBy(() -> first.write(command).join())
                    .hasCauseInstanceOf(RulesUpgradeRequiredException.class);
        }
    }

    @Test
    void shouldCheckTheRuleOfAListOnTheWritingNode() {
        first.write(put(SystemNamespaces.schema("app"), "hosts[..]", "")).join();

        assertThatThrownBy(() -> first.write(put("app", "hosts[3]", "x")).join())
                .hasCauseInstanceOf(InvalidValueException.class);
    }

    private static Command put(String namespace, String key, String value) {
        return new Command.Update(List.of(), List.of(new Operation.Put(namespace, key, value)), false);
    }

    private static Command.Update update(Map<String, String> values, Duration expiresAfter) {
        List<Operation> operations = new ArrayList<>();
        HOSTS.replace(operations, values, expiresAfter);
        return new Command.Update(List.of(), operations, false);
    }
}
