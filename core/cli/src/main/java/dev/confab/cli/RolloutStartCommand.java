package dev.confab.cli;

import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.Rollout;
import dev.confab.history.Comparison;
import dev.confab.internal.text.Escapes;
import dev.confab.rollout.Audience;
import dev.confab.rollout.RolloutPreview;
import dev.confab.rollout.Step;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "start",
        description = "Starts a rollout, and prints its id and plan. It goes on without this command.",
        footer = {
            "",
            "Examples:",
            "  confab rollout start prod/acme/orders http.timeout=300ms --steps 1,10%%,50%% --observe 5m",
            "  confab rollout start prod/acme/orders login.new=true --requests --label tier=beta --steps 100%% --paused"
        })
final class RolloutStartCommand extends WriteCommand {

    @Parameters(index = "0", paramLabel = "NAMESPACE")
    private String namespace = "";

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "KEY=VALUE", description = "The keys to set.")
    private List<String> values = List.of();

    @Option(names = "--remove", paramLabel = "KEY", description = "A key to remove; may be repeated.")
    private List<String> removed = List.of();

    @Option(
            names = "--steps",
            required = true,
            split = ",",
            paramLabel = "STEP",
            description = "Required. Numbers of nodes, or shares: 1,10%%,50%%.")
    private List<String> steps = List.of();

    @Option(
            names = "--observe",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "How long all must stay well at each step; 5m by default.")
    private @Nullable Duration observation;

    @Option(names = "--requests", description = "For requests within all nodes, not for nodes.")
    private boolean isForRequests;

    @Option(
            names = "--label",
            paramLabel = "NAME=VALUE",
            description = "Only for those with that label; may be repeated.")
    private List<String> labels = List.of();

    @Option(names = "--paused", description = "Stay at the first step until it is advanced or resumed.")
    private boolean isPaused;

    @Option(names = "--preview", description = "Show what would happen and write nothing.")
    private boolean isPreview;

    @Mixin
    private SealedOption sealed = new SealedOption();

    @Mixin
    private WriteOptions writeOptions = new WriteOptions();

    @Mixin
    private WaitOption wait = new WaitOption();

    @Override
    Report run(Confab confab, Author author) {
        if (values.isEmpty() && removed.isEmpty()) {
            throw new IllegalArgumentException("a rollout must have keys: give KEY=VALUE or --remove KEY");
        }
        sealed.check(confab, namespace);
        Rollout rollout = writeOptions.rollout(author);
        rollout.to(audience()).steps(steps.stream().map(Step::parse).toArray(Step[]::new));
        for (String value : values) {
            Map.Entry<String, String> pair = pair(value, "an argument without it; quote a value with blanks");
            SealedOption.warnOfSealedTexts(program(), confab, namespace, Map.ofEntries(pair));
            rollout.put(namespace, pair.getKey(), pair.getValue());
        }
        removed.forEach(key -> rollout.remove(namespace, key));
        if (observation != null) {
            rollout.observe(observation);
        }
        if (isPaused) {
            rollout.paused();
        }
        RolloutPreview preview = rollout.preview();
        Report report = isPreview ? withCaveat(confab, preview(preview)) : start(confab, rollout, preview.plan());
        return report.with(RolloutNotices.of(confab, List.of(namespace)));
    }

    /** Scripts take standard output for the id, so the plan goes to standard error; with JSON only its warnings do. */
    private Report start(Confab confab, Rollout rollout, List<String> plan) {
        String id = await(rollout.start());
        plan.stream()
                .filter(line -> !program().isJson() || line.startsWith("warning: "))
                .forEach(line -> program().complain(Escapes.line(line)));
        Report started = Report.done(id + "\n", Json.object("id", id, "plan", plan));
        return wait.reportStep(program(), started, confab.rollout(id), 1);
    }

    private Audience audience() {
        Audience audience = isForRequests ? Audience.requests() : Audience.nodes();
        for (String label : labels) {
            Map.Entry<String, String> pair = pair(label, Escapes.line(label));
            audience = audience.label(pair.getKey(), pair.getValue());
        }
        return audience;
    }

    /** The error has {@code shown} in place of the text, which may be a secret. */
    private static Map.Entry<String, String> pair(String text, String shown) {
        int equals = text.indexOf('=');
        if (equals < 0) {
            throw new IllegalArgumentException("a name and its value must be joined by =, found " + shown);
        }
        return Map.entry(text.substring(0, equals), text.substring(equals + 1));
    }

    private static Report preview(RolloutPreview preview) {
        Collection<Comparison> changes = preview.changes().values();
        Optional<String> refusal = preview.failure().map(Failure::message);
        String plan =
                preview.plan().stream().map(line -> Escapes.line(line) + "\n").collect(Collectors.joining());
        return new Report(
                refusal.isEmpty() ? ExitCode.DONE : ExitCode.REFUSED,
                Differences.text(changes) + (refusal.isEmpty() ? plan : ""),
                preview.failure().map(failure -> Failure.text(failure) + "\n").orElse(""),
                Json.object(
                        "accepted",
                        refusal.isEmpty(),
                        "changes",
                        Differences.json(changes),
                        "refusal",
                        refusal,
                        "plan",
                        preview.plan()));
    }
}
