package dev.confab.benchmarks;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.access.Right;
import dev.confab.benchmarks.peers.SpringFiles;
import dev.confab.http.HttpApi;
import dev.confab.model.ImportMode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What a client costs beside a follower, with 200 keys of its own in a cluster that has 100,000 others. The nodes that serve them run in
 * this JVM, and each application in one of its own. Needs Linux, on which processes share {@link System#nanoTime}. The system property
 * {@code spring} names the jar of {@code examples/spring}, and {@code etcd} the class path of etcd's client. Used once.
 */
final class ClientCosts implements Harness {

    private static final String ETCD = "dev.confab.benchmarks.etcd.EtcdApplication";
    private static final int KEYS_A_NAMESPACE = 1_000;
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final int otherNamespaces;
    private final String seed = Ports.freeAddress();
    private final String http = Ports.freeAddress();
    private final String https = Ports.freeAddress();
    private Path home = Path.of("");

    /** One start of an application, and the changes after it. */
    private record Run(double startSeconds, double liveMib, double changeMillis) {}

    /** @param put changes a key of the application to the present {@link System#nanoTime} */
    private record Contender(Supplier<Child> application, Runnable put, List<Run> runs) {

        Contender(Supplier<Child> application, Runnable put) {
            this(application, put, new ArrayList<>());
        }

        String figure(ToDoubleFunction<Run> figure, String format) {
            return Spread.of(runs.stream().skip(1).mapToDouble(figure)).text(format);
        }
    }

    ClientCosts(int otherKeys) {
        this.otherNamespaces = otherKeys / KEYS_A_NAMESPACE;
    }

    @Override
    public List<Row> run(Scale scale) throws Exception {
        home = Directories.temporary();
        try (SelfSigned certificates = new SelfSigned(home)) {
            certificates.add("api", "-keyalg EC -ext san=ip:127.0.0.1");
            certificates.writePem("api", home.resolve("api.crt"), home.resolve("api.key"));
            Files.writeString(home.resolve("token"), UUID.randomUUID().toString());
            try (Confab voter =
                            start(node("voter", HttpApi.on(http)).listen(seed).dataDirectory(home.resolve("voter")));
                    Confab gateway = start(
                            node("gateway", HttpApi.on(https).tls(home.resolve("api.crt"), home.resolve("api.key"))))) {
                fill(voter);
                gateway.sync().join();
                List<Row> rows = new ArrayList<>(inPlainJava(voter, scale));
                rows.add(inSpring());
                return rows;
            }
        }
    }

    private ConfabOptions.Builder node(String name, HttpApi api) {
        return ConfabOptions.builder()
                .node(name)
                .seeds(seed)
                .writeDeadline(LocalCluster.PATIENCE)
                .httpApi(api.token("orders", home.resolve("token"), Right.READ, "*"));
    }

    private static Confab start(ConfabOptions.Builder options) {
        return Confab.start(options.build()).awaitReady(LocalCluster.PATIENCE);
    }

    private void fill(Confab voter) {
        for (int i = 0; i < otherNamespaces; i++) {
            voter.map("prod/app" + i)
                    .importValues(values(KEYS_A_NAMESPACE), ImportMode.MERGE)
                    .join();
        }
        voter.map(ClientApplication.NAMESPACE)
                .importValues(values(ClientApplication.KEYS), ImportMode.MERGE)
                .join();
    }

    private static Map<String, String> values(int count) {
        return IntStream.range(0, count)
                .boxed()
                .collect(Collectors.toMap(i -> "service.setting." + i, i -> "value-" + i));
    }

    private List<Row> inPlainJava(Confab voter, Scale scale) throws IOException, InterruptedException {
        Runnable put = () -> voter.map(ClientApplication.NAMESPACE)
                .put("service.setting.0", Long.toString(System.nanoTime()))
                .join();
        Map<String, Contender> all = new LinkedHashMap<>();
        all.put("a follower", new Contender(() -> application(seed), put));
        all.put("a client", new Contender(() -> application("http://" + http), put));
        all.put("a client with HTTPS", new Contender(() -> application("https://" + https), put));
        String etcd = System.getProperty("etcd");
        String server = Ports.freeAddress();
        try (Child etcdWriter = etcd == null ? null : etcd(etcd, server, server)) {
            if (etcdWriter != null) {
                etcdWriter.line();
                all.put(
                        "etcd's client",
                        new Contender(() -> etcd(etcd, Ports.freeAddress(), server), () -> etcdWriter.ask("put")));
            }
            for (int run = 0; run <= scale.runs(); run++) {
                for (Contender contender : all.values()) {
                    contender.runs().add(measure(contender, scale));
                }
            }
        }
        Contender follower = Objects.requireNonNull(all.remove("a follower"));
        List<Row> rows = new ArrayList<>();
        all.forEach((name, contender) -> {
            rows.add(row(name + ": processor time to start, s", contender, follower, Run::startSeconds));
            rows.add(row(name + ": from a put to the listener, ms", contender, follower, Run::changeMillis));
            rows.add(row(name + ": live heap, MiB", contender, follower, Run::liveMib));
        });
        return rows;
    }

    private static Row row(String what, Contender contender, Contender follower, ToDoubleFunction<Run> figure) {
        return new Row(what, contender.figure(figure, "%.2f"), "a follower: " + follower.figure(figure, "%.2f"));
    }

    private Child application(String address) {
        return Child.start(ClientApplication.class, address, home.toString());
    }

    private Child etcd(String classPath, String address, String server) {
        return Child.start(
                List.of("-Dnamespaces=" + otherNamespaces),
                classPath,
                ETCD,
                address,
                server,
                home.resolve("etcd").toString());
    }

    private static Run measure(Contender contender, Scale scale) throws IOException, InterruptedException {
        try (Child application = contender.application().get()) {
            String keys = application.line();
            Duration start = application.process().info().totalCpuDuration().orElseThrow();
            if (Integer.parseInt(keys) != ClientApplication.KEYS) {
                throw new IllegalStateException(
                        "expected " + ClientApplication.KEYS + " keys at the start, found " + keys);
            }
            double[] millis = new double[(int) scale.span().dividedBy(PAUSE)];
            for (int i = 0; i < millis.length; i++) {
                Thread.sleep(PAUSE.toMillis());
                contender.put().run();
                millis[i] = Long.parseLong(application.line()) / 1e6;
            }
            Run run = new Run(
                    start.toMillis() / 1e3,
                    mib(application.liveBytes()),
                    Spread.of(Arrays.stream(millis)).median());
            application.terminate();
            return run;
        }
    }

    /** The figures are counts, so there is one run. */
    private Row inSpring() throws IOException, InterruptedException {
        String what = "a client: live heap added to Spring, MiB";
        String jar = System.getProperty("spring");
        if (jar == null) {
            return new Row(what, "needs -Dspring", "");
        }
        SpringFiles files = SpringFiles.extract(Path.of(jar), home.resolve("spring"));
        long alone = springBytes(files.withoutConfab());
        long client = springBytes(
                files.all(),
                "--confab.client.url=http://" + http,
                "--confab.client.token-file=" + home.resolve("token"));
        long follower = springBytes(
                files.all(),
                "--confab.seeds=" + seed,
                "--confab.listen=" + Ports.freeAddress(),
                "--confab.history.on-demand=true");
        return new Row(
                what,
                Spread.text(mib(client - alone), "%.1f"),
                "a follower: " + Spread.text(mib(follower - alone), "%.1f") + "; Spring alone has "
                        + Spread.text(mib(alone), "%.1f"));
    }

    /** Leaves out the example's own properties: with its data directory, a follower would become a voter. */
    private static long springBytes(List<Path> jars, String... properties) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(SpringFiles.ARGUMENTS);
        arguments.addAll(List.of("--spring.config.name=none", "--confab.namespace=" + ClientApplication.NAMESPACE));
        arguments.addAll(List.of(properties));
        String classPath = jars.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        try (Child spring = Child.start(List.of(), classPath, SpringFiles.MAIN, arguments.toArray(String[]::new))) {
            awaitReady(spring);
            long bytes = spring.liveBytes();
            spring.terminate();
            return bytes;
        }
    }

    private static void awaitReady(Child spring) {
        List<String> log = new ArrayList<>();
        try {
            while (!log.contains("= ready")) {
                log.add(spring.line());
            }
        } catch (IllegalStateException e) {
            throw new IllegalStateException("Spring did not start:\n" + String.join("\n", log), e);
        }
    }

    private static double mib(long bytes) {
        return bytes / (double) (1 << 20);
    }
}
