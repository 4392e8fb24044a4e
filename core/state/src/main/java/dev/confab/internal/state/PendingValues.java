package dev.confab.internal.state;

import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.model.Pending;
import dev.confab.model.VersionedValue;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The values of a state that may yet take effect. Pure. */
public final class PendingValues {

    private PendingValues() {}

    /** Receives one of them. */
    public interface Visitor {

        /** Gets a value, and a sentence for people that says where it waits. */
        void visit(String namespace, String key, String value, String where);
    }

    /** Visits what is scheduled, what is beneath temporary values, and the candidates of rollouts. */
    public static void forEach(State state, Visitor visitor) {
        for (Pending pending : ScheduleIndex.pending(state)) {
            if (pending instanceof Pending.Expiry expiry) {
                String where = "it comes back at " + expiry.due() + ", when a temporary value ends";
                expiry.beneath().ifPresent(value -> visitor.visit(expiry.namespace(), expiry.key(), value, where));
            } else {
                visitScheduled(state, pending, visitor);
            }
        }
        Rollouts.open(state)
                .forEach(rollout -> rollout.namespaces()
                        .forEach(namespace -> Rollouts.candidates(state, namespace)
                                .forEach((key, value) -> {
                                    if (value != null) {
                                        visitor.visit(
                                                namespace, key, value, "it is a candidate of rollout " + rollout.id());
                                    }
                                })));
    }

    /** Returns that state as if only the temporary value of that key had ended. */
    public static State withValueBeneath(State state, String namespace, String key) {
        String beneath = Expiries.beneath(state, new Operation.Remove(namespace, key));
        Map<String, @Nullable VersionedValue> restored = new HashMap<>();
        restored.put(key, beneath == null ? null : new VersionedValue(beneath, 0, 0));
        return state.showing(state, Map.of(namespace, state.namespace(namespace).with(restored)));
    }

    private static void visitScheduled(State state, Pending scheduled, Visitor visitor) {
        String where = "it is scheduled for " + scheduled.due() + " as " + scheduled.id();
        state.namespace(SystemNamespaces.SCHEDULED).get(scheduled.id()).ifPresent(text -> {
            for (Operation operation : PendingText.operations(text.value())) {
                if (operation instanceof Operation.Put put) {
                    visitor.visit(put.namespace(), put.key(), put.value(), where);
                }
            }
        });
    }
}
