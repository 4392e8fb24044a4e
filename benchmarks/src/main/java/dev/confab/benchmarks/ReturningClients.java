package dev.confab.benchmarks;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.http.HttpApi;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Clients with HTTPS get a change, and return after their node was killed: once to a node that runs freely, and once to one that runs a
 * tenth of the time, as under a container's processor limit. The system property {@code earlier} has the class path of a release to
 * compare with. Needs {@code sh}.
 */
record ReturningClients(int count) implements Harness {

    private static final String THROTTLE = "while kill -STOP $0; do sleep 0.18; kill -CONT $0; sleep 0.02; done";

    private static final List<String> FIGURES = List.of(
            "handshakes for a change",
            "timeouts at a return",
            "until all are back, s",
            "timeouts at a return to a throttled node",
            "until all are back there, s");

    @Override
    public List<Row> run(Scale scale) throws Exception {
        String earlier = System.getProperty("earlier");
        List<List<Double>> ours = new ArrayList<>();
        List<List<Double>> theirs = new ArrayList<>();
        for (int run = 0; run < Integer.getInteger("runs", scale.runs()); run++) {
            ours.add(measure(Child.classPath(), scale));
            if (earlier != null) {
                theirs.add(measure(earlier + File.pathSeparator + Child.classPath(), scale));
            }
        }
        return IntStream.range(0, FIGURES.size())
                .mapToObj(i -> new Row(
                        count + " clients: " + FIGURES.get(i),
                        figure(ours, i),
                        earlier == null ? "needs -Dearlier" : "the earlier release: " + figure(theirs, i)))
                .toList();
    }

    private static String figure(List<List<Double>> runs, int index) {
        return Spread.of(runs.stream().mapToDouble(run -> run.get(index))).text("%.0f");
    }

    /** Returns the {@link #FIGURES}. */
    private List<Double> measure(String classPath, Scale scale) throws Exception {
        Path home = Directories.temporary();
        Scene scene = new Scene(classPath, home, Ports.freeAddress(), Ports.freeAddress());
        long pauseMillis = scale.span().multipliedBy(2).toMillis();
        List<Double> figures = new ArrayList<>();
        try (SelfSigned certificates = new SelfSigned(home)) {
            certificates.add("api", "-keyalg EC -groupname secp256r1 -ext san=ip:127.0.0.1");
            certificates.writePem("api", home.resolve("api.crt"), home.resolve("api.key"));
            Files.writeString(home.resolve("token"), UUID.randomUUID().toString());
            try (Child clients = scene.start(ClientCrowd.class, Integer.toString(count))) {
                try (Child node = scene.node()) {
                    clients.ask(node.ask("first"));
                    Thread.sleep(pauseMillis);
                    clients.ask("handshakes");
                    clients.ask(node.ask("second"));
                    figures.add(Double.valueOf(clients.ask("handshakes")));
                }
                for (String script : List.of("true", THROTTLE)) {
                    Thread.sleep(pauseMillis);
                    figures.addAll(measureReturn(scene, clients, script));
                }
            }
        }
        return figures;
    }

    /** @param script runs beside the node, and gets its process id */
    private static List<Double> measureReturn(Scene scene, Child clients, String script) throws IOException {
        clients.ask("timeouts");
        try (Child node = scene.node()) {
            String value = node.ask(UUID.randomUUID().toString());
            long beginNanos = System.nanoTime();
            Process beside = new ProcessBuilder(
                            "sh", "-c", script, Long.toString(node.process().pid()))
                    .start();
            try {
                clients.ask(value);
                double seconds = (System.nanoTime() - beginNanos) / 1e9;
                return List.of(Double.valueOf(clients.ask("timeouts")), seconds);
            } finally {
                beside.destroyForcibly();
            }
        }
    }

    private record Scene(String classPath, Path home, String api, String seed) {

        Child node() {
            return start(ServingNode.class, seed);
        }

        Child start(Class<?> main, String argument) {
            return Child.start(
                    List.of("-Dorg.slf4j.simpleLogger.defaultLogLevel=error"),
                    classPath,
                    main.getName(),
                    home.toString(),
                    api,
                    argument);
        }
    }

    /** A voter that writes each line that it reads, and then prints it. */
    static final class ServingNode {

        private ServingNode() {}

        public static void main(String[] arguments) {
            Path home = Path.of(arguments[0]);
            ConfabOptions options = ConfabOptions.builder()
                    .node("voter")
                    .listen(arguments[2])
                    .seeds(arguments[2])
                    .dataDirectory(home.resolve("voter"))
                    .writeDeadline(Duration.ofMinutes(1))
                    .httpApi(HttpApi.on(arguments[1])
                            .tls(home.resolve("api.crt"), home.resolve("api.key"))
                            .layersToken("orders", home.resolve("token"), "prod"))
                    .build();
            try (Confab node = Confab.start(options).awaitReady(Duration.ofMinutes(1))) {
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                        .lines()
                        .forEach(line -> {
                            node.map("prod").put("a", line).join();
                            System.out.println(line);
                        });
            }
        }
    }
}
