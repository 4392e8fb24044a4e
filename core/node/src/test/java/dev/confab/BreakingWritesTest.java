package dev.confab;

import static dev.confab.Verdicts.refusals;
import static dev.confab.Verdicts.warnings;
import static dev.confab.Verdicts.warningsIfForced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.history.HistoryRange;
import dev.confab.internal.state.seal.SealedText;
import dev.confab.model.ImportMode;
import dev.confab.model.Outcome;
import dev.confab.rollout.Step;
import dev.confab.schema.Rule;
import dev.confab.testing.TestSealKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The refusals of odd namespace names and of endangered secrets, and what passes all checks. */
@Tag("slow")
final class BreakingWritesTest {

    private static final String APP = "prod/orders";
    private static final String SECRETS = APP + "/secrets";
    private static final Duration HOUR = Duration.ofHours(1);

    private final Confab confab = Confab.startInMemory();
    private final ConfigMap app = confab.map(APP);

    @AfterEach
    void close() {
        confab.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"prod//orders", "/orders", "prod/", "prod/ orders", "prod /orders", "orders\u00a0"})
    void shouldRefuseToCreateANamespaceWithAnOddNameButKeepAnExistingOneUsable(String name) {
        String code = "namespace-name";

        refusals(code, put(name, "size", "1").effectiveAt(Instant.now().plus(HOUR)));
        refusals(code, confab.map(name).importValues(Map.of("size", "1"), ImportMode.REPLACE));
        refusals(
                code,
                confab.rollout().put(name, "size", "1").steps(Step.parse("1")).start());
        refusals(code, confab.schema(name).set(Rule.parse("size", "type=integer")));
        assertThat(warningsIfForced(code, put(name, "size", "1")))
                .singleElement()
                .asString()
                .contains('"' + name + '"');

        assertThat(warnings(confab.transaction().remove(name, "size"))).isEmpty();
        assertThat(warnings(put(name, "size", "2"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"10, 10", "11, 11", "13, 11"})
    void shouldListTenReasonsOfOneCodeAndCountTheRest(int names, int listed) {
        Transaction odd = confab.transaction();
        for (int i = 0; i < names; i++) {
            odd = odd.put("/orders" + i, "size", "1");
        }

        assertThat(refusals("namespace-name", odd))
                .hasSize(listed)
                .last()
                .matches(last -> last.equals("and " + (names - 10) + " more") == (names > 10));
    }

    @Test
    void shouldAcceptASpaceInsideASegmentAndARemovalThatCreatesNothing() {
        assertThat(warnings(put("prod/order service", "size", "1"))).isEmpty();
        assertThat(warnings(confab.transaction().remove("prod//orders", "size")))
                .isEmpty();
    }

    @Test
    void shouldRefuseInANewNamespaceThePlaintextOfASecretThatIsSealedElsewhere() {
        sealPassword();

        assertThat(warningsIfForced("plaintext", put("prod/orders/secret/db", "db.passWord", "hunter2")))
                .singleElement()
                .asString()
                .contains("plaintext in a new namespace, but sealed in " + SECRETS)
                .doesNotContain("hunter2");
        assertThat(warnings(put("prod/orders/secret/db", "db.passWord", "hunter3")))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"prod/billing", "prdo/billing", "orders/secrets", "global"})
    void shouldRefuseASealedSecretInANewNamespaceThatMayBeOfItsEnvironment(String namespace) {
        sealPassword();

        refusals("plaintext", put(namespace, "db.password", "hunter2"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"dev/billing", "dev/orders/secrets", "prod2/billing"})
    void shouldOnlyWarnOfASealedSecretsNameInAnotherEnvironment(String namespace) {
        sealPassword();
        put("prod2", "region", "eu").commit().join();

        assertThat(warnings(put(namespace, "db.password", "dev")))
                .singleElement()
                .asString()
                .contains("sealed in " + SECRETS);
    }

    @Test
    void shouldRefuseInTheClearWhatTheSharedSecretsHide() {
        put("prod", "mq.host", "mq").commit().join();
        confab.sealing("prod/shared/secrets")
                .to(TestSealKey.generate().publicKey())
                .join();
        put("prod/shared/secrets", "mq.password", "old")
                .put("prod/shared/secrets", "mq.url", "amqp://a:old@mq")
                .commit()
                .join();

        refusals("plaintext", put("prod", "mq.password", "new"));
        refusals("plaintext", put("prod", "mq.url", "amqp://a:new@mq"));
    }

    @Test
    void shouldRefuseOnlySecretsFurtherBelowTheSecretsOfAnApplication() {
        put("prod", "region", "eu").commit().join();
        sealPassword();

        refusals("plaintext", put("prod", "db.password", "hunter2"));
        assertThat(warnings(put("prod", "db.user", "ann").put("prod", "db.password", "")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "db.password, ''",
        "db.password, ${DB_PASSWORD}",
        "db.password, {noop}${DB_PASSWORD}",
        "db.password, true",
        "db.password, 3600",
        "mail.password, hunter2",
        "db.user, ann"
    })
    void shouldAcceptInANewNamespaceWhatGivesNoSealedSecretAway(String key, String value) {
        sealPassword();

        assertThat(put("prod/billing", key, value).commit().join()).isInstanceOf(Outcome.Committed.class);
    }

    @Test
    void shouldOnlyWarnOfPlaintextThatIsStoredAlready() {
        app.put("db.password", "hunter2").join();
        sealPassword();

        assertThat(warnings(put(APP, "db.password", "hunter2")))
                .singleElement()
                .asString()
                .contains("is hidden");
        refusals("plaintext", put(APP, "db.password", "hunter3"));
    }

    @Test
    void shouldOnlyWarnOfADefaultThatAWhollySealedApplicationOverrides() {
        confab.sealing(APP).to(TestSealKey.generate().publicKey()).join();
        confab.map("prod").put("region", "eu").join();
        put(APP, "timeout", "5s").put(APP, "db.password", "old").commit().join();

        assertThat(warnings(put("prod", "timeout", "1s")))
                .singleElement()
                .asString()
                .contains("is hidden");
        refusals("plaintext", put("prod", "db.password", "hunter2"));
        assertThat(warnings(put("prod", "db.password", "false"))).hasSize(1);
    }

    @Test
    void shouldRefuseAnyKeyInTheClearThatANamespaceOfSecretsHides() {
        sealPassword();

        refusals("plaintext", put(APP, "db.user", "ann"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"hunter2", "hunter2\n", "/x9+Qk3=", "a/b", "k7$${q}", "-----BEGIN KEY-----\nAB"})
    void shouldRefuseANewPasswordBesideItsSealedLayer(String value) {
        sealPassword();

        assertThat(warningsIfForced("plaintext", put(APP, "smtp.password", value)))
                .singleElement()
                .asString()
                .contains("smtp.password in " + APP, "write it into " + SECRETS)
                .doesNotContain(value);
        assertThat(warnings(put(APP, "smtp.password", "other")))
                .as("the key is stored")
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "flags.reset-password, true for 10%; false",
        "flags.reset-password, false;",
        "show-password, off",
        "links.reset-password, https://shop.example/reset",
        "links.reset-password, /account/reset?step=1",
        "db.secret, classpath:db.txt",
        "db.secret, secrets/db.txt",
        "db.secret, C:\\secrets\\db",
        "errors.password, The password is wrong.",
        "errors.password, 密码错误",
        "smtp.password, ${SMTP_PASSWORD}",
        "smtp.password, ${SMTP_USER}-${smtp.pin}",
        "smtp.password, ENC(x9Qk3=)",
        "smtp.password, ''",
        "password-encoder, bcrypt",
        "logging.level.shop.password, DEBUG"
    })
    void shouldAcceptBesideASealedLayerWhatIsNoPassword(String key, String value) {
        sealPassword();

        assertThat(put(APP, key, value).commit().join()).isInstanceOf(Outcome.Committed.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"prod", "prod/acme"})
    void shouldRefuseAnOwnPasswordInThePlaceOfASharedOne(String environment) {
        String shared = environment + "/shared/secrets";
        String billing = environment + "/billing";
        put(billing, "size", "1").put("dev/billing", "size", "1").commit().join();
        confab.sealing(shared).to(TestSealKey.generate().publicKey()).join();
        put(shared, "db.password", "old").put(shared, "api-key", "old").commit().join();

        assertThat(refusals("plaintext", put(billing, "db.passWord", "hunter2")))
                .singleElement()
                .asString()
                .contains("seal " + billing + "/secrets");
        refusals("plaintext", put(billing, "api-key", "hunter2"));
        refusals("plaintext", put(environment, "smtp.password", "hunter2"));
        assertThat(warnings(put(billing, "smtp.password", "a").put("dev/billing", "db.password", "a")))
                .isEmpty();
    }

    @Test
    void shouldAdviseTheSealedLayerOfANewApplicationAndTheWholeList() {
        sealPassword();
        confab.sealing("prod/pay/secrets")
                .to(TestSealKey.generate().publicKey())
                .join();

        assertThat(refusals("plaintext", put("prod/pay", "db.password", "hunter2")))
                .singleElement()
                .asString()
                .contains("write it into prod/pay/secrets");
        assertThat(refusals("plaintext", put(APP, "users[0].name", "ann").put(APP, "users[0].password", "hunter2")))
                .singleElement()
                .asString()
                .contains("with its whole list");
    }

    @Test
    void shouldRefuseANewPasswordByEveryWayButARollback() {
        long before = app.put("smtp.password", "hunter2").join().revision();
        app.remove("smtp.password").join();
        sealPassword();

        refusals("plaintext", app.put("smtp.password", "new"));
        refusals("plaintext", app.importValues(Map.of("smtp.password", "new"), ImportMode.MERGE));
        refusals(
                "plaintext",
                put(APP, "smtp.password", "new").effectiveAt(Instant.now().plus(HOUR)));
        refusals(
                "plaintext",
                confab.rollout()
                        .put(APP, "smtp.password", "new")
                        .steps(Step.parse("1"))
                        .start());
        app.rollback().to(before).because("undo").commit().join();

        assertThat(app.toMap()).containsEntry("smtp.password", "hunter2");
    }

    @Test
    void shouldRefuseASealedTextOutsideASeal() {
        String text = SealedText.of(SealedText.keyId(new byte[32]), new byte[64]);

        assertThat(warningsIfForced("sealed-text", put("test/orders", "db.password", text)))
                .singleElement()
                .asString()
                .contains("the namespace is not sealed");
        assertThat(warnings(put("test/orders", "db.password", text)))
                .as("it is stored already")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"test/orders", SECRETS})
    void shouldRefuseACiphertextOfSpringCloudConfig(String namespace) {
        sealPassword();

        assertThat(warningsIfForced("sealed-text", put(namespace, "url", "{cipher}AQB7f3")))
                .singleElement()
                .asString()
                .contains("Spring Cloud Config")
                .doesNotContain("AQB7f3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"db.password", "db.Passwd", "DB_PWD", "key.passPhrase", "oauth.client-secret"})
    void shouldRefuseAPlaceholderInsideAPassword(String key) {
        assertThat(warningsIfForced("placeholder", put(APP, key, "k7${q:Z}9x")))
                .singleElement()
                .asString()
                .contains("$${")
                .doesNotContain("k7");
        assertThat(warnings(put(APP, key, "k7${q:Z}9x")))
                .as("it is stored already")
                .hasSize(1);
    }

    @Test
    void shouldRefuseAPlaceholderInsideASealedPassword() {
        sealPassword();

        refusals("placeholder", put(SECRETS, "db.password", "k7${q:Z}9x"));
        refusals("placeholder", put(SECRETS, "db.password", "{noop}k7${q}"));
        refusals("placeholder", put(SECRETS, "db.password", "k7${ABC:9x"));
    }

    @ParameterizedTest
    @CsvSource({
        "db.password, ${DB_PASSWORD}, 1",
        "db.password, ${DB_PASSWORD:${other:x}}, 1",
        "client-secret, {noop}${SECRET}, 1",
        "client-secret, {bcrypt}${hash}, 1",
        "db.password, ${DB_USER}-${vault.db.pin:0}, 1",
        "db.password, k7$${q:Z}9x, 0",
        "api.token, k7${q:Z}9x, 1",
        "db.password-file, ${home}/password, 1",
        "url, https://${host}/, 0"
    })
    void shouldAtMostWarnOfOtherPlaceholders(String key, String value, int warnings) {
        assertThat(warnings(put(APP, key, value))).hasSize(warnings);
    }

    @Test
    void shouldPassARollbackToWhatWouldBeRefused() {
        confab.schema("prod").set(Rule.parse("size", "type=integer")).join();
        app.list("hosts").put(List.of("a", "b")).join();
        Transaction breaking = put(APP, "size", "x").put(APP, "pwd", "a${b}").remove(APP, "hosts[0]");
        long broken = breaking.force().commit().join().revision();
        Map<String, String> values = app.toMap();
        put(APP, "size", "1")
                .put(APP, "pwd", "a")
                .put(APP, "hosts[0]", "a")
                .commit()
                .join();

        Outcome outcome = app.rollback().to(broken).because("undo").commit().join();

        assertThat(outcome.findings()).extracting("code").contains("broken-list", "placeholder", "parent-rule");
        assertThat(app.toMap()).isEqualTo(values);
        assertThat(lastReason()).doesNotContain("forced");
    }

    @Test
    void shouldPassACancellationThatLeavesAGap() {
        app.list("hosts").put(List.of("a")).join();
        put(APP, "hosts[1]", "b").effectiveAt(Instant.now().plus(HOUR)).commit().join();
        put(APP, "hosts[2]", "c")
                .effectiveAt(Instant.now().plus(HOUR.multipliedBy(2)))
                .commit()
                .join();

        confab.cancel(confab.pending().get(0)).join();

        assertThat(confab.pending()).hasSize(1);
    }

    @Test
    void shouldSayInTheReasonThatAWriteWasForced() {
        app.force().because("the vendor's password").put("pwd", "a${b}").join();
        assertThat(lastReason()).isEqualTo("the vendor's password (forced)");

        put(APP, "pwd", "b${b}").force().force().commit().join();
        assertThat(lastReason()).isEqualTo("(forced)");

        confab.as("ann")
                .force()
                .map(APP)
                .importValues(Map.of("pwd", "c${b}"), ImportMode.MERGE)
                .join();
        assertThat(lastReason()).endsWith("(forced)");

        app.because("plain").put("pwd", "d").join();
        assertThat(lastReason()).isEqualTo("plain");
    }

    private void sealPassword() {
        confab.sealing(SECRETS).to(TestSealKey.generate().publicKey()).join();
        put(SECRETS, "db.password", "old")
                .put(SECRETS, "db.user", "bob")
                .commit()
                .join();
    }

    private String lastReason() {
        return app.history(HistoryRange.last(1)).commits().get(0).reason();
    }

    private Transaction put(String namespace, String key, String value) {
        return confab.transaction().put(namespace, key, value);
    }
}
