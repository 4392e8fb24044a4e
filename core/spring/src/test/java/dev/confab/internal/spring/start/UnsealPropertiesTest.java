package dev.confab.internal.spring.start;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.internal.framework.NodeLauncher;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.spring.source.BindFailure;
import dev.confab.internal.text.Log;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.test.util.ReflectionTestUtils;

/** The properties {@code confab.unseal}. */
final class UnsealPropertiesTest {

    private static final TestSealKey OLD = TestSealKey.generate();
    private static final TestSealKey NEW = TestSealKey.generate();
    private static final String BODY = OLD.privatePem().lines().toList().get(1);

    @Test
    void shouldReadFilesAndTextsInEachForm(@TempDir Path directory) throws IOException {
        Path old = OLD.writePrivate(directory.resolve("old.key"));
        Path next = NEW.writePrivate(directory.resolve("new.key"));
        String both =
                "[prod/acme=" + OLD.key().id() + ", prod/acme=" + NEW.key().id() + "]";
        String yaml = "confab.unseal:\n- prefix: prod/acme\n  keys: ['" + old + "']\n- prefix: prod/acme\n  keys: |\n"
                + NEW.privatePem().indent(4);

        assertThat(keyring(new YamlPropertySourceLoader()
                        .load("yaml", new ByteArrayResource(yaml.getBytes(UTF_8)))
                        .get(0)))
                .hasToString(both);
        assertThat(keyring(properties(
                        Map.of("confab.unseal.prefix", "prod/acme", "confab.unseal.keys", old + "," + next))))
                .hasToString(both);
        assertThat(keyring(new SystemEnvironmentPropertySource(
                        "test-systemEnvironment",
                        Map.of(
                                "CONFAB_UNSEAL_0_PREFIX",
                                "prod/acme",
                                "CONFAB_UNSEAL_0_KEYS",
                                OLD.privatePem() + "," + next))))
                .hasToString(both);
    }

    @Test
    void shouldSayWhatIsWrongWithoutShowingAKey() {
        assertRefused(
                Map.of("confab.unseal[0].prefix", "a"),
                "confab.unseal[0] is not usable: prefix and keys must be set, but keys");
        assertRefused(Map.of("confab.unseal.keys", OLD.privatePem()), "but prefix is not");
        assertRefused(Map.of("confab.unseal", OLD.privatePem()), "must have the parts prefix, keys");
        assertRefused(Map.of("confab.unseal[1].keys", OLD.privatePem()), "without a gap");
        assertRefused(Map.of("confab.unseal.prefix", "a", "confab.unseal.keys", "missing.key"), "missing.key");
        assertRefused(Map.of("confab.unseal.prefix", "a", "confab.unseal.keys", OLD.publicPem()), "PUBLIC KEY");
        assertRefused(Map.of("confab.unseal.prefix", "a", "confab.unseal.keys", BODY), "found Base64");
        assertRefused(
                Map.of(
                        "confab.unseal.prefix",
                        "a",
                        "confab.unseal.keys",
                        Base64.getEncoder().encodeToString(OLD.privatePem().getBytes(UTF_8))),
                "found Base64");
    }

    private static void assertRefused(Map<String, Object> properties, String message) {
        assertThatThrownBy(() -> keyring(properties(properties)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message)
                .satisfies(e -> assertThat(BindFailure.chain(e).toString()).doesNotContain(BODY, "BindException"));
    }

    private static PropertySource<?> properties(Map<String, Object> properties) {
        return new MapPropertySource("test", properties);
    }

    private static Keyring keyring(PropertySource<?> source) {
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(source);
        ConfigurationPropertySources.attach(environment);
        BoundOptions bound = BoundOptions.of(environment);
        NodeLauncher properties = new NodeLauncher(bound, "orders", Log.of(NodeLauncher.class));
        assertThat(UnreadOptions.in(environment, bound.read(), NodeMode.REAL)).isEmpty();
        return ((NodeOptions) Objects.requireNonNull(ReflectionTestUtils.getField(properties.options(), "node")))
                .keyring();
    }
}
