package dev.confab.internal.api;

import dev.confab.Author;
import dev.confab.DryRun;
import dev.confab.Transaction;
import dev.confab.access.Right;
import dev.confab.internal.api.message.WriteMessages.ChangeBody;
import dev.confab.internal.api.message.WriteMessages.ConditionBody;
import dev.confab.internal.api.message.WriteMessages.TransactionBody;
import dev.confab.internal.concurrent.Failures;
import dev.confab.internal.emergency.FlagSteps;
import dev.confab.internal.findings.Code;
import dev.confab.internal.frontend.AuthorAccess;
import dev.confab.internal.state.NameRules;
import dev.confab.internal.state.Operation;
import dev.confab.internal.write.Outcomes;
import dev.confab.model.BreakingWriteException;
import dev.confab.model.LimitExceededException;
import dev.confab.model.Outcome;
import dev.confab.model.Token;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Writes of single keys, and transactions. */
public final class Transactions {
    private static final String UNMARKED =
            "a quota or limit has no room for the mark of this flag off, so files may undo"
                    + " it once it has left the history; switch the flag off in its file too, or make room and repeat this";

    private Transactions() {}

    static Record put(Call call) {
        Optional<Duration> expiresAfter =
                call.query().find("expiresAfter").map(text -> Query.duration("expiresAfter", text));
        String value = call.bodyText();
        return ofKey(call, (namespace, key) -> ChangeBody.of(namespace, key, value, expiresAfter.orElse(null)));
    }

    static Record remove(Call call) {
        return ofKey(call, (namespace, key) -> ChangeBody.of(namespace, key, null, null));
    }

    private static Record ofKey(Call call, BiFunction<String, String, ChangeBody> ofName) {
        String namespace = call.query().part("namespace");
        String key = NameRules.requireKey(call.query().part("key"));
        Write write = new Write(call).requireWrite(namespace, List.of(key));
        if (namespace.lastIndexOf('[') > namespace.lastIndexOf(']')
                && key.contains("]")
                && call.query().find("keyName").isEmpty()
                && isUnknown(call, namespace)) {
            throw new IllegalArgumentException(
                    "the path has a slash between brackets, as if a proxy had decoded the %2F of a key; nothing was written. Write /v1/keys/NAMESPACE/-?keyName=KEY");
        }
        Optional<Long> version = Conditions.of(call).version(namespace, key);
        ChangeBody change = ofName.apply(namespace, key);
        List<Consumer<Transaction>> parts = new ArrayList<>(List.of(change(change, write)));
        version.ifPresent(seen -> parts.add(transaction -> transaction.ifVersion(namespace, key, seen)));
        return run(call, write, parts, List.of(change));
    }

    private static boolean isUnknown(Call call, String namespace) {
        if (call.state().namespace(namespace).revision() == 0) {
            call.syncForWrite();
        }
        return call.state().namespace(namespace).revision() == 0;
    }

    public static Record commit(Call call) {
        return commit(call, call.body(TransactionBody.class));
    }

    /** Rights and conditions may wait for the cluster, so the transaction is made after all of them. */
    public static Record commit(Call call, TransactionBody body) {
        Write write = new Write(call);
        if (body.changes().isEmpty() && body.order().isEmpty()) {
            throw new IllegalArgumentException("a transaction must have changes, had none");
        }
        List<Consumer<Transaction>> parts = new ArrayList<>();
        body.changes().forEach(change -> parts.add(change(change, write)));
        body.conditions().forEach(condition -> parts.add(condition(call, condition)));
        body.order().orElse(Map.of()).forEach((namespace, keys) -> {
            if (body.effectiveAt().isPresent()) {
                throw new IllegalArgumentException("an order cannot be scheduled; write it before the values");
            }
            write.requireRight(Right.WRITE, namespace);
            call.syncForWrite(); // an order that this node has already is not sent
            parts.add(transaction -> AuthorAccess.AUTHOR.get().arrange(transaction, namespace, keys));
        });
        Conditions.of(call)
                .revision()
                .ifPresent(seen -> write.namespaces()
                        .forEach(namespace -> parts.add(transaction -> transaction.ifRevision(namespace, seen))));
        if (body.onlyIfChanged()) {
            parts.add(Transaction::onlyIfChanged);
        }
        body.effectiveAt()
                .ifPresent(time -> parts.add(transaction -> transaction.effectiveAt(Query.time("effectiveAt", time))));
        boolean maySwitch = body.effectiveAt().isEmpty() && body.order().isEmpty();
        return run(call, write, parts, maySwitch ? body.changes() : List.of());
    }

    /** The switch of a flag comes as an ordinary transaction, also from an approved proposal. No check stops it. */
    private static Record run(Call call, Write write, List<Consumer<Transaction>> parts, List<ChangeBody> changes) {
        Predicate<Throwable> isStoppedSwitch =
                failure -> failure instanceof BreakingWriteException && FlagSwitchOperation.isSwitch(call, changes);
        Supplier<Author> unchecked = () -> AuthorAccess.AUTHOR.get().forUndo(call.author());
        if (write.isDryRun()) {
            DryRun dryRun = transaction(call.author(), parts, List.of()).dryRun();
            return write.dryRunAnswer(
                    dryRun.failure().filter(isStoppedSwitch).isPresent()
                            ? transaction(unchecked.get(), parts, List.of()).dryRun()
                            : dryRun);
        }
        return write.answer(withFlagMarks(call, changes, marks -> {
            try {
                return transaction(call.author(), parts, marks).commit().join();
            } catch (CompletionException e) {
                call.refreshWithoutTokenCheck();
                if (!isStoppedSwitch.test(Failures.unwrap(e))) {
                    throw e;
                }
                return transaction(unchecked.get(), parts, marks).commit().join();
            }
        }));
    }

    /** Commits with the mark of a {@code flag off}, or with its removal; without, if that does not fit. */
    private static Outcome withFlagMarks(
            Call call, List<ChangeBody> changes, Function<List<Operation>, Outcome> commit) {
        String reason = call.query().find("because").orElse("");
        List<Operation> marks = changes.stream()
                .flatMap(one ->
                        FlagSteps.markFor(call.state(), one.namespace(), one.key(), one.value(), reason).stream())
                .toList();
        try {
            return commit.apply(marks);
        } catch (CompletionException e) {
            if (marks.isEmpty() || !(Failures.unwrap(e) instanceof LimitExceededException)) {
                throw e;
            }
            boolean isOff = marks.stream().anyMatch(Operation.Put.class::isInstance);
            return Outcomes.warned(commit.apply(List.of()), Code.QUOTA, isOff ? List.of(UNMARKED) : List.of());
        }
    }

    private static Transaction transaction(Author author, List<Consumer<Transaction>> parts, List<Operation> marks) {
        Transaction transaction = author.transaction();
        parts.forEach(part -> part.accept(transaction));
        AuthorAccess.AUTHOR.get().add(transaction, marks);
        return transaction;
    }

    private static Consumer<Transaction> change(ChangeBody change, Write write) {
        write.requireWrite(change.namespace(), List.of(change.key()));
        if (change.remove() && change.value().or(change::expiresAfter).isEmpty()) {
            return transaction -> transaction.remove(change.namespace(), change.key());
        } else if (!change.remove() && change.value().isPresent()) {
            String value = change.value().get();
            Optional<Duration> expiresAfter = change.expiresAfter().map(text -> Query.duration("expiresAfter", text));
            return transaction -> put(transaction, change.namespace(), change.key(), value, expiresAfter);
        }
        throw new IllegalArgumentException("a change must have either a value, perhaps with expiresAfter, or remove");
    }

    /** A condition tells something of its namespace, so it needs {@code READ}. */
    private static Consumer<Transaction> condition(Call call, ConditionBody condition) {
        String namespace = call.requireReadable(condition.namespace());
        if (condition.unchangedSince().isPresent()
                && condition.key().isEmpty()
                && condition.version().isEmpty()) {
            Token position =
                    Query.position("unchangedSince", condition.unchangedSince().get());
            call.reach(position);
            return transaction -> {
                transaction.ifRevision(namespace, position.revision());
                if (condition.withRollouts()) {
                    AuthorAccess.AUTHOR.get().ifSameRollout(transaction, namespace, position.revision());
                }
            };
        } else if (condition.unchangedSince().isEmpty()
                && !condition.withRollouts()
                && condition.key().isPresent()
                && condition.version().isPresent()) {
            String key = condition.key().get();
            long version = condition.version().get();
            return transaction -> transaction.ifVersion(namespace, key, version);
        }
        throw new IllegalArgumentException(
                "a condition must have either key and version, or unchangedSince and perhaps withRollouts");
    }

    private static Transaction put(
            Transaction transaction, String namespace, String key, String value, Optional<Duration> expiresAfter) {
        return expiresAfter.isPresent()
                ? transaction.put(namespace, key, value, expiresAfter.get())
                : transaction.put(namespace, key, value);
    }
}
