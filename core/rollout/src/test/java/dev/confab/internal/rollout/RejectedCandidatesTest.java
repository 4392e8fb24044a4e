package dev.confab.internal.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.replica.Layers;
import dev.confab.internal.settings.Binder;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.rollout.RolloutAction;
import dev.confab.rollout.Audience;
import dev.confab.settings.Default;
import dev.confab.settings.Rejection;
import dev.confab.settings.Setting;
import dev.confab.watch.Watch;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What rollouts do to the rejections of listeners, and these to rollouts. */
final class RejectedCandidatesTest {

    private static final String APP = "app";

    private final SteppedNode node = new SteppedNode();
    private final List<Integer> calls = new ArrayList<>();

    record Pool(@Default("8") int size, @Default("1") int queue) {}

    @Test
    void shouldEndTheRejectionOfACandidateWhenTheAbortBringsBackTheOldValue() {
        node.put(APP, "size", "1");
        size().follow(this::resize);
        watch();

        String id = take("size", "0");
        assertThat(node.faults).hasSize(2).allMatch(fault -> fault.startsWith(id + " a listener"));
        assertThat(node.settings.rejected()).map(Rejection::key).containsExactly("size", "size");

        node.control(id, RolloutAction.ABORT);
        assertThat(node.settings.rejected()).isEmpty();
    }

    @Test
    void shouldFailTheRolloutIfTheFirstCallThrowsOnItsCandidate() {
        node.put(APP, "size", "1");
        String id = take("size", "0");

        size().follow(this::resize);
        assertThat(node.faults).singleElement().asString().startsWith(id + " a listener");

        node.control(id, RolloutAction.ABORT);
        assertThat(calls).containsExactly(0, 8, 1);
        assertThat(node.settings.rejected()).isEmpty();
    }

    @Test
    void shouldFailNoRolloutOfAnotherKeyWithAnOldOrRepeatedRejection() {
        size().follow(this::resize);
        watch();
        node.put(APP, "size", "0");

        take("queue", "2");
        node.put(APP, "size", "0");

        assertThat(calls).containsExactly(8, 0, 0);
        assertThat(node.faults).isEmpty();
        assertThat(node.settings.rejected()).map(Rejection::key).containsExactly("size", "size");
    }

    private Setting<Integer> size() {
        return node.settings.bind(Layers.of(APP), "", Binder.of(Pool.class)).map(Pool::size);
    }

    private void watch() {
        node.watches.listen(APP, Watch.namespace(), event -> {
            if (event.changes().stream()
                    .anyMatch(one -> one.newValue().orElse("").equals("0"))) {
                throw new IllegalArgumentException();
            }
        });
    }

    private String take(String key, String value) {
        return node.take(Audience.nodes(), new Operation.Put(APP, key, value));
    }

    private void resize(int size) {
        calls.add(size);
        if (size == 0) {
            throw new IllegalArgumentException();
        }
    }
}
