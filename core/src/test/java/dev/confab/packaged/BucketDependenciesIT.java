package dev.confab.packaged;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.testing.FakeS3;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The jar with the dependencies that the manual gives for a bucket, as Maven resolves them. */
final class BucketDependenciesIT {

    private static final String POM = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <groupId>example</groupId><artifactId>shop</artifactId><version>1</version>
              <dependencies>SNIPPET</dependencies>
            </project>
            """;

    @TempDir
    private Path home;

    @Test
    void shouldBringNoNettyAndWriteABackup() throws Exception {
        assumeFalse("offline=true".equals(System.getProperty("confab.maven")), "Maven is offline");
        List<Path> sdk = resolve(snippet());
        assertThat(sdk).noneMatch(jar -> jar.getFileName().toString().contains("netty"));

        try (FakeS3 s3 = new FakeS3()) {
            ChildJvm child = withJarButNoSdk();
            sdk.forEach(child::with);
            Stream.of("disableEc2Metadata", "endpointUrlS3", "region", "accessKeyId", "secretAccessKey")
                    .forEach(name -> child.withOptions("-Daws." + name + "=" + System.getProperty("aws." + name)));

            ChildJvm.Ended ended =
                    child.run(Program.class.getName(), home.resolve("data").toString(), s3.newBackups());

            assertThat(ended.out()).as(ended.err()).contains("Committed");
            assertThat(ended.err()).contains("is backed up in s3://");
        }
    }

    private static String snippet() throws IOException {
        String manual = Files.readString(Path.of("../docs/reference/backups.md"));
        int start = manual.indexOf("<dependency>");
        return manual.substring(start, manual.indexOf("```", start));
    }

    private List<Path> resolve(String dependencies) throws IOException, InterruptedException {
        Files.writeString(home.resolve("pom.xml"), POM.replace("SNIPPET", dependencies));
        Path log = home.resolve("maven.log");
        Path mvn =
                Path.of(System.getProperty("confab.maven.home"), "bin", File.separatorChar == '/' ? "mvn" : "mvn.cmd");
        Process maven = new ProcessBuilder(
                        mvn.toString(),
                        "-B",
                        "-Dmaven.repo.local=" + System.getProperty("confab.maven.repository"),
                        "-Dmdep.outputFile=classpath",
                        "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath")
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(maven.waitFor(10, TimeUnit.MINUTES)).isTrue();
            assertThat(log).content().contains("BUILD SUCCESS");
        } finally {
            maven.destroyForcibly();
        }
        return Stream.of(Files.readString(home.resolve("classpath")).split(File.pathSeparator, -1))
                .map(Path::of)
                .toList();
    }

    private static ChildJvm withJarButNoSdk() throws Exception {
        Path it = Path.of(System.getProperty("confab.it"));
        ChildJvm child = ChildJvm.sameJdk()
                .startingQuickly()
                .with(Path.of(System.getProperty("confab.jar")))
                .with(locationOf(Program.class))
                .with(locationOf(Class.forName("org.slf4j.simple.SimpleLogger")));
        try (Stream<Path> jars = Files.list(it.resolve("beside"))) {
            for (Path jar : jars.toList()) {
                try (JarFile file = new JarFile(jar.toFile())) {
                    if (file.stream().noneMatch(entry -> entry.getName().startsWith("software/amazon/"))) {
                        child.with(jar);
                    }
                }
            }
        }
        return child;
    }

    private static Path locationOf(Class<?> type) throws Exception {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    /** Takes a data directory and the location of the backups. */
    static final class Program {

        private Program() {}

        public static void main(String[] arguments) {
            ConfabOptions options = ConfabOptions.builder()
                    .cluster("shop")
                    .dataDirectory(Path.of(arguments[0]))
                    .backups(arguments[1])
                    .closeWithin(Duration.ofSeconds(60))
                    .build();
            try (Confab confab = Confab.start(options).awaitReady(Duration.ofSeconds(60))) {
                System.out.println(confab.map("app").put("key", "value").join());
            }
        }
    }
}
