package dev.confab.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.state.codec.StateCodec;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class TombstonesTest {

    private static final int KEYS = 1_000;
    private static final int DAYS = 2 * Tombstones.SPARE_MAX / KEYS;

    private Client client = Client.foundedWithRules(Rules.TOMBSTONES);

    @Test
    void shouldBoundThoseOfTheStoreAndLeaveAQuietTenantAlone() {
        churn("quiet", 5);

        for (int day = 0; day < DAYS; day++) {
            churn("busy/" + day, KEYS);
            assertThat(Tombstones.spare(state())).isLessThanOrEqualTo(Tombstones.SPARE_MAX);
        }

        assertThat(state().namespace("quiet").tombstones().size()).isEqualTo(5);
        assertThat(state().namespace("busy/0").tombstones().size()).isEqualTo(1);
    }

    @Test
    void shouldNeverRepeatAVersionNorLoseTheRevisionOfANamespace() {
        churn("first", KEYS + 1);
        long revision = state().namespace("first").revision();
        IntStream.range(0, DAYS).forEach(day -> churn("busy/" + day, KEYS));

        Namespace restored = StateCodec.decode(StateCodec.encode(state())).namespace("first");

        assertThat(restored.tombstones().get("key0")).isNull();
        assertThat(restored.revision()).isEqualTo(revision);
        assertThat(restored.nextVersion("key0")).isEqualTo(3);
    }

    @Test
    void shouldLeadToOneStateWithAndWithoutASnapshot() {
        State follower = state();
        for (int day = 0; day < DAYS; day++) {
            for (Commit commit : churn("busy/" + day % 7 + "/" + day, KEYS - day)) {
                follower = (day % 9 == 0 ? StateCodec.decode(StateCodec.encode(follower)) : follower).apply(commit);
            }
        }

        assertThat(StateCodec.encode(follower)).isEqualTo(StateCodec.encode(state()));
    }

    @Test
    void shouldBoundThoseOfTheStateThatADecryptingNodeShows() {
        State stored = state();
        State shown = stored;
        for (int day = 0; day < DAYS; day++) {
            String name = "busy/" + day;
            for (Commit commit : churn(name, KEYS)) {
                stored = stored.apply(commit);
                shown = stored.showing(shown, Map.of(name, stored.namespace(name)));
            }
        }

        assertThat(Tombstones.spare(shown)).isEqualTo(Tombstones.spare(stored));
    }

    @Test
    void shouldDropNoneBeforeTheUpgrade() {
        client = Client.foundedWithRules(Rules.TENANTS);

        IntStream.range(0, DAYS).forEach(day -> churn("busy/" + day, KEYS));

        assertThat(Tombstones.spare(state())).isEqualTo(DAYS * (KEYS - 1L));
    }

    private List<Commit> churn(String namespace, int keys) {
        return List.of(
                commit(keys, key -> new Operation.Put(namespace, key, "true")),
                commit(keys, key -> new Operation.Remove(namespace, key)));
    }

    private Commit commit(int keys, Function<String, Operation> operation) {
        List<Operation> operations = IntStream.range(0, keys)
                .mapToObj(i -> operation.apply("key" + i))
                .toList();
        return Objects.requireNonNull(
                client.send(new Command.Update(List.of(), operations, false)).commit());
    }

    private State state() {
        return client.machine.state();
    }
}
