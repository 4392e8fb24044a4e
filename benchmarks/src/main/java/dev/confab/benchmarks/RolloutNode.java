package dev.confab.benchmarks;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.http.HttpApi;
import dev.confab.rollout.Audience;
import dev.confab.rollout.RolloutStatus;
import dev.confab.rollout.Step;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A node of {@link ClientRollout} in a JVM of its own. Prints a line once it is ready. For each line with a value and an observation
 * time, it runs a rollout and prints how that ended.
 */
final class RolloutNode {

    static final String APPLICATION = "orders";
    static final String NAMESPACE = "prod/" + APPLICATION;
    static final String KEY = "pool.size";

    private static final Duration ROLLOUT_MAX = Duration.ofMinutes(3);

    private RolloutNode() {}

    /** Takes the directory of the token and the voter's address. With the address of an API too, it is the follower that serves it. */
    public static void main(String[] arguments) {
        Path home = Path.of(arguments[0]);
        ConfabOptions.Builder options = ConfabOptions.builder().seeds(arguments[1]);
        if (arguments.length > 2) {
            options.node("server")
                    .httpApi(HttpApi.on(arguments[2]).layersToken(APPLICATION, home.resolve("token"), NAMESPACE));
        } else {
            options.node("leader").listen(arguments[1]).dataDirectory(home.resolve("leader"));
        }
        try (Confab confab = Confab.start(options.build()).awaitReady(LocalCluster.PATIENCE)) {
            System.out.println("ready");
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                    .lines()
                    .map(line -> line.split(" ", 2))
                    .map(words -> rollOut(confab, words[0], Duration.parse(words[1])))
                    .forEach(end -> System.out.println(end.phase().name() + " " + end.note()));
        }
    }

    private static RolloutStatus rollOut(Confab confab, String value, Duration observation) {
        String id = confab.rollout()
                .put(NAMESPACE, KEY, value)
                .to(Audience.nodes().label("application", APPLICATION))
                .steps(Step.nodes(1), Step.percent(10), Step.percent(50))
                .observe(observation)
                .start()
                .join();
        return confab.rollout(id).awaitEnd(ROLLOUT_MAX).join();
    }
}
