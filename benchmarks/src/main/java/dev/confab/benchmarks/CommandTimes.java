package dev.confab.benchmarks;

import dev.confab.Confab;
import dev.confab.access.Right;
import dev.confab.benchmarks.comparison.Installed;
import dev.confab.benchmarks.comparison.Workspace;
import dev.confab.http.HttpApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Whole commands from launch to exit, in turns: {@code confab get} through a URL beside {@code etcdctl get}. {@code -Dexecutable} names
 * a {@code confab} to launch, and {@code -Dcli} the jar. Needs {@code etcd} and {@code etcdctl} on the PATH.
 */
final class CommandTimes implements Harness {

    private static final String KEY = "domain";
    private static final String VALUE = "shop.example";
    private static final String ETCDCTL = "`etcdctl get`";
    private static final int ROUNDS_A_START = 5;

    @Override
    public List<Row> run(Scale scale) throws Exception {
        if (Installed.version("etcd", "--version").isEmpty()
                || Installed.version("etcdctl", "version").isEmpty()) {
            return List.of(new Row("whole commands", "needs etcd and etcdctl on the PATH", "-"));
        }
        String address = Ports.freeAddress();
        try (Workspace workspace = new Workspace()) {
            Path home = Files.createDirectories(workspace.directory("servers"));
            Path token =
                    Files.writeString(home.resolve("token"), UUID.randomUUID().toString());
            try (Confab voter = Confab.start(LocalCluster.voter(0, Ports.freeAddresses(1), home.resolve("voter"))
                    .httpApi(HttpApi.on(address).token("me", token, Right.READ, "*"))
                    .build())) {
                voter.awaitReady(LocalCluster.PATIENCE)
                        .map(LocalCluster.NAMESPACE)
                        .put(KEY, VALUE)
                        .join();
                Map<String, List<String>> commands = new LinkedHashMap<>();
                commands.put(ETCDCTL, List.of("etcdctl", startEtcd(workspace, home), "get", KEY));
                commands.put("`echo`, for the cost of a launch", List.of("echo", VALUE));
                launchers()
                        .forEach((name, launcher) -> commands.put(
                                name,
                                Stream.concat(
                                                launcher.stream(),
                                                Stream.of(
                                                        "get",
                                                        LocalCluster.NAMESPACE,
                                                        KEY,
                                                        "--url=http://" + address,
                                                        "--token-file=" + token))
                                        .toList()));
                return measure(commands, scale.starts() * ROUNDS_A_START, home.resolve("output"));
            }
        }
    }

    private static Map<String, List<String>> launchers() {
        Map<String, List<String>> launchers = new LinkedHashMap<>();
        String executable = System.getProperty("executable");
        if (executable != null) {
            launchers.put("`confab get`, the executable", List.of(executable));
        }
        String jar = System.getProperty("cli");
        if (jar != null) { // with the option that bin/confab gives a short command
            launchers.put(
                    "`confab get`, the jar",
                    Workspace.java(List.of(Path.of(jar)), List.of("-XX:TieredStopAtLevel=1", "dev.confab.cli.Main")));
        }
        return launchers;
    }

    /** Returns the option by which etcdctl finds it, once it has the key. */
    private static String startEtcd(Workspace workspace, Path home) throws IOException, InterruptedException {
        String clients = "http://" + Ports.freeAddress();
        String peers = "http://" + Ports.freeAddress();
        workspace.startIn(
                home,
                List.of(
                        "etcd",
                        "--name=one",
                        "--data-dir=etcd",
                        "--listen-client-urls=" + clients,
                        "--advertise-client-urls=" + clients,
                        "--listen-peer-urls=" + peers,
                        "--initial-advertise-peer-urls=" + peers,
                        "--initial-cluster=one=" + peers));
        String endpoints = "--endpoints=" + clients;
        var unused = millis(
                List.of("etcdctl", endpoints, "--dial-timeout=20s", "--command-timeout=20s", "put", KEY, VALUE),
                "OK",
                home.resolve("output"));
        return endpoints;
    }

    /** As many rounds warm up the servers first. Each round begins with another command. */
    private static List<Row> measure(Map<String, List<String>> commands, int rounds, Path output)
            throws IOException, InterruptedException {
        List<String> names = List.copyOf(commands.keySet());
        List<List<String>> lines = List.copyOf(commands.values());
        double[][] millis = new double[names.size()][rounds];
        for (int round = 0; round < 2 * rounds; round++) {
            for (int turn = 0; turn < names.size(); turn++) {
                int command = (round + turn) % names.size();
                millis[command][round % rounds] = millis(lines.get(command), VALUE, output);
            }
        }
        List<Spread> spreads =
                Stream.of(millis).map(times -> Spread.of(Arrays.stream(times))).toList();
        double etcdctl = spreads.get(names.indexOf(ETCDCTL)).median();
        return IntStream.range(0, names.size())
                .mapToObj(i -> new Row(
                        names.get(i) + ", ms",
                        spreads.get(i).text("%.1f"),
                        Spread.text(spreads.get(i).median() / etcdctl, "%.2f") + " x " + ETCDCTL))
                .toList();
    }

    /** Throws unless the command succeeds and prints that text. */
    private static double millis(List<String> command, String expected, Path output)
            throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("CONFAB_") || name.startsWith("ETCDCTL_"));
        long startNanos = System.nanoTime();
        Process process = builder.start();
        try {
            boolean hasEnded = process.waitFor(LocalCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS);
            long nanos = System.nanoTime() - startNanos;
            String printed = Files.readString(output);
            if (!hasEnded || process.exitValue() != 0 || !printed.contains(expected)) {
                throw new IOException(
                        "expected " + command + " to print " + expected + " and succeed, found: " + printed);
            }
            return nanos / 1e6;
        } finally {
            process.destroyForcibly();
        }
    }
}
