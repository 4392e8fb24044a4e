package dev.confab.internal.api;

import dev.confab.internal.api.message.ValueMessages.PendingView;
import dev.confab.internal.api.message.ValueMessages.ScheduleDetails;
import dev.confab.internal.api.message.ValueMessages.ScheduledWrite;
import dev.confab.internal.state.Decision;
import dev.confab.internal.state.FutureStates;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.ScheduledKeys;
import dev.confab.internal.text.NameList;
import dev.confab.model.Pending;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Describes scheduled changes with their values, and with whether the voters will drop them. Confined to the request's thread. */
final class ScheduleViews {

    private final Call call;
    private final Map<String, String> dropReasonsById = new HashMap<>();

    /** Tries those that the caller may read whole, up to {@link FutureStates#PENDING_MAX}. */
    ScheduleViews(Call call, List<Pending> visible) {
        this.call = call;
        List<String> namespaces = visible.stream()
                .filter(Pending.Scheduled.class::isInstance)
                .flatMap(schedule -> schedule.namespaces().stream())
                .toList();
        for (FutureStates.Step step : new FutureStates(call.state(), namespaces, call::mayRead).steps()) {
            Decision refusal = step.refusal();
            if (refusal != null) {
                dropReasonsById.put(step.id(), dropReason(refusal));
            }
        }
    }

    /** As for a rollout, an exact read is not enough: a shared layer may be written together with other tenants' namespaces. */
    static boolean isPartlyReadable(Call call, Pending pending) {
        return pending instanceof Pending.Scheduled
                && pending.namespaces().stream().anyMatch(call::mayReadBelow);
    }

    /** Names no namespace, key or value that the caller may not read. */
    PendingView view(Pending.Scheduled schedule) {
        List<String> namespaces =
                schedule.namespaces().stream().filter(call::mayRead).toList();
        List<Operation> operations = ScheduledKeys.operations(call.state(), schedule.id()).stream()
                .filter(operation -> call.mayRead(operation.namespace()))
                .toList();
        ScheduleDetails details = new ScheduleDetails(
                operations.stream().map(ScheduleViews::write).toList(),
                namespaces.size() < schedule.namespaces().size(),
                Optional.ofNullable(dropReasonsById.get(schedule.id())));
        return new PendingView(
                schedule.id(),
                schedule.due(),
                schedule.revision(),
                schedule.author(),
                schedule.node(),
                schedule.reason(),
                namespaces,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                /* sealed= */ false,
                Optional.of(operations.stream().map(Operation::toString).toList()),
                Optional.of(details));
    }

    private static ScheduledWrite write(Operation operation) {
        Duration expiresAfter = operation instanceof Operation.Put put ? put.expiresAfter() : null;
        return new ScheduledWrite(
                operation.namespace(),
                operation.key(),
                Optional.ofNullable(operation.newValue()),
                Optional.ofNullable(expiresAfter).map(Duration::toMillis));
    }

    /** Without values, and without rules, which may quote them. */
    private static String dropReason(Decision refusal) {
        if (refusal instanceof Decision.Invalid invalid) {
            List<String> keys = invalid.violations().stream()
                    .map(violation -> violation.key() + " in " + violation.namespace())
                    .distinct()
                    .toList();
            return "it would break a rule for " + NameList.of(keys);
        }
        return refusal instanceof Decision.Refused refused
                ? "it would exceed the limit " + refused.limit() + " of " + refused.max()
                : "the voters would refuse it";
    }
}
