package dev.confab.nativetest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.cli.InProcessCommand;
import dev.confab.fixtures.FreePorts;
import dev.confab.testing.FakeS3;
import dev.confab.testing.TestAuthority;
import dev.confab.testing.TestIssuer;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The native command line against two clusters, one with TLS. Their voters are the same executable. */
final class ExecutableIT {

    private static final String SEED = FreePorts.address();
    private static final String API = FreePorts.address();
    private static final String TLS_SEED = FreePorts.address();
    private static final int TLS_API_PORT = FreePorts.port();

    private static final String URL = " --timeout 1m --url http://" + API + " --token-file token";
    private static final String MEMBER = " --timeout 1m --cluster plain --seeds " + SEED;
    private static final String HTTPS = " --timeout 1m --url https://localhost:" + TLS_API_PORT + " --token-file token";
    private static final String TLS_URL = HTTPS + " --url-authority authority.pem";
    private static final String TLS_MEMBER = " --timeout 1m --cluster secure --seeds " + TLS_SEED
            + " --tls-certificate node.pem --tls-key node.key --tls-authority authority.pem --tls-voters localhost";

    @TempDir
    static Path home;

    private static ExecutableShell shell;
    private static TestIssuer issuer;

    @BeforeAll
    static void startNodes() throws IOException {
        shell = new ExecutableShell(home);
        issuer = new TestIssuer(home, "https://login.acme.example");
        Files.copy(Path.of(issuer.options().keys()), home.resolve("keys.json"));
        Files.copy(TestAuthority.certificate("localhost"), home.resolve("node.pem"));
        Files.copy(TestAuthority.key("localhost"), home.resolve("node.key"));
        Files.copy(TestAuthority.authority(), home.resolve("authority.pem"));
        shell.write("token", "a".repeat(64));
        shell.write("secure.yml", """
                confab:
                  http-api: {certificate: node.pem, key: node.key}
                  tokens: {issuer: "https://login.acme.example", audience: confab, keys: keys.json}
                """);
        shell.succeed("chmod 600 token node.key");
        String node = "confab node --node one --http-api-token 'me=token,SCHEMA,*'";
        shell.start(
                node + MEMBER + " --listen " + SEED + " --data-directory plain --console --http-api " + API,
                "is ready");
        shell.start(
                node + TLS_MEMBER + " --listen " + TLS_SEED + " --data-directory secure --config secure.yml"
                        + " --http-api 127.0.0.1:" + TLS_API_PORT,
                "is ready");
        shell.succeed("confab put prod/read pool.size 3" + URL + "\nconfab list put prod/read hosts a b" + URL);
    }

    @AfterAll
    static void stopNodes() {
        shell.close();
    }

    @Test
    void shouldComeWithItsVersionAndLicences() {
        assertThat(shell.succeed("confab --version")).isEqualTo(ExecutableShell.VERSION + "\n");
        assertThat(shell.succeed("cd " + ExecutableShell.ROOT + "; find . -type f")
                        .lines())
                .contains("./LICENSE", "./NOTICE", "./licenses/slf4j.txt", "./completion/confab.bash")
                .anyMatch(file -> file.matches("./licenses/graalvm/.*LICENSE.*"))
                .noneMatch(file -> file.endsWith(".jar"));
    }

    @Test
    void shouldPrintTheHelpOfEachCommandAsTheJvmDoes() {
        assertThat(InProcessCommand.names().map(name -> name + " --help"))
                .contains("confab list put --help")
                .allSatisfy(line -> assertThat(shell.run(line)).isEqualTo(onTheJvm(line)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "get prod/read",
                "get prod/read missing",
                "list get prod/read hosts",
                "history prod/read",
                "diff prod/read --with prod/none",
                "find pool.size --in prod/read",
                "schema prod/read",
                "put prod/read pool.size 4 --dry-run",
                "rollback prod/read --to 1 --preview",
                "get --no-such-option"
            })
    void shouldAnswerAsTheJvmDoes(String command) {
        for (String line : List.of("confab " + command + URL, "confab --json " + command + URL)) {
            assertThat(shell.run(line)).isEqualTo(onTheJvm(line));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "status",
                "explain prod/read",
                "flag prod/read",
                "pending",
                "rollout",
                "limits",
                "quota",
                "access",
                "export --all exported",
                "history prod/read --since '1h ago'",
                "put prod/temporary a 1 --for 1h",
                "rollout start prod/staged a=1 --steps 1"
            })
    void shouldPrintItsReportsAsJson(String command) {
        assertThat(shell.succeed("confab --json " + command + URL)).containsPattern("(?m)^[\\[{]");
    }

    static Stream<String> connections() {
        return Stream.of(URL, MEMBER, TLS_URL, TLS_MEMBER);
    }

    @ParameterizedTest
    @MethodSource("connections")
    void shouldWriteAndRead(String connection) {
        String value = "v" + connection.hashCode();

        shell.succeed("confab put prod/app k " + value + connection);

        assertThat(shell.succeed("confab get prod/app k" + connection)).isEqualTo(value + "\n");
    }

    @Test
    void shouldLeaveTheOptionsOfJavaInItsArguments() {
        shell.succeed("confab list put" + URL + " prod/app arguments -- -server -Xmx2g -Dmode=fast -XX:+UseG1GC");

        assertThat(shell.succeed("confab list get prod/app arguments" + URL).lines())
                .containsExactly("-server", "-Xmx2g", "-Dmode=fast", "-XX:+UseG1GC");
    }

    @Test
    void shouldReadArgumentsAndFileNamesAsUtf8InThePosixLocale() {
        shell.succeed("confab put prod/text argument zażółć" + URL);
        shell.succeed("printf gęślą > jaźń; confab put prod/text file --file jaźń" + URL + "; rm jaźń");

        assertThat(onTheJvm("confab get prod/text" + URL)).contains("zażółć", "gęślą");
        assertThat(shell.succeed("confab get prod/text argument" + URL)).isEqualTo("zażółć\n");
        assertThat(shell.run("confab put prod/text argument \"$(printf '\\377')\"" + URL))
                .startsWith("exit 2: argument 4 cannot be decoded");
    }

    @Test
    void shouldImportAFileInAnotherCharset() {
        shell.succeed("printf 'price=\\200' > old.properties");

        shell.succeed("confab import prod/old old.properties --encoding windows-1250 --yes" + URL);

        assertThat(shell.succeed("confab get prod/old price" + URL)).isEqualTo("€\n");
    }

    @Test
    void shouldApplyAPlanOfYamlWithItsRules() {
        shell.succeed("""
                mkdir -p git/prod
                printf 'pool:\\n  size: 3\\n' > git/prod/web.yml
                echo 'pool.size: type=integer max=9' > git/prod/web.schema""");

        assertThat(shell.succeed("confab plan git --in prod/web --out plan.json" + URL))
                .contains("pool.size");
        shell.succeed("confab apply plan.json --wait" + URL);

        assertThat(shell.succeed("confab get prod/web pool.size" + URL)).isEqualTo("3\n");
        assertThat(shell.run("confab put prod/web pool.size 10" + URL))
                .startsWith("exit 1")
                .contains("9");
    }

    @Test
    void shouldCheckValuesByAJsonSchema() {
        shell.write("doc.schema", """
                json:doc: {"type": "object", "required": ["a"]}
                doc: type=json json-schema=doc
                """);
        shell.succeed("confab schema set prod/doc doc.schema --yes" + URL);

        shell.succeed("confab put prod/doc doc '{\"a\":1}'" + URL);
        assertThat(shell.run("confab put prod/doc doc '{}'" + URL))
                .startsWith("exit 1")
                .contains("required");
    }

    @Test
    void shouldSealAndUnseal() {
        TestSealKey key = TestSealKey.generate();
        key.writePrivate(home.resolve("seal.key"));
        key.writePublic(home.resolve("seal.pub"));
        shell.succeed("chmod 600 seal.key; confab sealing set prod/secret seal.pub --yes" + MEMBER);

        shell.succeed("printf hunter2 | confab put prod/secret password --sealed --file -" + URL);

        assertThat(shell.run("confab get prod/secret password" + URL)).doesNotContain("hunter2");
        assertThat(shell.succeed("confab get prod/secret password --key-file seal.key" + URL))
                .isEqualTo("hunter2\n");
    }

    @Test
    void shouldVerifyTheTokenOfAnIssuer() {
        shell.write("signed", issuer.token("ann"));
        shell.write("forged", new TestIssuer(home, "https://login.acme.example").token("ann"));
        shell.succeed("chmod 600 signed forged");

        assertThat(shell.succeed("confab access whoami --token-file signed" + TLS_MEMBER))
                .contains("user:ann");
        assertThat(shell.run("confab access whoami --token-file forged" + TLS_MEMBER))
                .startsWith("exit 1");
    }

    @Test
    void shouldStartANodeFromItsBackup() {
        String seed = FreePorts.address();
        String restored = " --timeout 1m --cluster plain --seeds " + seed;
        shell.succeed("confab backup saved" + MEMBER);

        shell.succeed("confab restore saved --cluster plain --node two --data-directory restored");

        Program node =
                shell.start("confab node --node two --data-directory restored --listen " + seed + restored, "is ready");
        assertThat(onTheJvm("confab get prod/read pool.size" + restored)).isEqualTo("exit 0: 3\n");
        assertThat(node.stop()).isZero();
        assertThat(node.log()).contains("INFO", "stopped at");
    }

    @Test
    void shouldPrepareABucket() throws IOException {
        try (FakeS3 bucket = new FakeS3()) {
            String variables = bucket.environment().entrySet().stream()
                    .map(Object::toString)
                    .collect(Collectors.joining(" "));

            shell.succeed(variables + " confab backups init " + bucket.newPrefix() + " --cluster plain");

            assertThat(bucket.requests).anyMatch(request -> request.startsWith("PUT"));
        }
    }

    @Test
    void shouldServeTheFilesOfTheConsole() {
        assertThat(Http.get("http://" + API + "/console/")).startsWith("200").containsIgnoringCase("<!doctype html");
        assertThat(Http.get("http://" + API + "/console/main.js"))
                .startsWith("200")
                .contains("import");
    }

    @ParameterizedTest
    @MethodSource("connections")
    void shouldRunAnAgentUntilSigterm(String connection) {
        String ofrep = FreePorts.address();
        String file = "agent" + connection.hashCode() + ".yaml";
        shell.succeed("confab put prod/served flags.new-login 'true if tier = beta; false'" + connection);
        Program agent = shell.start(
                "confab agent prod/served --to " + file + " --check 'test -s \"$CONFAB_FILE\"' --reload 'cp " + file
                        + " reloaded' --ofrep " + ofrep + " --ofrep-flags new-login" + connection,
                "INFO");

        shell.succeed("confab put prod/served file " + file + connection);

        await().atMost(ExecutableShell.PATIENCE).untilAsserted(() -> {
            assertThat(home.resolve("reloaded")).content().contains(file);
            String context = "{\"context\": {\"targetingKey\": \"ann\", \"tier\": \"beta\"}}";
            assertThat(Http.send("POST", "http://" + ofrep + "/ofrep/v1/evaluate/flags/new-login", context, Map.of()))
                    .contains("\"value\":true");
        });
        assertThat(agent.stop()).as(agent::log).isZero();
    }

    @Test
    void shouldTakeItsLogLevelFromTheEnvironment() {
        assertThat(shell.succeed("CONFAB_JAVA_OPTS=-Dorg.slf4j.simpleLogger.defaultLogLevel=debug confab get prod/read"
                        + MEMBER))
                .contains("DEBUG");
    }

    @Test
    void shouldTakeItsTrustStoreFromTheEnvironment() throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        try (InputStream in = Files.newInputStream(TestAuthority.authority());
                OutputStream out = Files.newOutputStream(home.resolve("trusted.p12"))) {
            store.setCertificateEntry(
                    "authority", CertificateFactory.getInstance("X.509").generateCertificate(in));
            store.store(out, "secret".toCharArray());
        }
        String options = "-Djavax.net.ssl.trustStore=trusted.p12 -Djavax.net.ssl.trustStorePassword=secret";

        assertThat(shell.run("confab limits" + HTTPS))
                .doesNotStartWith("exit 0")
                .contains("certificate");
        shell.succeed("CONFAB_JAVA_OPTS='" + options + "' confab limits" + HTTPS);
        assertThat(shell.run("CONFAB_JAVA_OPTS=-Djavax.net.ssl.trustStore=trusted.p12 confab limits" + HTTPS))
                .contains("the trust store trusted.p12 cannot be used: it shows no certificate");
    }

    @Test
    void shouldTakeItsHeapFromTheEnvironment() {
        shell.succeed("CONFAB_JAVA_OPTS=-Xmx64m confab get prod/read" + MEMBER);
        shell.succeed("seq 100000 | sed 's/.*/key&=value&/' > large.properties");
        String small = "CONFAB_JAVA_OPTS='-Xmx16m -XX:+ExitOnOutOfMemoryError'";

        assertThat(shell.run(small + " confab import prod/large large.properties --dry-run" + URL))
                .startsWith("exit 3")
                .contains("OutOfMemoryError");
        assertThat(shell.run("CONFAB_JAVA_OPTS=-Xmxlarge confab --version"))
                .startsWith("exit 2: cannot use -Xmxlarge in CONFAB_JAVA_OPTS");
    }

    @Test
    void shouldWarnOfAnOptionThatOnlyAJvmHas() {
        assertThat(shell.succeed("CONFAB_JAVA_OPTS=-XX:TieredStopAtLevel=1 confab --version")
                        .lines())
                .containsExactly(
                        "warning: the native executable ignores -XX:TieredStopAtLevel in CONFAB_JAVA_OPTS",
                        ExecutableShell.VERSION);
    }

    /** As {@link ExecutableShell#run}, for a line without quotes. */
    private static String onTheJvm(String line) {
        return InProcessCommand.run(Stream.of(line.split(" ", -1))
                .skip(1)
                .map(word -> word.equals("token") ? home.resolve(word).toString() : word)
                .toList());
    }
}
