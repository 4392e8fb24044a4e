package dev.confab.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.internal.findings.Force;
import dev.confab.internal.json.Json;
import dev.confab.model.Condition;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A request for an operation of the API. Immutable. */
public record ApiRequest(
        String method, String path, List<String> query, Map<String, String> headers, Optional<Record> body) {

    /** Segments that no proxy decodes, merges or drops. */
    private static final Pattern PLAIN = Pattern.compile("(?!\\.+$)[\\w.-]+");

    private static final String FORCE = "force=";

    /** Takes the path below {@code /v1}, and then the names in it, which are escaped. */
    public static ApiRequest of(String method, String operation, String... names) {
        String path = Stream.of(names)
                .map(name -> "/" + segment(name))
                .collect(Collectors.joining("", "/v1/" + operation, ""));
        return new ApiRequest(method, path, List.of(), Map.of(), Optional.empty());
    }

    public static ApiRequest get(String operation, String... names) {
        return of("GET", operation, names);
    }

    /** As {@link #of}, with a namespace and perhaps a key. Names that a proxy might change go into the query. */
    public static ApiRequest inNamespace(String method, String operation, String namespace, String... names) {
        var unused = new Condition.Unchanged(namespace, 0); // refuses a bad name in the words of the library
        boolean isPlain = Stream.of(namespace.split("/", -1)).allMatch(PLAIN.asMatchPredicate());
        if (isPlain && Stream.of(names).allMatch(PLAIN.asMatchPredicate())) {
            return of(method, operation + "/" + namespace, names);
        }
        return of(method, operation + "/" + (isPlain ? namespace : "-") + "/-".repeat(names.length))
                .withText("namespaceName", isPlain ? null : namespace)
                .withText("keyName", names.length == 0 ? null : requireName(names[0]));
    }

    public static ApiRequest cancel(String pending) {
        return of("DELETE", "pending/-").withText("pendingName", requireName(pending));
    }

    public static ApiRequest grant(String method, String principal, String namespace) {
        return of(method, "grants").withText("principal", principal).withText("namespace", namespace);
    }

    /** Returns this with a parameter; none for null, false or the empty text. */
    public ApiRequest with(String name, @Nullable Object value) {
        return value == null || value.equals(false) || value.equals("") ? this : withText(name, value.toString());
    }

    /** Returns this with a parameter, which may be empty; none for null. */
    public ApiRequest withText(String name, @Nullable String value) {
        return value == null ? this : new ApiRequest(method, path, plus(query, name, value), headers, body);
    }

    /** Returns this with the parameter once for each value. */
    public ApiRequest withEach(String name, List<String> values) {
        ApiRequest request = this;
        for (String value : values) {
            request = request.withText(name, value);
        }
        return request;
    }

    /** Returns this write, which also overrules those refusals. */
    public ApiRequest forcedBy(Force more) {
        Force all = force().and(more.forNode());
        List<String> others =
                query.stream().filter(pair -> !pair.startsWith(FORCE)).toList();
        return all.isNone()
                ? this
                : new ApiRequest(
                        method,
                        path,
                        Stream.concat(others.stream(), Stream.of(FORCE + all.text()))
                                .toList(),
                        headers,
                        body);
    }

    Force force() {
        return query.stream()
                .filter(pair -> pair.startsWith(FORCE))
                .map(pair -> Force.parse(pair.substring(FORCE.length())))
                .findFirst()
                .orElse(Force.NONE);
    }

    /** Returns this with the time that the node may wait for the cluster. */
    ApiRequest within(Duration timeout) {
        return with("timeout", timeout.toMillis() + "ms");
    }

    ApiRequest withHeader(String name, String value) {
        Map<String, String> more = new HashMap<>(headers);
        more.put(name, value);
        return new ApiRequest(method, path, query, more, body);
    }

    /** Returns this write, to be made only if its namespaces have not changed since that position. */
    public ApiRequest ifUnchangedSince(String position) {
        return withHeader("if-match", '"' + position + '"');
    }

    public ApiRequest withBody(Record content) {
        return new ApiRequest(method, path, query, headers, Optional.of(content));
    }

    /** Whether it may change something. */
    boolean isWrite() {
        return !method.equals("GET")
                && !List.of("/v1/searches", "/v1/plans", "/v1/emergency-steps").contains(path)
                && !path.startsWith("/v1/flag-trials/")
                && !query.contains("dryRun=true");
    }

    /** Path and query. */
    String target() {
        return query.isEmpty() ? path : path + "?" + String.join("&", query);
    }

    byte[] bytes() {
        return body.isEmpty() ? new byte[0] : Json.write(body.get()).getBytes(UTF_8);
    }

    private static List<String> plus(List<String> query, String name, String value) {
        return Stream.concat(query.stream(), Stream.of(name + "=" + escaped(value)))
                .toList();
    }

    private static String segment(String name) {
        return requireName(name).matches("\\.\\.?") ? name.replace(".", "%2E") : escaped(name);
    }

    private static String requireName(String name) {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("a name must not be empty");
        }
        return name;
    }

    private static String escaped(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }

    /** Without the body, which has values. */
    @Override
    public String toString() {
        return method + " " + path;
    }
}
