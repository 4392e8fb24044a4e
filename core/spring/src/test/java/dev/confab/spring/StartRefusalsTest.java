package dev.confab.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.Confab;
import dev.confab.internal.spring.start.NodeStartException;
import dev.confab.testing.LogCapture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Options with which an application would run on the wrong values, or lose some. */
@Tag("slow")
final class StartRefusalsTest {

    @Configuration(proxyBeanMethods = false)
    static class Empty {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            namespace=a                                                           | confab.single=true
            namespace=a seeds= client.url= single=false                           | but none is set
            namespace=a single=true listen=0.0.0.0:0                              | only voter
            namespace=a founders=1 discovery=127.0.0.1:1 data-directory=d         | backups("none")
            namespace=a founders=1 discovery=127.0.0.1:1 data-directory=d backups= | backups("none")
            namespace=a seed=127.0.0.1:1                                          | did you mean confab.seeds?
            namespace=a in-memory=true data.directory=d                           | did you mean confab.data-directory?
            namespace=a client.url=http://127.0.0.1:1 client.tokenfle=t           | did you mean confab.client.token-file?
            namspace=a                                                            | did you mean confab.namespace?
            """)
    void shouldNotStart(String options, String advice) {
        String[] arguments = options.replaceAll("\\S+", "--confab.$0").split(" ", -1);

        assertThatThrownBy(() -> Application.run(Empty.class, arguments).close())
                .isInstanceOf(NodeStartException.class)
                .hasMessageContaining(advice);
    }

    @Test
    void shouldRefuseAnUnknownOptionOfAFileUnlessItIsEmptiedOrNoNodeStarts(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("a.yml"), "confab:\n  data-dir: d\n  tls:\n  labels: {}\n");
        String location = "--spring.config.location=" + file;

        assertThatThrownBy(() -> Application.inMemory(Empty.class, location))
                .hasMessageContaining("no option confab.data-dir (did you mean confab.data-directory?);");

        Application.inMemory(Empty.class, location, "--confab.data-dir=").close();
        Application.inMemory(Empty.class, location, "--confab.enabled=false").close();
        Application.run(Empty.class, location).close();
    }

    @Test
    void shouldIgnoreUnknownVariablesAndSystemProperties() {
        StandardEnvironment environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource("systemEnvironment", Map.of("CONFAB_PORT", "tcp://a")));
        environment
                .getPropertySources()
                .addFirst(new MapPropertySource("systemProperties", Map.of("confab.version", "1.0.0")));
        SpringApplication application = Application.of(Empty.class);
        application.setEnvironment(environment);

        try (ConfigurableApplicationContext context = application.run("--confab.namespace=a", "--confab.single=true")) {
            assertThat(context.getBean(Confab.class).status().isReady()).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "CONFAB_DATA_DIR, a, CONFAB_DATA_DIRECTORY",
        "CONFAB_TLSCERTIFICATE, a, CONFAB_TLS_CERTIFICATE",
        "confab.data-dir, a, confab.data-directory",
        "CONFAB_NAMSPACE, '', CONFAB_NAMESPACE"
    })
    void shouldRefuseAMistypedVariableUnlessItIsEmptyOrTheNodeIsInMemory(String typed, String namespace, String meant) {
        String option = "--confab.namespace=" + namespace;

        assertThatThrownBy(() -> runWith(Map.of(typed, "a"), option, "--confab.single=true"))
                .isInstanceOf(NodeStartException.class)
                .hasMessageContaining("no option " + typed + " (did you mean " + meant + "?)");
        runWith(Map.of(typed, ""), option, "--confab.single=true");
        runWith(Map.of(typed, "a"), option, "--confab.in-memory=true");
    }

    private static void runWith(Map<String, Object> variables, String... arguments) {
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new SystemEnvironmentPropertySource("systemEnvironment", variables));
        SpringApplication application = Application.of(Empty.class);
        application.setEnvironment(environment);
        application.run(arguments).close();
    }

    @ParameterizedTest
    @CsvSource({
        "confab.seed, confab.seeds",
        "confab.dataDir, confab.data-directory",
        "confab.namspace, confab.namespace"
    })
    void shouldRefuseASystemPropertyThatIsATypoAwayFromAnOption(String typed, String meant) {
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("systemProperties", Map.of(typed, "a")));
        SpringApplication application = Application.of(Empty.class);
        application.setEnvironment(environment);
        String namespace = "--confab.namespace=" + (meant.equals("confab.namespace") ? "" : "a");

        assertThatThrownBy(() ->
                        application.run(namespace, "--confab.in-memory=true").close())
                .isInstanceOf(NodeStartException.class)
                .hasMessageContaining("did you mean " + meant + "?");
        application
                .run(namespace, "--confab.in-memory=true", "--" + typed + "=")
                .close();
    }

    @Test
    void shouldTakeNoMountedSecretForAMistakeButReadTheOptionsAmongThem(@TempDir Path secrets) throws IOException {
        Files.writeString(secrets.resolve("confab.key"), "private");
        Files.writeString(secrets.resolve("confab.client.token"), "private");
        Files.writeString(secrets.resolve("confab.node"), "mounted");

        try (LogCapture log = new LogCapture();
                ConfigurableApplicationContext context = Application.run(
                        Empty.class,
                        "--spring.config.import=configtree:" + secrets + "/",
                        "--confab.namespace=a",
                        "--confab.single=true")) {
            assertThat(context.getBean(Confab.class).status().node()).isEqualTo("mounted");
            assertThat(log.lines())
                    .anyMatch(line -> line.contains("confab.client.token has no effect"))
                    .noneMatch(line -> line.contains("confab.key"));
        }
    }

    @Test
    void shouldTakeNoSecretOfAStoreForAMistake() {
        final class SecretsPropertySource extends MapPropertySource {
            SecretsPropertySource() {
                super("store", Map.of("confab.key", "private"));
            }
        }
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addLast(new SecretsPropertySource());
        environment.getPropertySources().addLast(new MapPropertySource("composite-secrets", Map.of("confab.pem", "x")));
        SpringApplication application = Application.of(Empty.class);
        application.setEnvironment(environment);

        try (ConfigurableApplicationContext context =
                application.run("--confab.namespace=a", "--confab.in-memory=true")) {
            assertThat(context.getEnvironment().getProperty("confab.key")).isEqualTo("private");
        }
    }

    @Test
    void shouldNotLetAStoredKeyFailTheStartOfAChild() {
        try (ConfigurableApplicationContext parent = Application.inMemory(Empty.class)) {
            Application.write(parent, Map.of("confab.stored", "1"));

            new SpringApplicationBuilder(Empty.class)
                    .web(WebApplicationType.NONE)
                    .parent(parent)
                    .run()
                    .close();
        }
    }
}
