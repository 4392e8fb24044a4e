package dev.confab.internal.api;

import dev.confab.ConfigMap;
import dev.confab.ImportResult;
import dev.confab.access.Right;
import dev.confab.internal.json.JsonObject;
import dev.confab.internal.state.Assignment;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.model.Condition;
import dev.confab.model.ImportMode;
import dev.confab.model.Limit;
import dev.confab.model.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Writes of whole namespaces, which the limits of a transaction do not bound. */
final class Imports {
    private Imports() {}

    static Map<String, ?> write(Call call, ImportMode mode) {
        String namespace = call.query().part("namespace");
        JsonObject body = call.body("values");
        body.object("values"); // a missing member must not empty the namespace
        Map<String, String> values = body.textsByName("values");
        Write write = new Write(call).sets(namespace, values.keySet());
        ConfigMap map = call.author().map(namespace);
        Optional<Long> revision = Conditions.of(call).revision();
        revision.ifPresent(seen -> conditions(call, write, List.of(namespace), seen));
        return write.run(
                () -> map.dryRunImport(values, mode),
                () -> revision.isPresent()
                        ? map.importIfRevision(values, mode, revision.get())
                        : map.importValues(values, mode).thenApply(ImportResult::outcome));
    }

    /** Sets and removes values and rules of several namespaces as one commit. A namespace that is named without a change needs only {@code READ}. */
    static Map<String, ?> patch(Call call) {
        Write write = new Write(call);
        List<Assignment> assignments = new ArrayList<>();
        List<String> named = new ArrayList<>();
        call.body("namespaces").objectsByName("namespaces").forEach((namespace, changes) -> {
            SortedMap<String, @Nullable String> values =
                    changes.only("values", "rules").textsOrNulls("values");
            SortedMap<String, @Nullable String> rules = SchemaOperations.texts(changes.textsOrNulls("rules"));
            if (!values.isEmpty()) {
                write.sets(namespace, values.keySet());
                assignments.add(new Assignment(namespace, ImportMode.MERGE, values));
            }
            if (!rules.isEmpty()) {
                write.needs(Right.SCHEMA, namespace);
                assignments.add(new Assignment(SystemNamespaces.schema(namespace), ImportMode.MERGE, rules));
            }
            named.add(call.requireReadable(namespace));
            if (changes.has("rules")) {
                named.add(SystemNamespaces.schema(namespace));
            }
        });
        List<String> changed = assignments.stream().map(Assignment::namespace).toList();
        List<Condition> conditions = Conditions.of(call)
                .revision()
                .map(seen -> conditions(call, write, named, changed, seen))
                .orElse(List.of());
        Command.Assign command = new Command.Assign(conditions, assignments);
        AuthorAccess access = AuthorAccess.AUTHOR.get();
        return write.run(() -> access.dryRun(call.author(), command), () -> access.write(call.author(), command));
    }

    private static void conditions(Call call, Write write, List<String> namespaces, long revision) {
        conditions(call, write, namespaces, namespaces, revision);
    }

    /**
     * Returns the conditions that the named namespaces have not changed after that revision, or throws the conflict if one has. If a command
     * cannot carry so many, those that it does not change are checked here alone, against all that was committed before.
     */
    static List<Condition> conditions(Call call, Write write, List<String> named, List<String> changed, long revision) {
        boolean areTooMany = named.size() > call.state().settings().limits().max(Limit.TRANSACTION_CHANGES);
        if (areTooMany) {
            call.confab().sync().join();
            call.refresh();
        }
        for (String namespace : named) {
            long last = call.state().namespace(namespace).revision();
            if (last > revision) {
                throw write.conflict(new Outcome.Conflict(
                        call.state().revision(), new Condition.Unchanged(namespace, revision), last));
            }
        }
        return (areTooMany ? changed : named)
                .stream()
                        .<Condition>map(namespace -> new Condition.Unchanged(namespace, revision))
                        .toList();
    }
}
