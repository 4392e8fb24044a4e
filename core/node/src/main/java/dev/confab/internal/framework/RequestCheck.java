package dev.confab.internal.framework;

import dev.confab.Confab;
import dev.confab.internal.node.Instance;
import dev.confab.internal.node.NodeAccess;
import dev.confab.internal.options.OptionTable;
import dev.confab.internal.rollout.RequestLog;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The check of an application's requests during rollouts, as its option sets it. Immutable.
 *
 * @param riseMax by how much the share of server errors may rise, from 0 to below 1
 */
public record RequestCheck(double riseMax) {

    public static final String OPTION = OptionTable.PREFIX + OptionTable.ERROR_RISE;

    private static final Pattern PERCENT = Pattern.compile("(\\d{1,2}(?:\\.\\d{1,6})?) ?%");

    /** How Kubernetes, Envoy, Consul and the load balancers of AWS and Google begin the {@code User-Agent} of a probe. */
    private static final List<String> PROBES =
            List.of("kube-probe/", "Envoy/HC", "Consul Health Check", "ELB-HealthChecker/", "GoogleHC/");

    /**
     * Returns the check for that value of the option; empty if it is turned off.
     *
     * @param text empty for the default
     * @throws IllegalArgumentException if the option does not take the value
     */
    public static Optional<RequestCheck> parse(String text) {
        String value = text.isBlank() ? OptionTable.ERROR_RISE_DEFAULT : text.strip();
        if (value.equalsIgnoreCase("off") || value.equalsIgnoreCase("false")) { // YAML reads off as false
            return Optional.empty();
        }
        Matcher percent = PERCENT.matcher(value);
        if (!percent.matches()) {
            throw new IllegalArgumentException(OPTION
                    + " must be off, or percentage points below 100 with a percent sign, such as 5% or 0.5%, was "
                    + value);
        }
        return Optional.of(new RequestCheck(Double.parseDouble(percent.group(1)) / 100));
    }

    /** Gives that node the option's value, which counts once somebody reports requests. */
    public static Confab configure(Confab confab, Optional<RequestCheck> option) {
        NodeAccess.CONFAB
                .get()
                .instance(confab)
                .limitErrorRise(
                        option.map(check -> OptionalDouble.of(check.riseMax)).orElse(OptionalDouble.empty()));
        return confab;
    }

    /** Turns the check on, and returns the log to which the framework adds each request. {@link Confab#requests} adds to the same one. */
    public RequestLog start(Confab confab) {
        Instance instance = NodeAccess.CONFAB.get().instance(confab);
        instance.limitErrorRise(OptionalDouble.of(riseMax));
        return Objects.requireNonNull(instance.requestLog());
    }

    /** Whether that path or media type is one of GraphQL or gRPC, which report failures inside an answer with status 200. */
    public static boolean hidesFailures(@Nullable String pathOrType) {
        String text = pathOrType == null ? "" : pathOrType.toLowerCase(Locale.ROOT);
        return text.contains("/graphql") || text.startsWith("application/grpc");
    }

    /** Whether the {@code User-Agent} is that of a probe, which may also call an endpoint of the application's own. */
    public static boolean isProbe(@Nullable String userAgent) {
        if (userAgent != null) {
            for (String probe : PROBES) {
                if (userAgent.startsWith(probe)) {
                    return true;
                }
            }
        }
        return false;
    }
}
