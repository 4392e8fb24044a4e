package dev.confab.cli.rollout;

import dev.confab.cli.client.ApiRequest;
import dev.confab.internal.api.message.RolloutMessages.CandidatesBody;
import dev.confab.internal.api.message.RolloutMessages.RolloutBody;
import dev.confab.internal.text.Escapes;
import dev.confab.rollout.Audience;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** For whom a rollout is and how it goes on, apart from its steps. */
public final class RolloutOptions {
    @Option(
            names = "--observe",
            paramLabel = "TIME",
            description = "How long the nodes must stay healthy at each step; 5m by default.")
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

    /** Refuses these options if a command that can also write at once is given no steps. */
    public void requireStepsIfGiven(@Nullable List<String> steps) {
        if (steps == null && (observation != null || isForRequests || !labels.isEmpty() || isPaused)) {
            throw new IllegalArgumentException(
                    "--observe, --requests, --label and --paused are for a rollout, so they need --steps");
        }
    }

    /** Returns the request with a body that starts a rollout of those changes, by namespace. */
    public ApiRequest addTo(ApiRequest start, Map<String, CandidatesBody> namespaces, List<String> steps) {
        Audience audience = Audience.nodes();
        for (String label : labels) {
            Map.Entry<String, String> pair = pair(label, Escapes.line(label));
            audience = audience.label(pair.getKey(), pair.getValue());
        }
        Optional<String> observe = Optional.ofNullable(observation).map(Duration::toString);
        return start.withBody(new RolloutBody(namespaces, steps, observe, isPaused, isForRequests, audience.labels()));
    }

    /** The error has {@code shown} in place of the text, which may be a secret. */
    static Map.Entry<String, String> pair(String text, String shown) {
        int equals = text.indexOf('=');
        if (equals < 0) {
            throw new IllegalArgumentException("a name and its value must be joined by =, found " + shown);
        }
        return Map.entry(text.substring(0, equals), text.substring(equals + 1));
    }
}
