package dev.confab.internal.api;

import dev.confab.ConfigMap;
import dev.confab.ImportResult;
import dev.confab.access.Right;
import dev.confab.internal.api.message.WriteMessages.ImportBody;
import dev.confab.internal.api.message.WriteMessages.PatchBody;
import dev.confab.internal.frontend.AuthorAccess;
import dev.confab.internal.state.Assignment;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.EndedSteps;
import dev.confab.internal.state.OrderWrites;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.model.Condition;
import dev.confab.model.ImportMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Writes of whole namespaces, which the limits of a transaction do not bound. */
final class Imports {
    private Imports() {}

    static Record write(Call call) {
        ImportMode mode = call.query().route().isReplacing() ? ImportMode.REPLACE : ImportMode.MERGE;
        String namespace = call.query().part("namespace");
        Map<String, String> values = call.body(ImportBody.class).values();
        Write write = new Write(call);
        // The differences of a dry run show which temporary values it ends.
        write.requireWrite(namespace, write.isDryRun() ? List.of() : values.keySet());
        Optional<Long> revision = Conditions.of(call).revisionOf(namespace);
        revision.ifPresent(seen -> write.requireUnchanged(List.of(namespace), seen));
        ConfigMap map = call.author().map(namespace);
        return write.run(
                () -> map.dryRunImport(values, mode),
                () -> revision.isPresent()
                        ? map.importIfRevision(values, mode, revision.get())
                        : map.importValues(values, mode).thenApply(ImportResult::outcome));
    }

    /** Sets and removes values and rules of several namespaces, and orders their keys, as one commit. A namespace that is named without a change needs only {@code READ}. */
    static Record patch(Call call) {
        Write write = new Write(call);
        List<Assignment> assignments = new ArrayList<>();
        List<Assignment> orders = new ArrayList<>();
        List<String> named = new ArrayList<>();
        new TreeMap<>(call.body(PatchBody.class).namespaces()).forEach((namespace, changes) -> {
            SortedMap<String, @Nullable String> values = new TreeMap<>(changes.newValues());
            SortedMap<String, @Nullable String> rules = SchemaOperations.texts(changes.newRules());
            if (!values.isEmpty()) {
                write.requireWrite(namespace, values.keySet());
                assignments.add(new Assignment(namespace, ImportMode.MERGE, values));
            }
            if (!rules.isEmpty()) {
                write.requireRight(Right.SCHEMA, namespace);
                assignments.add(new Assignment(SystemNamespaces.schema(namespace), ImportMode.MERGE, rules));
            }
            changes.order().ifPresent(keys -> {
                write.requireRight(Right.WRITE, namespace);
                OrderWrites.arranging(call.state(), namespace, keys).ifPresent(orders::add);
            });
            changes.endedSteps().ifPresent(marks -> {
                write.requireRight(Right.WRITE, namespace);
                EndedSteps.adding(call.state(), namespace, marks).ifPresent(orders::add);
            });
            named.add(call.requireReadable(namespace));
            if (changes.values().isPresent() && call.query().is("setByAll")) {
                write.reportAllKeysOf(namespace);
            }
            if (changes.rules().isPresent()) {
                named.add(SystemNamespaces.schema(namespace));
            }
        });
        List<String> changed = assignments.stream().map(Assignment::namespace).toList();
        List<Condition> conditions = Conditions.of(call)
                .revision()
                .map(seen -> write.conditions(named, changed, seen))
                .orElse(List.of());
        assignments.addAll(orders);
        Command.Assign command = new Command.Assign(conditions, assignments);
        AuthorAccess access = AuthorAccess.AUTHOR.get();
        return write.run(() -> access.dryRun(call.author(), command), () -> access.write(call.author(), command));
    }
}
