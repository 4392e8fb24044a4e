package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.ConfabOptions;
import dev.confab.access.Right;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.fixtures.FreePorts;
import dev.confab.format.ConfigFormat;
import dev.confab.http.HttpApi;
import dev.confab.schema.Rule;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.ClassTemplate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What {@code import} says about types, and what it writes with {@code --keep-types}. */
@ClassTemplate
@Tag("slow")
final class ImportTypesTest {
    @RegisterExtension
    static final ShopCluster shop = ShopCluster.ofThreeOrOneBehindUrl();

    @Test
    void shouldNameTheKeysOfTheActiveProfileInOneWarning() {
        shop.node().schema("named").set(Rule.parse("ruled", "type=decimal")).join();
        String file =
                "{port: 1.0, ruled: 1.0, mock: off}\n---\n{spring.config.activate.on-profile: p, port: 80, zip: '1'}";

        Ended ended = run("named/shop", file, "--profile", "p", "--force=yaml-boolean");

        assertThat(ended.exitCode()).isZero();
        assertThat(ended.err()).containsOnlyOnce("reader: zip (an agent").containsOnlyOnce("mock (");
        assertThat(rules("named/shop")).isEmpty();
    }

    @Test
    void shouldNameDottedNamesOnlyForAnAgent() {
        String file = "{labels: {example.org: {a: x}, '[example.com]': x, plain: x}}";

        assertThat(run("dotted", file).err()).doesNotContain("reader");
        assertThat(run("dotted", file, "--keep-types").err())
                .contains("reader: labels.example.org.a (an agent would nest");
    }

    @Test
    void shouldMergeAndReplaceAsWithoutRules() {
        run("merged", "{z: 1.0, list: [a, b], maxSize: 1, other: x}", "--keep-types");

        run("merged", "{z: text, list: ['1'], max-size: 2}", "--keep-types");

        assertThat(rules("merged")).containsExactly("list[*]");
        assertThat(values("merged")).containsExactly("z=text", "list[0]=1", "max-size=2", "other=x");

        run("merged", "{other: x, z: False}", "--keep-types", "--replace");

        assertThat(rules("merged")).containsExactly("z");
        assertThat(values("merged")).containsExactly("other=x", "z=False");
    }

    @Test
    void shouldWriteNothingInADryRunOrIfAValueIsRefused() {
        shop.node()
                .schema("refused")
                .set(Rule.parse("port", "type=integer max=9"))
                .join();

        Ended dryRun = run("refused", "{ratio: 1.0}", "--keep-types", "--dry-run", "--json");
        Ended refused = run("refused", "{ratio: 1.0, port: 10}", "--keep-types");

        assertThat(dryRun.out()).containsOnlyOnce("type=decimal").contains("\"rules\":[{\"key\":\"ratio\"");
        assertThat(refused.exitCode()).isEqualTo(ExitCode.REFUSED);
        assertThat(rules("refused")).containsExactly("port");
        assertThat(values("refused")).isEmpty();
    }

    @Test
    void shouldNotHideARuleThatWasSetWhileItAsked(@TempDir Path home) throws IOException {
        Path file = Files.writeString(home.resolve("a.yml"), "max-ratio: 1.0");
        Runnable meanwhile = () -> shop.node()
                .schema("raced")
                .set(Rule.parse("maxRatio", "max-length=3"))
                .join();

        Ended ended = shop.agreeAfter(meanwhile, "import", "raced", file.toString(), "--keep-types");

        assertThat(ended.err()).contains("conflict: ");
        assertThat(rules("raced")).containsExactly("maxRatio");
    }

    @Test
    void shouldKeepTheTypesOfSealedValuesAndShowNone(@TempDir Path home) {
        Path key = home.resolve("a.pub");
        TestSealKey.generate().writePublic(key);
        assertThat(shop.run("sealing", "set", "vault", key.toString(), "--yes").exitCode())
                .isZero();
        shop.node().sync().join();

        Ended plain = run("vault", "{pin: 987654, tls: false, mode: 076543}");
        Ended kept = run("vault", "{pin: 987654, tls: false}", "--keep-types");

        assertThat(plain.err()).contains("reader: pin, tls (", "date of mode (line 1)");
        assertThat(rules("vault")).containsExactly("pin", "tls");
        assertThat(List.of(plain, kept, values("vault")).toString()).doesNotContain("987654", "76543");

        run("vault", "{pin: letters}", "--keep-types");

        assertThat(rules("vault")).containsExactly("tls");
    }

    @Test
    void shouldNeedTheSchemaPermissionOnlyIfARuleChanges(@TempDir Path home) throws IOException {
        Path token = Files.writeString(home.resolve("token"), UUID.randomUUID().toString());
        List<String> free = FreePorts.addresses(2);
        HttpApi api = HttpApi.on(free.get(0)).token("ci", token, Right.WRITE, "writer/shop");
        Map<String, String> writer = Map.of(
                "CONFAB_URL", "http://" + free.get(0), "CONFAB_TOKEN_FILE", token.toString(), "HOME", home.toString());
        String[] command = {"import", "writer/shop", "-", "--format", "yaml", "--yes", "--keep-types"};

        shop.withFollower(ConfabOptions.builder().listen(free.get(1)).httpApi(api), node -> {
            assertThat(ShopCluster.run("a: 1", false, writer, command).exitCode())
                    .isZero();
            assertThat(ShopCluster.run("a: 2.0", false, writer, command).err()).contains("SCHEMA");
        });

        shop.node().sync().join();
        assertThat(values("writer/shop")).containsExactly("a=1");
    }

    @Test
    void shouldRefuseToKeepTheTypesOfProperties() {
        Ended ended = shop.pipe("a=1.0", "import", "untyped", "-", "--format", "properties", "--keep-types");

        assertThat(ended.err()).contains("has no types");
        assertThat(values("untyped")).isEmpty();
    }

    private static Ended run(String namespace, String yaml, String... options) {
        Stream<String> command = Stream.of("import", namespace, "-", "--format", "yaml", "--yes");
        Ended ended = shop.pipe(yaml, Stream.concat(command, Stream.of(options)).toArray(String[]::new));
        shop.node().sync().join();
        return ended;
    }

    private static List<String> rules(String namespace) {
        return shop.node().schema(namespace).rules().stream().map(Rule::target).toList();
    }

    private static List<String> values(String namespace) {
        return shop.map(namespace).export(ConfigFormat.PROPERTIES).lines().toList();
    }
}
