package dev.confab.internal.api;

import dev.confab.Transaction;
import dev.confab.internal.json.JsonObject;
import dev.confab.internal.state.NameRules;
import dev.confab.model.Token;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes of single keys, and transactions. */
final class Transactions {
    private Transactions() {}

    static Map<String, ?> put(Call call) {
        Optional<Duration> expiresAfter =
                call.query().find("expiresAfter").map(text -> Query.duration("expiresAfter", text));
        String value = call.bodyText();
        return ofKey(call, (transaction, namespace, key) -> put(transaction, namespace, key, value, expiresAfter));
    }

    static Map<String, ?> remove(Call call) {
        return ofKey(call, Transaction::remove);
    }

    private interface KeyChange {
        Transaction apply(Transaction transaction, String namespace, String key);
    }

    private static Map<String, ?> ofKey(Call call, KeyChange change) {
        String namespace = call.query().part("namespace");
        String key = NameRules.requireKey(call.query().part("key"));
        Write write = new Write(call).requireWrite(namespace, List.of(key));
        Transaction transaction = change.apply(call.author().transaction(), namespace, key);
        Conditions.of(call)
                .version(namespace, key)
                .ifPresent(version -> transaction.ifVersion(namespace, key, version));
        return write.run(transaction::dryRun, transaction::commit);
    }

    static Map<String, ?> commit(Call call) {
        JsonObject body = call.body("conditions", "changes", "onlyIfChanged", "effectiveAt");
        Write write = new Write(call);
        Transaction transaction = call.author().transaction();
        if (body.objects("changes").isEmpty()) {
            throw new IllegalArgumentException("a transaction must have changes, had none");
        }
        body.objects("changes").forEach(change -> addChange(change, transaction, write));
        body.objects("conditions").forEach(condition -> addCondition(call, condition, transaction));
        Conditions.of(call)
                .revision()
                .ifPresent(revision ->
                        write.namespaces().forEach(namespace -> transaction.ifRevision(namespace, revision)));
        if (body.is("onlyIfChanged")) {
            transaction.onlyIfChanged();
        }
        body.findText("effectiveAt").ifPresent(time -> transaction.effectiveAt(Query.time("effectiveAt", time)));
        return write.run(transaction::dryRun, transaction::commit);
    }

    private static void addChange(JsonObject change, Transaction transaction, Write write) {
        String namespace = change.text("namespace");
        String key = change.text("key");
        write.requireWrite(namespace, List.of(key));
        if (change.is("remove")) {
            change.only("namespace", "key", "remove");
            transaction.remove(namespace, key);
        } else {
            change.only("namespace", "key", "value", "expiresAfter", "remove");
            put(
                    transaction,
                    namespace,
                    key,
                    change.text("value"),
                    change.findText("expiresAfter").map(text -> Query.duration("expiresAfter", text)));
        }
    }

    /** A condition tells something of its namespace, so it needs {@code READ}. */
    private static void addCondition(Call call, JsonObject condition, Transaction transaction) {
        String namespace = call.requireReadable(condition.text("namespace"));
        if (condition.has("unchangedSince")) {
            Token position = Query.position(
                    "unchangedSince",
                    condition.only("namespace", "unchangedSince").text("unchangedSince"));
            call.reach(position);
            transaction.ifRevision(namespace, position.revision());
        } else {
            transaction.ifVersion(
                    namespace, condition.only("namespace", "key", "version").text("key"), condition.number("version"));
        }
    }

    private static Transaction put(
            Transaction transaction, String namespace, String key, String value, Optional<Duration> expiresAfter) {
        return expiresAfter.isPresent()
                ? transaction.put(namespace, key, value, expiresAfter.get())
                : transaction.put(namespace, key, value);
    }
}
