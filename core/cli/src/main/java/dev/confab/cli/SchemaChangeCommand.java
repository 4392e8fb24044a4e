package dev.confab.cli;

import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.ConfigSchema;
import dev.confab.DryRun;
import dev.confab.SchemaChange;
import dev.confab.model.InvalidValueException;
import dev.confab.model.Outcome;
import dev.confab.schema.Rule;
import dev.confab.schema.Violation;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Changes rules of a schema as one commit, after it showed the difference. Used once. */
abstract class SchemaChangeCommand extends WriteCommand {

    @Parameters(index = "0", paramLabel = "NAMESPACE")
    private String namespace = "";

    @Option(names = "--dry-run", description = "Show what would change, and what is against it; write nothing.")
    private boolean isDryRun;

    @Mixin
    private Approval approval = new Approval();

    @Mixin
    private WriteOptions writeOptions = new WriteOptions();

    @Mixin
    private WaitOption wait = new WaitOption();

    @Command(
            name = "set",
            description = "Sets the rules of a file, one on each line: a key or pattern, a colon, and its rule.",
            footer = {
                "",
                "Example:",
                "  confab schema set prod/acme/orders orders.schema --dry-run",
                "",
                "with this in orders.schema:",
                "  checkout.timeout: type=duration required min=1ms max=1m",
                "  rule:pool: pool.min <= pool.max"
            })
    static final class SetRules extends SchemaChangeCommand {

        @Parameters(index = "1", paramLabel = "FILE", description = "- for standard input.")
        private Path file = Path.of("");

        @Option(names = "--replace", description = "Remove the rules that the file does not name.")
        private boolean isReplacing;

        @Option(names = "--force", description = "Set them even if stored values break them.")
        private boolean isForced;

        @Override
        Report run(Confab confab, Author author) {
            String name = TextInput.name(file);
            List<Rule> rules = SchemaFile.read(
                    name, TextInput.bytes(file, program().console().in()));
            if (rules.isEmpty()) {
                throw new RefusedException(name + " has no rule; nothing was written");
            }
            return change(confab, author, isForced, schema -> {
                if (isReplacing) {
                    schema.keySet().retainAll(rules.stream().map(Rule::target).toList());
                }
                rules.forEach(rule -> schema.merge(rule.target(), rule, SetRules::keepIfSame));
            });
        }

        /** The line breaks of a stored JSON Schema are no reason to write it again. */
        private static Rule keepIfSame(Rule stored, Rule read) {
            return SchemaFile.text(stored).equals(SchemaFile.text(read)) ? stored : read;
        }
    }

    @Command(
            name = "remove",
            description = "Removes rules, all or none; asks if there are several.",
            footer = {"", "Example:", "  confab schema remove prod/acme/orders checkout.timeout rule:pool"})
    static final class RemoveRules extends SchemaChangeCommand {

        @Parameters(index = "1..*", arity = "1..*", paramLabel = "RULE", description = "Its key, pattern or name.")
        private List<String> targets = List.of();

        @Override
        Report run(Confab confab, Author author) {
            return change(confab, author, false, schema -> targets.forEach(schema::remove));
        }
    }

    /** The edit is given the present rules by their targets, perhaps several times. */
    final Report change(Confab confab, Author author, boolean isForced, Consumer<Map<String, Rule>> edit) {
        ConfigSchema checked = writeOptions.schema(author, namespace);
        ConfigSchema schema = isForced ? checked.force() : checked;
        Supplier<Rule[]> wanted = () -> edited(schema.rules(), edit);
        if (isDryRun) {
            DryRun dryRun = schema.dryRunReplace(wanted.get());
            Report report = withCaveat(
                            confab, DryRunReport.of(dryRun, dryRun.differences().values()))
                    .with(RolloutNotices.of(confab, namespace, dryRun));
            return isForced && dryRun.isAccepted()
                    ? SchemaCommand.withBreaches(report, violations(checked.dryRunReplace(wanted.get())))
                    : report;
        }
        Outcome outcome = approval.write(
                confab,
                program(),
                () -> plan(confab, schema, wanted),
                revision -> schema.ifRevision(revision).replace(wanted.get()).thenApply(SchemaChange::outcome));
        Report report = wait.report(confab, program(), Written.in(List.of(namespace), outcome));
        return isForced ? SchemaCommand.withBreaches(report, schema.breaches()) : report;
    }

    private Plan plan(Confab confab, ConfigSchema schema, Supplier<Rule[]> wanted) {
        long revision = confab.head().revision(); // before the rules are read
        Plan plan = Plan.of(confab, namespace, schema.dryRunReplace(wanted.get()));
        return new Plan(namespace, revision, plan.differences(), plan.rollouts());
    }

    private static Rule[] edited(List<Rule> present, Consumer<Map<String, Rule>> edit) {
        Map<String, Rule> rules = new TreeMap<>();
        present.forEach(rule -> rules.put(rule.target(), rule));
        edit.accept(rules);
        return rules.values().toArray(Rule[]::new);
    }

    private static List<Violation> violations(DryRun dryRun) {
        return dryRun.failure().orElse(null) instanceof InvalidValueException invalid
                ? invalid.violations()
                : List.of();
    }
}
