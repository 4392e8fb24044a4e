package dev.confab.benchmarks.flags;

import io.getunleash.engine.Context;
import io.getunleash.engine.UnleashEngine;
import io.getunleash.engine.YggdrasilInvalidInputException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/** The engine inside Unleash's client, without the client's own work for each read. */
public final class UnleashFlag implements IntPredicate {

    private static final String SHARE = """
            {"name": "flexibleRollout", "parameters": {"rollout": "10", "stickiness": "userId", "groupId": "login"}}""";

    private final UnleashEngine engine = new UnleashEngine();
    private final IntFunction<Context> contexts;

    public UnleashFlag(String workload, String[] ids, String[] tiers, List<String> listed)
            throws YggdrasilInvalidInputException {
        engine.takeState("""
                {"version": 2, "features": [{"name": "login", "enabled": true, "strategies": [RULES]}]}
                """.replace("RULES", strategies(workload, listed)));
        IntFunction<Context> fresh = i -> context(ids[i], tiers[i]);
        Context[] made = new Context[ids.length];
        Arrays.setAll(made, fresh);
        contexts = workload.equals("NEW_SUBJECT") ? fresh : i -> made[i];
    }

    private static String strategies(String workload, List<String> listed) {
        String label = among("tier", List.of("beta", "staff"));
        return switch (workload) {
            case "LABEL" -> label;
            case "SHARE" -> SHARE;
            case "NEW_SUBJECT" -> label + "," + SHARE;
            case "IDS" -> among("userId", listed);
            default -> throw new IllegalArgumentException("unknown workload " + workload);
        };
    }

    private static String among(String field, List<String> values) {
        return """
                {"name": "default", "constraints": [{"contextName": "FIELD", "operator": "IN", "values": ["VALUES"]}]}
                """.replace("FIELD", field).replace("VALUES", String.join("\",\"", values));
    }

    private static Context context(String id, String tier) {
        Context context = new Context();
        context.setUserId(id);
        context.setProperties(Map.of("tier", tier));
        return context;
    }

    @Override
    public boolean test(int subject) {
        try {
            return engine.isEnabled("login", contexts.apply(subject)).value;
        } catch (YggdrasilInvalidInputException e) {
            throw new IllegalStateException(e);
        }
    }
}
