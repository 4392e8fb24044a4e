package dev.confab.cli;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.internal.directory.ConfigDirectory;
import dev.confab.internal.json.Json;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Against a stand-in for the old server, which has {@code application.yml} and a file for each application. */
@Tag("slow")
final class MigrateCommandTest {

    private static final TestSealKey KEY = TestSealKey.generate();

    @TempDir
    Path home;

    private final Map<String, Map<String, Object>> files = new ConcurrentHashMap<>();
    private final Map<String, String> storedTexts = new ConcurrentHashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final Map<String, String> environment = new HashMap<>();
    private volatile int status = 200;
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        environment.put("HOME", home.toString());
        files.put("application", Json.object("timeout", "1s", "hosts[0]", "a", "hosts[1]", "b"));
        files.put("orders", Json.object("timeout", "1s", "hosts[0]", "x", "mock", false));
        files.put("billing", Json.object("retries", 3));
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::serve);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void shouldShareWhatAllGetAndKeepWhatAnApplicationSetsItself() {
        Ended ended = move("orders,billing,ordres");

        assertThat(written()).containsOnlyKeys("prod", "prod/orders", "prod/billing");
        assertThat(written().get("prod"))
                .containsExactly(entry("timeout", "1s"), entry("hosts[0]", "a"), entry("hosts[1]", "b"));
        assertThat(written().get("prod/orders"))
                .containsExactly(entry("timeout", "1s"), entry("hosts[0]", "x"), entry("mock", "false"));
        assertThat(ended.err()).containsOnlyOnce("no source of its own").contains("ordres");
        assertThat(ended.out()).contains("export --all", "confab.namespace=prod/orders");
    }

    @Test
    void shouldLeaveTheFirstApplicationsAloneWhenOthersFollow() {
        move("orders");
        var first = written();
        files.put("application", Json.object("hosts[0]", "a"));

        assertThat(move("billing,orders").err()).contains("prod/orders already");
        assertThat(written()).isEqualTo(first);
        Ended ended = move("billing");

        assertThat(written()).containsAllEntriesOf(first);
        assertThat(written().get("prod/billing")).containsOnlyKeys("retries", "hosts[0]");
        assertThat(ended.out()).containsSubsequence("the old server does not", "billing: timeout");
    }

    @Test
    void shouldAddNoSharedFileBelowApplicationsThatHaveNone() throws IOException {
        Files.writeString(Files.createDirectories(home.resolve("out/prod")).resolve("mail.yml"), "a: b");

        move("billing");

        assertThat(written()).containsOnlyKeys("prod/mail", "prod/billing");
        assertThat(written().get("prod/billing")).containsKey("timeout");
    }

    @Test
    void shouldWriteNoSecretUnlessTold() {
        files.put("application", Json.object("db.password", "s3cret"));
        files.put("orders", Json.object("db.password", "${FROM_ENV}"));

        Ended ended = move("orders");

        assertThat(ended.exitCode()).isOne();
        assertThat(ended.err()).contains("db.password", "--public-key");
        assertThat(home.resolve("out")).doesNotExist();
        assertThat(move("orders", "--plain-secrets").out()).contains("in the clear");
    }

    @Test
    void shouldSealOnlyTheSecrets() throws IOException {
        files.put(
                "application",
                Json.object("db.password", "s3cret", "mail.password", "${MAIL}", "allow-credentials", true));
        files.put(
                "orders",
                Json.object(
                        "a",
                        "amqp://u:s3cret@h",
                        "b",
                        "amqp://u:${base}@${host}",
                        "base",
                        "s3cret",
                        "host",
                        "h",
                        "token",
                        "${T:s3cret}",
                        "users[0].name",
                        "ann",
                        "users[0].pin",
                        "s3cret"));

        assertThat(move("orders", publicKey(), "--secret=pni").err()).contains("matches no key");
        move("orders", publicKey(), "--secret=users[*].pin");

        assertThat(written().get("prod/orders/secrets"))
                .containsOnlyKeys("a", "base", "token", "users[0].name", "users[0].pin", "db.password");
        for (Path file : ConfigDirectory.files(home.resolve("out"))) {
            assertThat(file).content().doesNotContain("s3cret");
            if (!OS.WINDOWS.isCurrentOs()) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                        .isEqualTo("rw-------");
            }
        }
    }

    @Test
    void shouldSealWhatTheServerHasDecrypted() {
        files.put("application", Json.object("hook", "s3cret", "zone", "eu"));
        files.put("orders", Json.object("pepper", "s3cret", "mode", "fast", "url", "s3cret/${path}", "path", "a"));
        files.put("orders-prod", Json.object("salt", "s3cret"));
        files.put("billing", Json.object("pepper", "none"));
        storedTexts.put("application", "hook: '{cipher}01'\nzone: eu");
        storedTexts.put(
                "orders", "pepper: dev\npath: a\n---\npepper: '{cipher}02'\nmode: '{cipher}03'\nurl: '{vault}:a#b'");
        storedTexts.put("orders-prod", "salt: '{cipher}04'");

        assertThat(move("orders,billing").err()).contains("--public-key", "hook", "pepper");
        move("orders,billing", publicKey(), "--not-secret=mode,pep*");

        assertThat(written().get("prod/orders/secrets")).containsOnlyKeys("hook", "pepper", "url", "path", "salt");
        assertThat(written().get("prod")).containsOnlyKeys("zone");
        assertThat(written().get("prod/billing")).containsEntry("pepper", "none");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"vault:orders", "credhub-orders-prod-main", "aws:secrets:/secret/orders/", "gsm:orders-prod"})
    void shouldSealAllOfASecretStore(String name) throws IOException {
        String saved = saved("orders", "prod", Json.object("name", name, "source", Map.of("a", "s3cret", "pin", 1234)));

        run("migrate", saved, "--to=prod", "--out=" + home.resolve("out"), publicKey());

        assertThat(written().get("prod/orders/secrets")).containsOnlyKeys("a", "pin");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "pepper: of another file", "pepper: [malformed"})
    void shouldWriteNothingIfNoFileShowsWhatWasEncrypted(String stored) {
        files.put("orders", Json.object("pepper", "s3cret", "size", 7));
        storedTexts.put("orders", stored);

        Ended ended = move("orders", publicKey(), "--force=placeholder");

        assertThat(ended.exitCode()).isOne();
        assertThat(ended.err()).contains("may have been encrypted", "--force=plaintext", "orders: pepper\n");
        assertThat(home.resolve("out")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
        "--json, 1",
        "--not-secret=z*, 1",
        "--not-secret=zone, 0",
        "--secret=*, 0",
        "--force=plaintext, 0",
        "--force, 0"
    })
    void shouldMoveASavedAnswerOnlyIfTold(String option, int exitCode) throws IOException {
        String saved = saved("orders", "prod", Json.object("name", "file:/orders.yml", "source", Map.of("zone", "eu")));

        Ended ended = run("migrate", saved, "--to=prod", "--out=" + home.resolve("out"), publicKey(), option);

        assertThat(ended.exitCode()).isEqualTo(exitCode);
        assertThat(Files.exists(home.resolve("out"))).isEqualTo(exitCode == 0);
    }

    @Test
    void shouldFollowReferencesToSecrets() {
        files.put(
                "application",
                Json.object("password", "${first}", "first", "${second}", "second", "s3cret", "common", "s3cret"));
        files.put(
                "orders",
                Json.object(
                        "password",
                        "",
                        "addresses",
                        "h:1,u:s3cret@h:2",
                        "z",
                        "${DB_PASSWORD:s3cret}",
                        "url",
                        "http://${h:${i}}:80",
                        "h",
                        "x"));
        files.put("billing", Json.object("token", "${common}"));

        move("orders", publicKey());

        assertThat(written().get("prod/orders/secrets")).containsOnlyKeys("second", "addresses", "z");
        assertThat(move("billing", publicKey()).out()).containsSubsequence("in the clear", "prod: common");
    }

    @Test
    void shouldNameWhatDependsOnTheOldClientOrOnASpelling() {
        files.put(
                "application",
                Json.object(
                        "spring.config.activate.on-profile", "prod", "url", "a", "maxSize", "1", "size", "${maxSize}"));
        files.put("orders", Json.object("url", "b", "max-size", "2", "rules[/oauth/token]", "anybody"));

        assertThat(move("orders").out())
                .containsSubsequence("spring.config.import", "url\n", "Another spelling", "orders: maxSize, size\n");
    }

    @Test
    void shouldStopAtWhatTheServerHasNotDecrypted() {
        files.put("orders", Json.object("invalid.pin", "<n/a>", "code", "{cipher}s3cret", "invalid.message", "Wrong"));

        assertThat(move("orders", "--plain-secrets").err()).contains("orders: code, invalid.pin\n");
        assertThat(home.resolve("out")).doesNotExist();
    }

    @Test
    void shouldNameWhatDoesNotWorkFromConfab() {
        files.put(
                "orders",
                Json.object(
                        "logging.file.name",
                        "a",
                        "spring.profiles.include",
                        "b",
                        "sum",
                        "#{1}",
                        "price",
                        "$${a}",
                        "text",
                        "\\${a}"));

        assertThat(move("orders").out())
                .contains(": logging.file.name", ": spring.profiles.include", ": sum", ": price", ": text")
                .contains("confab.configure-logging=true");
    }

    @Test
    void shouldSendOnlyTheOldServersLoginAndFollowNoRedirect() throws IOException {
        environment.put("CONFAB_TOKEN", "of-the-cluster");
        Path password = Files.writeString(home.resolve("password"), "s3cret\r\n", UTF_16);
        status = 302;

        move("orders");
        move("orders", "--from-token-file=" + password);
        Ended ended = move("orders", "--label=feature/x", "--from-user=ann", "--from-password-file=" + password);

        assertThat(requests)
                .containsExactly(
                        "/orders/prod null",
                        "/orders/prod Bearer s3cret",
                        "/orders/prod/feature(_)x Basic YW5uOnMzY3JldA==");
        assertThat(ended.err()).contains("status 302");
        assertThat(run("migrate", "http://ann:s3cret@127.0.0.1:1", "--applications=a", "--to=prod", "--check")
                        .err())
                .contains("--from-user");
    }

    @Test
    void shouldCheckTheClusterThatItsCommandsHaveFilled() throws IOException {
        files.put("orders", Json.object("rules[/b]", "1", "rules[/a]", "2", "password", "s3cret"));
        try (ShopCluster.Nodes nodes = ShopCluster.Nodes.start(1)) {
            environment.putAll(nodes.urlEnvironment());
            assertThat(migrate("orders", "--check").exitCode()).isOne();
            assertThat(move("orders,billing", publicKey()).out()).contains("confab sealing set prod/orders/secrets");
            forceBeforeSealing();
            assertThat(migrate("orders", "--check").out()).contains("as ciphertext");
            nodes.all()
                    .get(0)
                    .sealing("prod/orders/secrets")
                    .to(KEY.publicKey())
                    .join();
            String key = "--key-file=" + KEY.writePrivate(home.resolve("a.key"));

            assertThat(migrate("orders,billing", "--check", key)).isEqualTo(new Ended(0, "no difference found\n", ""));
            assertThat(migrate("orders", "--check").out())
                    .contains("no difference", "not compared", "orders: password");

            assertThat(migrate(
                                    "orders",
                                    "--check",
                                    "--key-file=" + TestSealKey.generate().writePrivate(home.resolve("b.key")))
                            .exitCode())
                    .isOne();
            run("put", "prod/billing", "new", "3", "--for=1h");
            assertThat(migrate("billing", "--check").out()).containsSubsequence("billing: new", "temporary");

            files.put("orders", Json.object("rules[/a]", "2", "rules[/b]", "1", "password", "new s3cret"));
            Ended changed = migrate("orders", "--check", key);
            assertThat(changed.exitCode()).isOne();
            assertThat(changed.out())
                    .containsSubsequence("another value", "orders: password", "another order", "orders: rules");
            assertThat(requests).allMatch(request -> request.endsWith(" null"));
        }
    }

    @Test
    void shouldWriteSharedSecretsOnceAndOnlyForThoseThatHadThem() {
        shareSecrets();

        Ended ended = move("billing", publicKey(), "--shared-layers", "--config-name=orders=orders,kafka");

        assertThat(written())
                .containsOnlyKeys(
                        "prod",
                        "prod/shared/secrets",
                        "prod/shared/kafka",
                        "prod/shared/kafka/secrets",
                        "prod/orders",
                        "prod/billing");
        assertThat(written().get("prod/shared/secrets")).containsOnlyKeys("db.password");
        assertThat(written().get("prod/shared/kafka/secrets")).containsOnlyKeys("kafka.password");
        assertThat(written().get("prod/shared/kafka")).containsOnlyKeys("acks");
        assertThat(written().get("prod/orders")).containsOnlyKeys("size");
        assertThat(ended.out().lines())
                .contains(
                        "  billing: confab.namespace=prod/billing"
                                + " confab.layers=prod/billing,prod/shared/secrets,prod,global"
                                + " confab.unseal.prefix=prod/shared/secrets confab.unseal.keys=PRIVATE_KEY_FILE"
                                + " confab.history.on-demand=true",
                        "  confab client add prod/billing --layer prod/shared/secrets",
                        "  confab access grant cert:NAME prod/shared/kafka READ --exact");
        assertThat(ended.out())
                .contains("=prod/orders,prod/shared/kafka/secrets,prod/shared/kafka,prod/shared/secrets,prod,global ")
                .contains("confab.unseal[1].prefix=prod/shared/secrets")
                .containsOnlyOnce("confab sealing set prod/shared/secrets ");
        assertThat(ended.err()).isEmpty();
    }

    @Test
    void shouldMoveSeveralNamesAsOneApplicationWithoutSharedLayers() {
        shareSecrets();

        Ended ended = move("orders", publicKey(), "--config-name=orders=kafka, orders,kafak");

        assertThat(written()).containsOnlyKeys("prod", "prod/orders", "prod/orders/secrets");
        assertThat(written().get("prod/orders")).containsOnly(entry("acks", "1"), entry("size", "7"));
        assertThat(written().get("prod/orders/secrets")).containsOnlyKeys("db.password", "kafka.password");
        assertThat(ended.out()).doesNotContain("confab.layers");
        assertThat(ended.err()).containsOnlyOnce("no source of its own").contains("kafak has");
    }

    @Test
    void shouldNameWhatALaterApplicationGetsFromTheSharedSecrets() {
        files.put("application", Json.object("db.password", "s3cret", "mail.password", "s3cret"));
        move("orders", publicKey(), "--shared-layers");
        var first = written();
        files.put("application", Json.object("db.password", "new s3cret"));

        Ended blind = move("billing", publicKey(), "--shared-layers");
        Ended opened = move("mail", publicKey(), "--shared-layers", privateKey());

        assertThat(written()).containsAllEntriesOf(first).doesNotContainKey("prod/billing/secrets");
        assertThat(blind.out())
                .containsSubsequence(
                        "did not give them", "billing: mail.password\n", "--key-file", "billing: db.password\n")
                .doesNotContain("sealing set");
        assertThat(written().get("prod/mail/secrets")).containsOnlyKeys("db.password");
        assertThat(opened.out())
                .containsSubsequence("did not give them", "mail: db.password, mail.password\n")
                .doesNotContain("--key-file");
        String otherKey = "--public-key=" + TestSealKey.generate().writePublic(home.resolve("b.pub"));
        assertThat(blind.err()).doesNotContain("is sealed to");
        assertThat(move("stock", otherKey, "--shared-layers").err())
                .contains("prod/shared/secrets is sealed to the key "
                        + KEY.publicKey().id());
    }

    @Test
    void shouldRefuseWhatCannotHaveSharedLayers() {
        assertThat(move("shared", "--shared-layers").err()).contains("that is where the shared layers are");
        assertThat(move("a", "--shared-layers", "--config-name=a=a,b,c,d,e,f,g").err())
                .contains("17 layers");
        assertThat(move("a", "--config-name=b,a").err()).contains("as in orders=kafka,orders");
        assertThat(move("a", "--config-name=a=a,b", "--config-name=b=a,b").err())
                .contains("each list once");
        assertThat(home.resolve("out")).doesNotExist();

        files.put("shared", Json.object("size", 1, "password", "s3cret"));
        assertThat(move("shared", publicKey()).exitCode()).isZero();
        assertThat(move("orders", "--shared-layers").err()).contains("may be one application's");
    }

    @Test
    void shouldTakeASavedAnswerForSeveralNamesAsOneApplication() throws IOException {
        String saved = saved(
                "orders-db,orders",
                "prod",
                Json.object("name", "file:/repo/orders-prod.yml", "source", Map.of("size", 7)),
                Json.object("name", "file:/repo/orders-db.yml", "source", Map.of("url", "a")));
        String out = "--out=" + home.resolve("out");

        assertThat(run("migrate", saved, "--to=a", out, "--force").err())
                .contains("--config-name orders=orders-db,orders");
        run("migrate", saved, "--to=b", out, "--shared-layers", "--force");
        run("migrate", saved, "--to=c", out, "--force", "--config-name=orders-db=orders-db,orders", "--shared-layers");

        assertThat(written())
                .containsOnly(
                        entry("a/orders-db,orders", Map.of("size", "7", "url", "a")),
                        entry("b/orders", Map.of("size", "7")),
                        entry("b/shared/orders-db", Map.of("url", "a")),
                        entry("c/orders-db", Map.of("url", "a")),
                        entry("c/shared/orders", Map.of("size", "7")));
        assertThat(run("migrate", saved, "--to=d", out, "--config-name=orders=orders,orders-db")
                        .err())
                .contains("no saved answer has the name orders,orders-db");
    }

    @Test
    void shouldLeaveOutWhatIsNoSecretAndNameIt() {
        files.put(
                "orders",
                Json.object(
                        "credential.issuer-name", "${shop}",
                        "shop", "Acme",
                        "credential.url", "amqp://u:s3cret@h",
                        "credential.sample", "amqp://u:sample@h",
                        "credential.pin", "s3cret",
                        "credential.db", "s3cret",
                        "password", "${credential.db}",
                        "reset-token-text", "Hello"));

        Ended ended = move(
                "orders", publicKey(), "--not-secret=credential.*,credential.sample,*-text,typo", "--secret=*.pin");

        assertThat(written().get("prod/orders/secrets"))
                .containsOnlyKeys("credential.url", "credential.pin", "credential.db");
        assertThat(ended.out()).contains("--not-secret:\n  orders: credential.sample, reset-token-text, shop\n");
        assertThat(ended.err()).containsOnlyOnce("matches no key").contains("--not-secret typo");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "${a}/reset             | https://${b}:8443 | shop.example | ''  | a, b",
                "${a}://${b:x}/s3cret   | https             | shop.example | ''  | a, b",
                "amqp://u:${a}@${b}     | s3cret            | mq           | a   | b",
                "redis://${a}@h:${b}    | s3cret            | 6379         | a   | b",
                "db://u:${a}/x@${b}     | s3cret            | db           | a   | b",
                "https://${a}/${b}      | hooks.example     | s3cret       | b   | a",
                "https://${a}/?k=${a}   | s3cret            | unused       | a   | ''",
                "${a}                   | https://h/${b}    | s3cret       | a b | ''",
                "amqp://${a}            | ${b}              | u:s3cret@h   | b   | a",
                "https://${a}${b}       | hooks.example/    | s3cret       | a b | ''"
            })
    void shouldFollowNoReferenceThatIsOnlyASchemeOrHost(
            String secret, String a, String b, String sealed, String named) {
        files.put("application", Json.object("a", a, "b", b));
        files.put("orders", Json.object("password-url", secret));

        Ended ended = move("orders", publicKey());

        assertThat(written().get("prod/orders/secrets").keySet())
                .filteredOn(key -> key.length() == 1)
                .containsExactlyElementsOf(sealed.isEmpty() ? List.of() : List.of(sealed.split(" ")));
        assertThat(ended.out()
                        .lines()
                        .dropWhile(line -> !line.contains("scheme or host"))
                        .skip(1)
                        .limit(1))
                .containsExactlyElementsOf(named.isEmpty() ? List.of() : List.of("  orders, prod: " + named));
    }

    @Test
    void shouldNameWhatConcernsTheOldClient() throws IOException {
        files.put("application", Json.object("spring.cloud.config.overrideNone", true));
        files.put(
                "orders", Json.object("rules", "${spring.cloud.config.uri}/a", "commit", "${config.client.version:}"));
        Path token = Files.writeString(home.resolve("token"), "s3cret");

        Ended ended = move("orders,application-x", "--label=a,b", "--from-token-file=" + token);

        assertThat(ended.out())
                .containsSubsequence("are options of the old client", ": spring.cloud.config.overrideNone\n")
                .containsSubsequence("refer to options of the old client", "orders: commit, rules\n")
                .contains("application-PROFILE.yml", "--config-name b=a,b");
        assertThat(ended.err()).contains("send-all-labels", "--from-vault-token-file", "begins with application-");
        assertThat(run("migrate", "http://127.0.0.1:1,http://127.0.0.1:2", "--applications=a", "--to=prod", "--check")
                        .err())
                .contains("try each in turn");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "prod,production | file:/repo/orders-prod.yml | a                                 | b         | the profile production,",
                "pro             | file:/repo/orders-prod.yml | a                                 | b         | the profile pro,",
                "prod            | vault:orders,prod          | a                                 | b         | ''",
                "prod            | file:/repo/orders.yml      | spring.config.activate.on-profile | prod & eu | ''",
                "prod            | file:/repo/orders.yml      | spring.profiles.group.prod[0]     | eu        | ''",
                "default         | file:/repo/orders.yml      | a                                 | b         | ''",
                "default         | file:/repo/orders.yml      | spring.profiles.include           | eu        | activate profiles"
            })
    void shouldWarnOfProfilesThatGiveOtherValuesThanMeant(
            String profiles, String source, String key, String value, String warning) throws IOException {
        String saved = saved("orders", profiles, Json.object("name", source, "source", Map.of(key, value)));

        Ended ended = run("migrate", saved, "--to=prod", "--out=" + home.resolve("out"), "--plain-secrets");

        assertThat(ended.err()).contains(warning).hasLineCount(warning.isEmpty() ? 0 : 1);
    }

    @Test
    void shouldCheckThroughTheSharedLayers() throws IOException {
        shareSecrets();
        String orders = "--config-name=orders=orders,kafka";
        try (ShopCluster.Nodes nodes = ShopCluster.Nodes.start(1)) {
            environment.putAll(nodes.urlEnvironment());
            move("billing", orders, "--shared-layers", publicKey());
            forceBeforeSealing();
            nodes.all()
                    .get(0)
                    .sealing("prod/shared/secrets")
                    .to(KEY.publicKey())
                    .join();
            assertThat(migrate("billing", orders, "--shared-layers", "--check").out())
                    .containsSubsequence("as ciphertext", "orders: kafka.password\n", "not compared", "db.password\n");
            nodes.all()
                    .get(0)
                    .sealing("prod/shared/kafka/secrets")
                    .to(KEY.publicKey())
                    .join();

            Ended same = migrate("billing", orders, "--shared-layers", "--check", privateKey());
            files.put("kafka", Json.object("acks", "all", "kafka.password", "new s3cret"));
            Ended changed = migrate("billing", orders, "--shared-layers", "--check", privateKey());

            assertThat(same.out()).isEqualTo("no difference found\n");
            assertThat(same.err())
                    .contains("assumed", "prod/shared/kafka, prod/shared/kafka/secrets, prod/shared/secrets");
            assertThat(changed.out()).containsSubsequence("another value", "orders: kafka.password\n");
            assertThat(migrate("billing", "--check").err()).contains("give --shared-layers");
        }
    }

    /** The profile's shared file beats {@code kafka.yml}. */
    private void shareSecrets() {
        files.put("application-prod", Json.object("db.password", "s3cret", "timeout", "2s"));
        files.put("kafka", Json.object("acks", "all", "kafka.password", "s3cret", "db.password", "old s3cret"));
        files.put("orders", Json.object("acks", "1", "size", 7));
    }

    private String saved(String name, String profiles, Object... sources) throws IOException {
        var answer = Json.object("name", name, "profiles", List.of(profiles), "propertySources", List.of(sources));
        return Files.writeString(home.resolve("answer.json"), Json.write(answer))
                .toString();
    }

    private String privateKey() {
        return "--key-file=" + KEY.writePrivate(home.resolve("a.key"));
    }

    private void serve(HttpExchange exchange) throws IOException {
        requests.add(
                exchange.getRequestURI() + " " + exchange.getRequestHeaders().getFirst("Authorization"));
        String path = exchange.getRequestURI().getPath();
        if (path.endsWith(".yml")) {
            serveFile(exchange, path.split("/", -1));
            return;
        }
        String name = path.split("/", -1)[1];
        List<String> names = new ArrayList<>(List.of(("application," + name).split(",", -1)));
        Collections.reverse(names);
        var sources = Stream.concat(names.stream().map(one -> one + "-prod"), names.stream())
                .distinct()
                .filter(files::containsKey)
                .map(file -> Json.object("name", "file:/repo/" + file + ".yml", "source", files.get(file)))
                .toList();
        byte[] body = Json.write(Json.object("name", name, "propertySources", sources))
                .getBytes(UTF_8);
        try (exchange) {
            exchange.getResponseHeaders().add("Location", "/elsewhere");
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    /** As the real one, it prefers the file of a profile, and decrypts unless it is asked for bytes. */
    private void serveFile(HttpExchange exchange, String[] path) throws IOException {
        String asked = path[path.length - 1].replace(".yml", "");
        String file = !path[2].startsWith("default") && files.containsKey(asked + "-prod") ? asked + "-prod" : asked;
        String plain = Json.write(files.getOrDefault(file, Map.of()));
        boolean isBinary =
                "application/octet-stream".equals(exchange.getRequestHeaders().getFirst("Accept"));
        String text = isBinary ? storedTexts.getOrDefault(file, plain) : plain;
        try (exchange) {
            exchange.sendResponseHeaders(files.containsKey(file) && !text.isEmpty() ? 200 : 404, 0);
            exchange.getResponseBody().write(text.getBytes(UTF_8));
        }
    }

    private String publicKey() {
        return "--public-key=" + KEY.writePublic(home.resolve("a.pub"));
    }

    private Map<String, Map<String, String>> written() {
        return ConfigDirectory.read(home.resolve("out"), null, List.of(), warning -> {})
                .values();
    }

    private Ended move(String applications, String... more) {
        return migrate(
                applications,
                Stream.concat(Stream.of("--out=" + home.resolve("out")), Stream.of(more))
                        .toArray(String[]::new));
    }

    private Ended migrate(String applications, String... more) {
        Stream<String> first = Stream.of(
                "migrate",
                "http://127.0.0.1:" + server.getAddress().getPort(),
                "--applications=" + applications,
                "--profiles=prod",
                "--to=prod");
        return run(Stream.concat(first, Stream.of(more)).toArray(String[]::new));
    }

    /** Applies the moved files although their prefixes are not sealed yet, which is refused unless it is forced. */
    private void forceBeforeSealing() {
        String files = home.resolve("out").toString();
        String plan = home.resolve("plan").toString();
        assertThat(run("plan", files, "--in=prod").err()).contains("[sealed-text]", "confab sealing set");

        run("plan", files, "--in=prod", "--out=" + plan, "--force");
        Ended applied = run("apply", plan, "--force");
        assertThat(applied.exitCode()).as(applied.err()).isZero();
    }

    private Ended run(String... arguments) {
        Ended ended = ShopCluster.run("", false, environment, arguments);
        assertThat(ended.out() + ended.err()).doesNotContain("s3cret");
        return ended;
    }
}
