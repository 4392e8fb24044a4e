package dev.confab.benchmarks.flags;

import com.launchdarkly.sdk.LDContext;
import com.launchdarkly.sdk.server.Components;
import com.launchdarkly.sdk.server.LDClient;
import com.launchdarkly.sdk.server.LDConfig;
import com.launchdarkly.sdk.server.integrations.FileData;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/** LaunchDarkly's client, with its flag from a file and without events. */
public final class LaunchDarklyFlag implements IntPredicate, Closeable {

    private static final String LABEL = """
            "rules": [{"variation": 0, "clauses": [{"attribute": "tier", "op": "in", "values": ["beta", "staff"]}]}],""";
    private static final String SHARE = """
            "fallthrough": {"rollout": {"variations": [{"variation": 0, "weight": 10000}, {"variation": 1, "weight": 90000}]}}""";
    private static final String OFF = "\"fallthrough\": {\"variation\": 1}";

    private final LDClient client;
    private final IntFunction<LDContext> contexts;

    public LaunchDarklyFlag(String workload, String[] ids, String[] tiers, List<String> listed) throws IOException {
        Path file = Files.createTempFile("flags", ".json");
        try {
            Files.writeString(file, """
                    {"flags": {"login": {"key": "login", "on": true, "salt": "s", "variations": [true, false], "offVariation": 1, RULES}}}
                    """.replace("RULES", rules(workload, listed)));
            client = new LDClient(
                    "none",
                    new LDConfig.Builder()
                            .dataSource(FileData.dataSource().filePaths(file))
                            .events(Components.noEvents())
                            .diagnosticOptOut(true)
                            .build());
        } finally {
            Files.delete(file);
        }
        IntFunction<LDContext> fresh =
                i -> LDContext.builder(ids[i]).set("tier", tiers[i]).build();
        LDContext[] made = new LDContext[ids.length];
        Arrays.setAll(made, fresh);
        contexts = workload.equals("NEW_SUBJECT") ? fresh : i -> made[i];
    }

    private static String rules(String workload, List<String> listed) {
        return switch (workload) {
            case "LABEL" -> LABEL + OFF;
            case "SHARE" -> SHARE;
            case "NEW_SUBJECT" -> LABEL + SHARE;
            case "IDS" ->
                "\"targets\": [{\"variation\": 0, \"values\": [\"" + String.join("\",\"", listed) + "\"]}]," + OFF;
            default -> throw new IllegalArgumentException("unknown workload " + workload);
        };
    }

    @Override
    public boolean test(int subject) {
        return client.boolVariation("login", contexts.apply(subject), false);
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
