package dev.confab.benchmarks;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.confab.Confab;
import dev.confab.model.ImportMode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * How many answers with all flags {@code confab agent --ofrep} gives. The agent has a JVM of its own, from the jar that {@code -Dcli}
 * names, with the options of {@code -DagentOptions}. Each connection asks for a new subject as soon as it has its answer. Needs Linux.
 */
final class OfrepLoad implements Harness {
    private static final List<Integer> FLAG_COUNTS = List.of(50, 1_000);
    private static final int CONNECTIONS = 8;
    private static final int WARM_UPS = 6;
    private static final String JVM_OPTIONS =
            System.getProperty("agentOptions", "-Xmx64m").strip();
    private static final String LENGTH = "Content-Length: ";

    @Override
    public List<Row> run(Scale scale) throws Exception {
        String jar = System.getProperty("cli");
        if (jar == null) {
            return List.of(new Row("OFREP", "needs -Dcli", "-"));
        }
        List<Row> rows = new ArrayList<>();
        ExecutorService callers = Executors.newFixedThreadPool(CONNECTIONS);
        try (LocalCluster cluster = LocalCluster.start()) {
            for (int flags : FLAG_COUNTS) {
                String address = Ports.freeAddress();
                try (Child agent = startAgent(jar, cluster.leader(), flags, address)) {
                    rows.add(new Row(
                            flags + " flags in an answer",
                            measure(agent, Ports.of(address), flags, callers, scale),
                            "-"));
                    agent.terminate();
                }
            }
        } finally {
            callers.shutdownNow();
        }
        return rows;
    }

    private static Child startAgent(String jar, Confab node, int flags, String address) {
        node.map(LocalCluster.NAMESPACE)
                .importValues(
                        IntStream.range(0, flags)
                                .boxed()
                                .collect(Collectors.toMap(
                                        i -> "flags.web.feature-" + i,
                                        i -> "true if tier = beta; true for 10%; false")),
                        ImportMode.REPLACE)
                .join();
        return Child.start(
                List.of(("-XX:+ExitOnOutOfMemoryError -Dorg.slf4j.simpleLogger.defaultLogLevel=warn " + JVM_OPTIONS)
                        .split("\\s+")),
                jar,
                "dev.confab.cli.Main",
                "agent",
                LocalCluster.NAMESPACE,
                "--cluster=bench",
                "--seeds=" + node.status().address(),
                "--ofrep=" + address,
                "--ofrep-flags=web.*");
    }

    private static String measure(Child agent, int port, int flags, ExecutorService callers, Scale scale)
            throws Exception {
        awaitPort(port);
        Latencies latencies = new Latencies();
        List<Double> rates = new ArrayList<>();
        List<Double> microsAFlag = new ArrayList<>();
        for (int run = -WARM_UPS; run < scale.runs(); run++) {
            Duration before = processorTime(agent);
            long endNanos = System.nanoTime() + scale.span().toNanos();
            Callable<Integer> caller = () -> askUntil(endNanos, port, flags, latencies);
            long answers = 0;
            for (Future<Integer> count : callers.invokeAll(Collections.nCopies(CONNECTIONS, caller))) {
                answers += count.get();
            }
            latencies.endRun(run >= 0);
            if (run >= 0) {
                rates.add(answers * 1e9 / scale.span().toNanos());
                microsAFlag.add(processorTime(agent).minus(before).toNanos() / 1e3 / answers / flags);
            }
        }
        long residentMib = ReaderCosts.field(agent.process().pid(), "status", "VmHWM") >> 10;
        return spread(rates).text("%,.0f") + " a second, " + latencies.summary() + ", "
                + spread(microsAFlag).text("%.2f") + " µs of processor time a flag, " + residentMib
                + " MiB resident with " + (JVM_OPTIONS.isEmpty() ? "no options" : JVM_OPTIONS);
    }

    /** Returns the number of answers. */
    private static int askUntil(long endNanos, int port, int flags, Latencies latencies) throws IOException {
        int answers = 0;
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
            for (long begin = System.nanoTime(); begin - endNanos < 0; begin = System.nanoTime()) {
                socket.getOutputStream().write(request());
                skipAnswer(in, flags);
                latencies.record(System.nanoTime() - begin);
                answers++;
            }
        }
        return answers;
    }

    private static byte[] request() {
        int user = ThreadLocalRandom.current().nextInt(1_000_000);
        String body = "{\"context\":{\"targetingKey\":\"user-" + user + "\",\"tier\":\""
                + (user % 10 == 0 ? "beta" : "free") + "\"}}";
        return ("POST /ofrep/v1/evaluate/flags HTTP/1.1\r\nHost: localhost\r\n" + LENGTH + body.length() + "\r\n\r\n"
                        + body)
                .getBytes(ISO_8859_1);
    }

    /** A refusal or an answer without its flags would be fast. */
    private static void skipAnswer(BufferedReader in, int flags) throws IOException {
        long length = 0;
        for (String line = in.readLine(); line != null && !line.isEmpty(); line = in.readLine()) {
            length = line.startsWith(LENGTH) ? Long.parseLong(line.substring(LENGTH.length())) : length;
        }
        if (length < 60L * flags || in.skip(length) != length) {
            throw new IOException("expected an answer with " + flags + " flags, found " + length + " bytes");
        }
    }

    private static void awaitPort(int port) throws IOException, InterruptedException {
        long endNanos = System.nanoTime() + LocalCluster.PATIENCE.toNanos();
        while (true) {
            try {
                new Socket(InetAddress.getLoopbackAddress(), port).close();
                return;
            } catch (ConnectException e) {
                if (System.nanoTime() - endNanos > 0) {
                    throw e;
                }
                Thread.sleep(100);
            }
        }
    }

    private static Duration processorTime(Child agent) {
        return agent.process().info().totalCpuDuration().orElseThrow();
    }

    private static Spread spread(List<Double> runs) {
        return Spread.of(runs.stream().mapToDouble(Double::doubleValue));
    }
}
