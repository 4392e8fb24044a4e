package dev.confab.internal.api;

import dev.confab.internal.frontend.ApiOptions;
import dev.confab.internal.http.HttpHandler;
import dev.confab.internal.http.Request;
import dev.confab.internal.http.Response;
import dev.confab.internal.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Serves the console's static files without a token, and passes all other requests on. Its addresses are relative, for proxies with a sub-path. Thread-safe. */
final class ConsoleFiles implements HttpHandler {

    private static final Pattern FILE = Pattern.compile("/console/((?:[a-z]+/)?[a-z-]+(?:\\.[a-z]+)?\\.(js|css|html))");

    private final ApiOptions.Console login;
    private final HttpHandler api;
    private final String policy;
    private final Map<String, byte[]> files = new ConcurrentHashMap<>();

    ConsoleFiles(ApiOptions.Console login, HttpHandler api) {
        URI issuer = login.issuer();
        this.login = login;
        this.api = api;
        this.policy =
                "default-src 'none'; script-src 'self'; style-src 'self'; img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; connect-src 'self'"
                        + (issuer == null ? "" : " https://" + issuer.getRawAuthority())
                        + login.origins().stream().map(origin -> " " + origin).collect(Collectors.joining());
    }

    @Override
    public CompletableFuture<Response> answer(Request request) {
        boolean isRead = request.method().equals("GET") || request.method().equals("HEAD");
        return isRead && (request.path().equals("/") || request.path().startsWith("/console"))
                ? CompletableFuture.completedFuture(serve(request.path()))
                : api.answer(request);
    }

    @Override
    public Response refusal(int status, String reason) {
        return api.refusal(status, reason);
    }

    @Override
    public boolean requiresHost() {
        return true;
    }

    private Response serve(String path) {
        return switch (path) {
            case "/", "/console" -> Response.line(302, "see console/").with("Location", "console/");
            case "/console/" -> file("/console/index.html");
            case "/console/login.json" -> Response.of(200, Response.JSON, Json.line(login));
            default -> file(path);
        };
    }

    private Response file(String path) {
        Matcher name = FILE.matcher(path);
        byte[] bytes = name.matches() ? files.computeIfAbsent(name.group(1), ConsoleFiles::read) : null;
        if (bytes == null) {
            return Response.line(404, "the console has no such file");
        }
        return new Response(
                200,
                Map.of(
                        "Content-Type",
                        "text/" + name.group(2).replace("js", "javascript") + "; charset=utf-8",
                        "Content-Security-Policy",
                        policy),
                bytes);
    }

    private static byte @Nullable [] read(String name) {
        try (InputStream in = ConsoleFiles.class.getResourceAsStream("/META-INF/confab-console/" + name)) {
            return in == null ? null : in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
