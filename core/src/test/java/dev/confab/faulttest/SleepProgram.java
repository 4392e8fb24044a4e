package dev.confab.faulttest;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.faulttest.history.HistoryCodec;
import dev.confab.http.HttpApi;
import dev.confab.model.StaleViewException;
import dev.confab.rollout.Step;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;

/** A node or a client of {@link SleepTest}, which answers questions line by line. */
final class SleepProgram {

    /** Longer than a test, so only a step of the clock makes a view too old. */
    static final Duration BOUND = Duration.ofMinutes(10);

    static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(3);
    static final String CLIENT = "client";
    static final String STALE = "stale";

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final String NAMESPACE = "prod/orders";

    private SleepProgram() {}

    /** Takes the test's directory, the name and the address of the HTTP API; for a node also its own address and the seeds. */
    public static void main(String[] arguments) throws IOException {
        Path home = Path.of(arguments[0]);
        ConfabOptions.Builder options = arguments[1].equals(CLIENT)
                ? client(home, arguments[2])
                : node(arguments[3], Arrays.copyOfRange(arguments, 4, arguments.length))
                        .dataDirectory(home.resolve(arguments[1]))
                        .httpApi(HttpApi.on(arguments[2]).layersToken("orders", home.resolve("token"), NAMESPACE));
        Confab confab = Confab.start(options.node(arguments[1]).build()).awaitReady(PATIENCE);
        var unused = confab.check("always", () -> true);
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] words = line.split(" ", -1);
            System.out.println(HistoryCodec.ANSWER + "\t" + words[0] + "\t" + answer(confab, words[1]));
        }
        Runtime.getRuntime().halt(0); // the test has ended
    }

    static ConfabOptions.Builder node(String address, String... seeds) {
        return ConfabOptions.builder()
                .listen(address)
                .seeds(seeds)
                .liveWithin(BOUND)
                .electionTimeout(ELECTION_TIMEOUT)
                .writeDeadline(PATIENCE);
    }

    static ConfabOptions.Builder client(Path home, String api) {
        return ConfabOptions.builder()
                .client(ClientOptions.of("http://" + api, NAMESPACE)
                        .tokenFile(home.resolve("token"))
                        .rollouts())
                .liveWithin(BOUND);
    }

    static String answer(Confab confab, String question) {
        return switch (question) {
            case "time" -> Long.toString(System.currentTimeMillis());
            case "put" -> confab.map(NAMESPACE).put("limit", "stable").join().toString();
            case "get" -> confab.map(NAMESPACE).get("limit", "none");
            case "bounded" -> bounded(confab);
            case "sync" -> confab.sync().thenApply(revision -> bounded(confab)).join();
            case "leader" -> confab.status().leader().orElse("none");
            case "voting" ->
                confab.status().voters() + " in term " + confab.status().term();
            case "voters" -> Integer.toString(confab.status().voters().size());
            case "roll-out" ->
                confab.rollout()
                        .put(NAMESPACE, "limit", "candidate")
                        .steps(Step.percent(100))
                        .observe(BOUND)
                        .start()
                        .join();
            case "rollout" -> confab.rollouts().get(0).phase().name();
            default -> throw new IllegalArgumentException(question);
        };
    }

    private static String bounded(Confab confab) {
        try {
            return confab.map(NAMESPACE).bounded(BOUND).get("limit", "none");
        } catch (StaleViewException e) {
            return STALE;
        }
    }
}
