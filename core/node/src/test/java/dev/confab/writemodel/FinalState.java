package dev.confab.writemodel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.ConfigMap;
import dev.confab.format.ConfigFormat;
import dev.confab.internal.state.rollout.RolloutRecord;
import dev.confab.model.Pending;
import dev.confab.schema.Rule;
import java.util.stream.Stream;

/** Compares all that a node has with the model. */
final class FinalState {

    private FinalState() {}

    static void check(Confab node, Model model) {
        for (Space space : Space.values()) {
            Content expected = model.newest(space);
            checkValues(node.map(space.namespace()), expected);
            assertThat(node.map(space.namespace()).labels())
                    .as("labels of %s", space)
                    .isEqualTo(expected.labels);
            assertThat(node.schema(space.namespace()).rules())
                    .as("rules of %s", space)
                    .map(Rule::target)
                    .containsExactlyElementsOf(expected.ruledKeys);
            checkPending(node, space, expected);
            checkRollouts(node, space, expected);
        }
    }

    private static void checkValues(ConfigMap map, Content expected) {
        assertThat(map.toMap()).as("values of %s", map).isEqualTo(expected.texts());
        expected.values.forEach(
                (key, value) -> assertThat(map.versioned(key).orElseThrow().version())
                        .as("version of %s in %s", key, map)
                        .isEqualTo(value.version()));
        if (!expected.order.isEmpty()) {
            assertThat(map.export(ConfigFormat.PROPERTIES).lines().map(line -> line.substring(0, line.indexOf('='))))
                    .as("order of %s", map)
                    .isEqualTo(expected.order);
        }
    }

    private static void checkPending(Confab node, Space space, Content expected) {
        assertThat(node.pending())
                .as("what is pending in %s", space)
                .filteredOn(pending -> pending.namespaces().contains(space.namespace()))
                .map(Pending::revision)
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(expected.scheduled.keySet().stream(), expected.temporary.values().stream())
                                .toList());
    }

    private static void checkRollouts(Confab node, Space space, Content expected) {
        expected.rollouts.forEach((started, rollout) -> {
            String id = RolloutRecord.id(node.token().epochCounter(), started);
            assertThat(node.rollout(id).status().phase())
                    .as("rollout %s in %s", id, space)
                    .isEqualTo(rollout.phase());
        });
    }
}
