package dev.confab.internal.api;

import dev.confab.access.Grant;
import dev.confab.access.Right;
import dev.confab.internal.json.Json;
import dev.confab.internal.state.ScheduleIndex;
import dev.confab.model.Pending;
import java.util.Map;
import java.util.stream.Stream;

/** Lists and cancels temporary values and scheduled changes. One counts as unknown unless the caller may read all its namespaces. */
final class PendingOperations {
    private PendingOperations() {}

    static Map<String, ?> list(Call call) {
        return Json.object(
                "pending", readable(call).map(pending -> json(call, pending)).toList());
    }

    static Map<String, ?> cancel(Call call) {
        String id = call.query().part("pending");
        Pending pending = readable(call)
                .filter(each -> each.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new Problem(Problem.Type.NOT_FOUND, "nothing of the id " + id + " is pending"));
        Write write = new Write(call);
        pending.namespaces().forEach(namespace -> write.requireRight(Right.WRITE, namespace));
        Conditions.of(call).requireNone();
        return write.answer(call.author().cancel(pending).join());
    }

    private static Stream<Pending> readable(Call call) {
        return ScheduleIndex.pending(call.state()).stream()
                .filter(pending -> pending.namespaces().isEmpty()
                        ? call.mayRead(Grant.EVERYTHING)
                        : pending.namespaces().stream().allMatch(call::mayRead));
    }

    private static Map<String, Object> json(Call call, Pending pending) {
        Map<String, Object> json = Json.object()
                .with("id", pending.id())
                .with("due", pending.due())
                .with("revision", pending.revision())
                .with("author", pending.author())
                .with("node", pending.node())
                .with("reason", pending.reason())
                .with("namespaces", pending.namespaces());
        return pending instanceof Pending.Expiry expiry
                ? Json.copyOf(json)
                        .with("namespace", expiry.namespace())
                        .with("key", expiry.key())
                        .with("restores", expiry.beneath())
                        .flag("sealed", call.state().seals().covers(expiry.namespace()))
                : Json.copyOf(json).with("changes", ((Pending.Scheduled) pending).changes());
    }
}
