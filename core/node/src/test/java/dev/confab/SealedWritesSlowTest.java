package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.fixtures.FreePorts;
import dev.confab.format.ConfigFormat;
import dev.confab.model.ImportMode;
import dev.confab.model.Limit;
import dev.confab.model.Outcome;
import dev.confab.sealing.SealKey;
import dev.confab.testing.TestCluster;
import dev.confab.testing.TestSealKey;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sealed writes in processes of their own, and in bulk. The bulk keeps the cores busy, and has deadlines. */
@Tag("system")
@Tag("alone")
final class SealedWritesSlowTest {

    private static final String APP = "acme/app";
    private static final int RESEALED = 400;
    private static final int HALTED = 9;

    @TempDir
    Path home;

    @Test
    void shouldFinishAResealingWhoseProcessWasKilled() throws Exception {
        TestSealKey.generate().writePrivate(home.resolve("old.key"));
        TestSealKey.generate().writePrivate(home.resolve("new.key"));
        String address = FreePorts.address();
        Process resealing = start(Resealing.class, "no such library", home.toString(), address);
        try {
            await().atMost(TestCluster.PATIENCE.multipliedBy(2)).until(() -> !resealing.isAlive());
            assertThat(resealing.exitValue()).as(output()).isEqualTo(HALTED);
        } finally {
            resealing.destroyForcibly().waitFor();
        }

        try (Confab confab = Resealing.start(home, address)) {
            confab.sync().join();
            assertThat(confab.map(APP).toMap()).isEqualTo(values(RESEALED));

            ResealResult result = confab.sealing("acme").reseal().join();

            assertThat(result.rewritten()).hasSizeBetween(1, RESEALED - 1);
            assertThat(result.isComplete()).isTrue();
            assertThat(confab.map(APP).toMap()).isEqualTo(values(RESEALED));
            assertThat(confab.map(APP).export(ConfigFormat.JSON))
                    .doesNotContain(SealKey.pem(home.resolve("old.key")).id());
        }
    }

    /** Reseals in batches of two, and halts after the first ones. A kill by the test could come after the end. */
    public static final class Resealing {

        private Resealing() {}

        static Confab start(Path home, String address) {
            return Confab.start(ConfabOptions.builder()
                            .cluster("test")
                            .node("only")
                            .listen(address)
                            .seeds(address)
                            .dataDirectory(home.resolve("data"))
                            .writeDeadline(TestCluster.PATIENCE)
                            .unseal("acme", SealKey.pem(home.resolve("old.key")))
                            .unseal("acme", SealKey.pem(home.resolve("new.key")))
                            .build())
                    .awaitReady(TestCluster.PATIENCE);
        }

        public static void main(String[] arguments) throws Exception {
            Path home = Path.of(arguments[0]);
            Confab confab = start(home, arguments[1]);
            Sealing acme = confab.sealing("acme");
            acme.to(SealKey.pem(home.resolve("old.key")).publicKey()).join();
            confab.map(APP).importValues(values(RESEALED), ImportMode.REPLACE).join();
            confab.changeLimit(Limit.TRANSACTION_CHANGES, 4).join();
            acme.to(SealKey.pem(home.resolve("new.key")).publicKey()).join();
            var unused = acme.reseal();
            // Without Awaitility, whose classes would load while the batches go on. The test limits this wait.
            while (confab.map(APP).versioned("k0").orElseThrow().version() == 1) {
                Thread.sleep(1);
            }
            Runtime.getRuntime().halt(HALTED);
        }
    }

    @Test
    void shouldNameTheMissingLibraryAndWriteNothing() throws Exception {
        Path key = TestSealKey.generate().writePublic(home.resolve("acme.pub"));
        Process writing = start(Writing.class, "bcprov", key.toString());
        try {
            assertThat(writing.waitFor(3 * TestCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
        } finally {
            writing.destroyForcibly();
        }

        assertThat(output())
                .contains("IllegalStateException: sealed values need org.bouncycastle:bcprov-jdk18on", "stored: {}");
    }

    /** Seals a prefix and writes there. */
    public static final class Writing {

        private Writing() {}

        public static void main(String[] arguments) {
            try (Confab confab = Confab.startInMemory()) {
                confab.sealing("acme").to(Path.of(arguments[0])).join();
                System.out.println(confab.map(APP)
                        .put("k", "hunter")
                        .handle((outcome, failure) -> String.valueOf(failure))
                        .join());
                System.out.println("stored: " + confab.map(APP).toMap());
            }
        }
    }

    @Test
    void shouldImportTenThousandValuesWithinTheDefaultDeadline() {
        SealKey key = TestSealKey.generate().key();
        Map<String, String> values = values(10_000);
        try (Confab confab =
                Confab.start(ConfabOptions.builder().unseal("acme", key).buildInMemory())) {
            confab.awaitReady(TestCluster.PATIENCE)
                    .sealing("acme")
                    .to(key.publicKey())
                    .join();

            ImportResult result =
                    confab.map(APP).importValues(values, ImportMode.MERGE).join();

            assertThat(result.outcome()).isInstanceOf(Outcome.Committed.class);
            await().atMost(TestCluster.PATIENCE)
                    .until(() -> confab.map(APP).toMap().equals(values));
        }
    }

    @Test
    void shouldEncryptTheFirstWriteOfANodeThatSleptThroughTheSealing() {
        SealKey key = TestSealKey.generate().key();
        try (TestCluster cluster =
                TestCluster.of(home, 3).tuned(options -> options.writeDeadline(TestCluster.PATIENCE))) {
            cluster.startAll().node(0).map(APP).put("k", "old").join();
            cluster.awaitEqualHeads();
            cluster.stop(2);
            cluster.node(0).sealing("acme").to(key.publicKey()).join();

            ConfigMap map = cluster.start(2).map(APP);
            map.put("k", "hunter").join();

            assertThat(key.open(APP, "k", map.toMap().get("k"))).isEqualTo("hunter");
        }
    }

    private static Map<String, String> values(int count) {
        Map<String, String> values = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            values.put("k" + i, "secret-" + i);
        }
        return values;
    }

    private Process start(Class<?> program, String withoutLibrary, String... arguments) throws Exception {
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> !entry.contains(withoutLibrary))
                .collect(Collectors.joining(File.pathSeparator));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(java, "-Xmx256m", "-cp", classPath, program.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("output").toFile())
                .start();
    }

    private String output() throws Exception {
        return Files.readString(home.resolve("output"));
    }
}
