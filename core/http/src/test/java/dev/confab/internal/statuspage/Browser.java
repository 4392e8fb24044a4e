package dev.confab.internal.statuspage;

import static org.awaitility.Awaitility.await;

import dev.confab.format.ConfigFormat;
import dev.confab.testing.TestCluster;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A page in headless Chromium, which is asked over its DevTools protocol. Confined to one thread. */
final class Browser implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final Process process;
    private final Path profile;
    private final WebSocket page;
    private final BlockingQueue<String> answers;
    private int asked;

    private Browser(Process process, Path profile, URI page) {
        this.process = process;
        this.profile = profile;
        Answers listener = new Answers();
        this.answers = listener.whole;
        this.page = HTTP.newWebSocketBuilder().buildAsync(page, listener).join();
    }

    /** The Chromium of this machine: what {@code -Dconfab.chromium} names, or the first on the path. */
    static Optional<Path> find() {
        String named = System.getProperty("confab.chromium");
        if (named != null) {
            return Optional.of(Path.of(named));
        }
        return Stream.of("chromium", "chromium-browser", "google-chrome")
                .flatMap(name -> Stream.of(System.getenv("PATH").split(File.pathSeparator))
                        .map(folder -> Path.of(folder, name)))
                .filter(Files::isExecutable)
                .findFirst();
    }

    static Browser open(Path chromium, String address) throws IOException {
        Path profile = Files.createTempDirectory("chromium");
        List<String> command = new ArrayList<>(List.of(
                chromium.toString(),
                "--headless",
                "--remote-debugging-port=0",
                "--user-data-dir=" + profile,
                "--window-size=900,400",
                "--hide-scrollbars",
                "--disable-gpu",
                "--disable-quic",
                "--disable-sync",
                "--disable-background-networking",
                "--disable-component-update",
                "--no-first-run"));
        if (System.getProperty("user.name").equals("root")) {
            command.add("--no-sandbox"); // it does not start as root otherwise
        }
        command.add(address);
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(profile.resolve("log").toFile())
                .start();
        try {
            return new Browser(process, profile, page(profile.resolve("DevToolsActivePort")));
        } catch (RuntimeException | Error e) {
            process.destroyForcibly();
            throw e;
        }
    }

    /** Chromium writes its port into that file. */
    private static URI page(Path file) {
        await().atMost(PATIENCE)
                .until(() -> Files.exists(file) && Files.readAllLines(file).size() > 1);
        return await().atMost(PATIENCE)
                .ignoreExceptions()
                .until(
                        () -> {
                            String port = Files.readAllLines(file).get(0);
                            URI list = URI.create("http://127.0.0.1:" + port + "/json/list");
                            HttpResponse<String> pages = HTTP.send(
                                    HttpRequest.newBuilder(list).build(), HttpResponse.BodyHandlers.ofString());
                            return URI.create(
                                    json("{\"pages\":" + pages.body() + "}").get("pages[0].webSocketDebuggerUrl"));
                        },
                        address -> true);
    }

    /** Runs a script in the page and returns its result as text. */
    String run(String script) {
        return ask("Runtime.evaluate", "{\"expression\":\"String(" + script + ")\"}")
                .getOrDefault("result.result.value", "");
    }

    /** What somebody reads who looks at the page. */
    String text() {
        return run("document.body.innerText");
    }

    /** Sets the size of the window, in pixels. */
    void resize(String width, String height) {
        ask(
                "Emulation.setDeviceMetricsOverride",
                "{\"width\":" + width + ",\"height\":" + height + ",\"deviceScaleFactor\":1,\"mobile\":false}");
    }

    /** Writes a picture of the whole page. */
    void capture(Path png) throws IOException {
        resize(run("innerWidth"), run("document.documentElement.scrollHeight"));
        String picture = ask("Page.captureScreenshot", "{}").get("result.data");
        Files.write(png, Base64.getDecoder().decode(picture));
    }

    private Map<String, String> ask(String method, String parameters) {
        asked++;
        page.sendText("{\"id\":" + asked + ",\"method\":\"" + method + "\",\"params\":" + parameters + "}", true)
                .join();
        try {
            String answer = answers.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            if (answer == null) {
                throw new IllegalStateException("the browser did not answer " + method);
            }
            return json(answer);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Map<String, String> json(String text) {
        return ConfigFormat.JSON.parse("the browser", text, Set.of());
    }

    @Override
    public void close() throws IOException {
        process.toHandle().descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
        await().atMost(TestCluster.PATIENCE).ignoreExceptions().until(() -> {
            TestCluster.delete(profile);
            return true;
        });
    }

    /** Puts the parts of each answer together. */
    private static final class Answers implements WebSocket.Listener {

        private final BlockingQueue<String> whole = new LinkedBlockingQueue<>();
        private final StringBuilder parts = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean isLast) {
            parts.append(part);
            if (isLast) {
                whole.add(parts.toString());
                parts.setLength(0);
            }
            socket.request(1);
            return null;
        }
    }
}
