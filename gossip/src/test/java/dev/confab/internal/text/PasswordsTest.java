package dev.confab.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PasswordsTest {

    /** Each has {@code %s} in place of its password. */
    private static final List<String> FORMS = List.of(
            "mongodb://app:%s@db1:27017,db2:27017/shop?replicaSet=rs0&appName=a@b",
            "mongodb+srv://app:%s@cluster.example.com",
            "redis://:%s@cache:6379/0",
            "postgres://app@server:%s@db/shop",
            "http://a:80,http://app:%s@b:80",
            "jdbc:postgresql://db:5432/shop?user=app&password=%s&ssl=true",
            "jdbc:mysql://db/shop?trustCertificateKeyStorePassword=%s",
            "jdbc:sqlserver://db:1433;user=app@corp;PWD=%s;encrypt=true",
            "jdbc:oracle:thin:scott/%s@//db:1521/shop",
            "Server=db; Password = %s; Database=shop",
            "cache:6379,password=%s,ssl=true",
            "host=db password=%s",
            "<db><user>app</user><password>%s</password></db>",
            "<wsse:Password Type=\"text\">%s</wsse:Password>",
            "<property name=\"db.password\" value=\"%s\"/>",
            "<property name=\"db.password\" type=\"String\" value=\"%s\"/>",
            "<property value=\"%s\" name=\"db.password\"/>",
            "<property key=\"db\" name=\"password\" value=\"%s\"/>",
            "<Parameter Name=\"Password\" Value=\"%s\"/>",
            "<password value=\"%s\"/>",
            "<key>password</key>\n<string>%s</string>",
            "<entry key=\"secret\">%s</entry><entry key=\"port\">1</entry>",
            "<property>\n  <name>fs.secret</name>\n  <value>%s</value>\n</property>",
            "-----BEGIN PRIVATE KEY-----%s-----END PRIVATE KEY-----",
            "user: app\npassword: %s\nport: 1");

    @Test
    void shouldMaskThePasswordAndNothingElse() {
        long seed = new Random().nextLong();
        Random random = new Random(seed);
        String alphabet = "abcXYZ019@:!$%*+-_.=~'#";
        for (int i = 0; i < 2000; i++) {
            StringBuilder password = new StringBuilder("p");
            random.ints(random.nextInt(20), 0, alphabet.length()).forEach(at -> password.append(alphabet.charAt(at)));
            String form = FORMS.get(i % FORMS.size());

            assertThat(Passwords.masked(form.replace("%s", password)))
                    .as("seed %d, password %s", seed, password)
                    .isEqualTo(form.replace("%s", "<hidden>"));
        }
    }

    @Test
    void shouldMaskPasswordsThatContainSeparators() {
        assertThat(Passwords.masked("amqp://app:a/b?c@mq/shop")).isEqualTo("amqp://app:<hidden>@mq/shop");
        assertThat(Passwords.masked("scott/a:b@db:1521/shop")).isEqualTo("scott/<hidden>@db:1521/shop");
        assertThat(Passwords.masked("scott/a;b@//db/shop")).isEqualTo("scott/<hidden>@//db/shop");
        assertThat(Passwords.masked("redis://a,b@cache:6379")).isEqualTo("redis://<hidden>@cache:6379");
        assertThat(Passwords.masked("app:a@b@tcp(db:3306)/shop")).isEqualTo("app:<hidden>@tcp(db:3306)/shop");
        assertThat(Passwords.masked("db;password={a;b}}c};x=1")).isEqualTo("db;password=<hidden>;x=1");
        assertThat(Passwords.masked("db;password=a&b c;x=1")).isEqualTo("db;password=<hidden>;x=1");
        assertThat(Passwords.masked("Plain required password=\"a b\";")).isEqualTo("Plain required password=<hidden>;");
        assertThat(Passwords.masked("{\"apiKey\": \"a\\\",b\", \"x\": 1}"))
                .isEqualTo("{\"apiKey\": <hidden>, \"x\": 1}");
    }

    @Test
    void shouldMaskPrivateKeysButNotCertificates() {
        String certificate = "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n";
        for (String kind : List.of("PRIVATE KEY", "RSA PRIVATE KEY", "OPENSSH PRIVATE KEY", "PGP PRIVATE KEY BLOCK")) {
            for (String lineEnd : List.of("\n", "\r\n", "\\n", " ")) {
                String begin = "-----BEGIN " + kind + "-----";
                String end = "-----END " + kind + "-----";

                assertThat(Passwords.masked(certificate + begin + lineEnd + "MIIE" + lineEnd + end + certificate))
                        .isEqualTo(certificate + begin + "<hidden>" + end + certificate);
                assertThat(Passwords.masked(begin + lineEnd + "MIIE…")).isEqualTo(begin + "<hidden>");
            }
        }
    }

    @Test
    void shouldMaskAllThatIsInAnElement() {
        assertThat(Passwords.masked("<password><![CDATA[a<b>c]]></password><port>1</port>"))
                .isEqualTo("<password><hidden></password><port>1</port>");
        assertThat(Passwords.masked("<db><password>hunter…")).isEqualTo("<db><password><hidden>");
    }

    @Test
    void shouldLeaveOtherValuesAlone() {
        for (String value : List.of(
                "",
                "500ms",
                "send Bearer <token> to log in",
                "<db><password/><password></password><tokenType>a</tokenType></db>",
                "actions/checkout@v4",
                "library/nginx@sha256:12ab",
                "{\"max_tokens\": 100, \"tokenizer\": \"bpe\", \"passwordMinLength\": 8}",
                "jdbc:mysql://db/shop?passwordCharacterEncoding=UTF-8&token_type=bearer",
                "https://example.com:8443/@alice?mail=a@b",
                "http://[::1]:80/@a",
                "ssh://git@example.com:22/repo",
                "https://token.example.com:443",
                "jdbc:h2:mem:test;password=;bypass=true",
                "jdbc:oracle:thin:@db:1521/shop")) {
            assertThat(Passwords.masked(value)).isEqualTo(value);
        }
    }

    @Test
    @Tag("slow")
    void shouldTakeLinearTime() {
        for (String part : List.of(
                "a",
                " ",
                "://a:",
                "://",
                "a=",
                "pwd=;",
                "pwd={",
                "a ",
                "jdbc:oracle:thin:a/",
                "@",
                "=a/",
                "=a:",
                "<a/><a ",
                "<a/><password>",
                "</ name='a",
                "<a/><a name='a' ",
                "-----BEGIN PRIVATE KEY-----",
                "a: ",
                "a:",
                ",a:b@c:1",
                "redis://")) {
            Growth.assertLinear(part, text -> {
                assertThat(Passwords.masked("x" + text + "=1")).startsWith("x");
                assertThat(Passwords.inMessage("x" + text) + Passwords.shown("addresses", "x" + text))
                        .startsWith("x");
            });
        }
    }

    @Test
    void shouldHideWhatAMigrationSeals() {
        for (String key : List.of(
                "jwt.key", "encrypt.key", "ENCRYPT_KEY", "kafka.basic.auth.user.info", "sentry.dsn", "db.password.0")) {
            assertThat(Passwords.shown(key, "x")).as(key).isEqualTo("<hidden>");
        }
        assertThat(Passwords.shown("spring.rabbitmq.addresses", "a:p@ss@mq-1,a:b@mq-2:5672,mq-3:5672"))
                .isEqualTo("a:<hidden>@mq-1,a:<hidden>@mq-2:5672,mq-3:5672");
        assertThat(Passwords.shown("brokers", "a:b@mq-1:5672,a:c@mq-2:5672"))
                .isEqualTo("a:<hidden>@mq-1:5672,a:<hidden>@mq-2:5672");
    }

    @Test
    void shouldShowSettingsThatOnlyDescribeASecret() {
        for (String key :
                List.of("logging.level.shop.TokenFilter", "oauth.token-uri", "tokenValidity", "ai.max-tokens")) {
            assertThat(Passwords.shown(key, "x")).as(key).isEqualTo("x");
        }
        assertThat(Passwords.shown("oauth.token-uri", "https://a:b@c/token")).isEqualTo("https://a:<hidden>@c/token");
    }

    @Test
    void shouldMaskAValueAsADiffDoes() {
        assertThat(Passwords.shown("command", "run --password a")).isEqualTo("run --password <hidden>");
        assertThat(Passwords.shown("redis.conf", "port 1\nrequirepass a\n"))
                .isEqualTo("port 1\nrequirepass <hidden>\n");
    }

    @Test
    void shouldMaskOnlyTheValuesInAMessage() {
        for (String message : List.of(
                "clients of prod/orders/secrets: orders-7",
                "clients of secrets: orders-7, orders-8",
                "token-service: db.pool of prod needs a restart",
                "a setting rejects db.password: expected 8 characters or more",
                "cannot use jdbc:h2:x?password=%s; rejected by these clients: a",
                "cannot use redis://app:%s@cache, so it keeps the pool",
                "cannot read {\"token\": %s, \"a\": 1} of prod",
                "it failed with password: %s",
                "it failed with password: %s; see the log")) {
            assertThat(Passwords.inMessage(message.replace("%s", "hunter2")))
                    .isEqualTo(message.replace("%s", "<hidden>"));
        }
    }

    @Test
    void shouldMaskAKnownSecretInAMessage() {
        assertThat(Passwords.withoutValue("hunter2 is weak", "db.pwd", "hunter2"))
                .isEqualTo("<hidden> is weak");
        assertThat(Passwords.withoutValue("hunter2 is weak", "url", "amqp://a:hunter2@b"))
                .isEqualTo("<hidden> is weak");
        assertThat(Passwords.withoutValue("hunter2 is unknown", "user", "hunter2"))
                .isEqualTo("hunter2 is unknown");
    }

    @Test
    void shouldHideMoreKeysThanTheVoters() {
        for (String key : List.of(
                "db.pwd", "DB_PWD", "credentials.github", "ci.tokens.npm", "smtpPass", "aws.accessKey", "api.key")) {
            assertThat(Passwords.shown(key, "x")).as(key).isEqualTo("<hidden>");
            assertThat(SecretNames.isSecret(key)).as(key).isFalse();
        }
        for (String key : List.of("password.length", "cache.bypass", "partition.key", "max-tokens.chat", "pass.rate")) {
            assertThat(Passwords.shown(key, "x")).as(key).isEqualTo("x");
        }
    }
}
