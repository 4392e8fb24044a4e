package dev.confab;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The environment variables that Kubernetes sets in every container for each service of its namespace: where a service is called
 * {@code shop}, {@code SHOP_PORT=tcp://10.96.0.12:80} and more. Nobody meant them as configuration. Only all that belong together are
 * recognised, so a {@code SHOP_PORT} alone is one of the application's own. Immutable.
 */
final class ServiceVariables implements Predicate<String> {

    private static final String HOST = "_SERVICE_HOST";
    private static final Pattern ADDRESS = Pattern.compile("(tcp|udp|sctp)://.+");
    private static final Pattern OF_SERVICE =
            Pattern.compile("_SERVICE_HOST|_SERVICE_PORT(_.+)?|_PORT(_[0-9]+_(TCP|UDP|SCTP)(_PROTO|_PORT|_ADDR)?)?");

    private final Set<String> found = new HashSet<>();

    ServiceVariables(Map<String, String> variables) {
        for (String name : variables.keySet()) {
            if (name.endsWith(HOST)) {
                String service = name.substring(0, name.length() - HOST.length());
                String address = variables.getOrDefault(service + "_PORT", "");
                if (variables.containsKey(service + "_SERVICE_PORT")
                        && ADDRESS.matcher(address).matches()) {
                    found.add(service);
                }
            }
        }
    }

    /** Whether Kubernetes set the variable of that name. */
    @Override
    public boolean test(String name) {
        return found.stream()
                .anyMatch(service -> name.startsWith(service)
                        && OF_SERVICE.matcher(name.substring(service.length())).matches());
    }
}
