package dev.confab.cli.write;

import dev.confab.cli.ClusterCommand;
import dev.confab.cli.Failure;
import dev.confab.cli.Report;
import dev.confab.cli.Secrets;
import dev.confab.cli.client.ClusterClient;
import dev.confab.internal.api.message.ValueMessages.SchemaView;
import dev.confab.internal.api.message.ValueMessages.ViolationView;
import dev.confab.internal.directory.SchemaFile;
import dev.confab.internal.directory.SchemaLine;
import dev.confab.internal.json.Json;
import dev.confab.internal.text.Escapes;
import dev.confab.internal.text.Passwords;
import dev.confab.schema.KeyRule;
import dev.confab.schema.Rule;
import dev.confab.schema.Violation;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = "Prints the schema of a namespace, as a file for schema set. Sets and removes its rules.",
        subcommands = {SchemaChangeCommand.SetRules.class, SchemaChangeCommand.RemoveRules.class},
        footer = "  confab schema prod/acme/orders > orders.schema")
public final class SchemaCommand extends ClusterCommand {

    @Parameters(index = "0", arity = "0..1", paramLabel = "NAMESPACE", description = "Such as prod/acme/orders.")
    private @Nullable String namespace;

    @Option(names = "--with-secrets", description = "Also print rules whose default or one-of looks like a secret.")
    private boolean isWithSecrets;

    @Override
    protected Report run(ClusterClient cluster) {
        if (namespace == null) {
            throw new IllegalArgumentException("a NAMESPACE must be given; see confab schema --help");
        }
        SchemaView schema = cluster.schema(namespace);
        List<Rule> rules = schema.rules().entrySet().stream()
                .map(rule -> Rule.parse(rule.getKey(), rule.getValue()))
                .toList();
        boolean isCheckedHere =
                cluster.member().isEmpty() && cluster.sealKey(namespace).isPresent(); // the API decrypts nothing
        String text = rules.stream()
                .map(rule -> new SchemaLine(rule.target(), shown(rule)) + "\n")
                .collect(Collectors.joining());
        Report report = Report.done(
                text,
                Json.object(
                        "namespace",
                        namespace,
                        "rules",
                        rules.stream().map(this::json).toList()));
        return withBreaches(
                        report,
                        isCheckedHere
                                ? ViolationView.of(cluster.sealing(namespace).breaches())
                                : schema.breaches())
                .with(note(namespace, rules), Map.of());
    }

    /** Adds the values that break the schema. */
    static Report withBreaches(Report report, List<ViolationView> violations) {
        List<Violation> breaches = violations.stream()
                .map(ViolationView::toViolation)
                .map(Failure::shown)
                .toList();
        return report.with(
                Escapes.lines(breaches.stream().map(breach -> "warning: a stored value breaks the schema: " + breach)),
                Json.object(
                        "breaches",
                        breaches.stream()
                                .map(breach -> Json.object(
                                        "key", breach.key(),
                                        "rule", breach.rule(),
                                        "expected", breach.expected(),
                                        "found", breach.came()))
                                .toList()));
    }

    private String note(String name, List<Rule> rules) {
        if (rules.isEmpty()) {
            return Escapes.line(name) + " has no schema; that of a namespace above it does not apply here\n";
        }
        return rules.stream().anyMatch(this::isHidden) ? "some rules are hidden; --with-secrets prints them\n" : "";
    }

    private Map<String, Object> json(Rule rule) {
        return Json.object("target", rule.target(), "text", shown(rule), "hidden", isHidden(rule) ? true : null);
    }

    private String shown(Rule rule) {
        return isHidden(rule) ? Passwords.HIDDEN : SchemaFile.text(rule);
    }

    /** Only {@code default} and {@code one-of} hold values. */
    private boolean isHidden(Rule rule) {
        if (isWithSecrets || !(rule instanceof KeyRule keyRule)) {
            return false;
        }
        boolean hasValues = keyRule.defaultValue().isPresent() || rule.text().contains("one-of=");
        return hasValues && !Secrets.GUESSED.shown(rule.target(), rule.text()).equals(rule.text());
    }
}
