package dev.confab.internal.api;

import dev.confab.Rollback;
import dev.confab.access.Right;
import dev.confab.history.Comparison;
import dev.confab.internal.api.message.WriteMessages.RollbackBody;
import dev.confab.model.Outcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Rolls a namespace back, or some of its keys. */
final class RollbackOperation {
    private RollbackOperation() {}

    static Record rollback(Call call) {
        String namespace = call.query().part("namespace");
        RollbackBody body = call.body(RollbackBody.class);
        Write write = new Write(call).requireRight(Right.WRITE, namespace);
        Rollback rollback = call.author().rollback();
        Conditions.of(call).revision().ifPresent(rollback::ifRevision);
        rollback.to(HistoryOperations.revision(call, namespace, body.to()));
        if (body.keys().isPresent()) { // an empty list must not mean all
            rollback.keys(namespace, body.keys().get().toArray(String[]::new));
        } else {
            rollback.namespace(namespace);
        }
        if (body.withRules()) {
            write.requireRight(body.keys().isPresent() ? Right.WRITE : Right.SCHEMA, namespace);
            rollback.withRules();
        }
        if (write.isDryRun()) {
            return write.dryRunAnswer(
                    rollback.dryRun(), byNamespace(rollback.preview().differences()));
        }
        Outcome outcome = rollback.commit().join();
        return write.requireWrite(
                        namespace,
                        body.keys().isPresent()
                                ? body.keys().get()
                                : call.node()
                                        .replica()
                                        .state()
                                        .namespace(namespace)
                                        .keys())
                .answer(outcome);
    }

    /** Each is from {@code namespace@revision}. */
    static Map<String, Comparison> byNamespace(List<Comparison> differences) {
        Map<String, Comparison> named = new LinkedHashMap<>();
        differences.forEach(each ->
                named.put(each.from().substring(0, each.from().lastIndexOf('@')), each));
        return named;
    }
}
