package dev.confab.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In these texts, each {@code §} stands for a secret, and is expected to become the placeholder. */
final class DirectivePasswordsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "requirepass §\nmaxmemory 1gb",
                "masterauth\t§\r\nport 1\r\n",
                "  proxy_set_header X-Api-Key §\n}",
                "    stats auth §",
                "user admin insecure-password §",
                "machine a login b password §",
                "ENV DB_PASSWORD §",
                "ARGS=\"--token §",
                "'password' => §",
                "\"password\" = §",
                "# rootpw §",
                "client_secret: §\n  §\n\n  §\nsize: 1",
                "\uFEFFapi-keys:\r\n- §\r\n",
                "a:\n  tokens:\n  §\n# comment\n    §\n  b: 1",
                "- password: §\n    §\n  user: a\n- user: b",
                "\"api key\" :\n\t§\nb: 1",
                "- name: DB_PASSWORD\n  value: §\n    §\n- name: DB_USER\n  value: a\n- value: b"
            })
    void shouldMask(String text) {
        String unindented = text.replace("- §", "§");
        String secret = text.contains("tokens:") ? "- s3cret" : "s3cret";

        assertThat(DirectivePasswords.masked(text.replace("§", secret))).isEqualTo(unindented.replace("§", "<hidden>"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "proxy_pass http://orders;\nfastcgi_pass unix:/run/php.sock;",
                "server_tokens off;\nPasswordAuthentication no # as before\r\n",
                "ssl_password_file /etc/keys;\ntoken_ttl 5m",
                "location /token {\n  return 204;\n}",
                "# The password is read from a file.",
                "description: |\n  two\n  lines\nhosts:\n- a",
                "secretName:\n  a\ntoken:\nsize: 1",
                "<property name=\"password\" ref=\"vault\"/>",
                "a $1 \\ b\n  \n"
            })
    void shouldKeep(String text) {
        assertThat(DirectivePasswords.masked(text)).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run --password §",
                "run --api-key § --pool 10 --token-file /etc/a",
                "keytool -storepass § -keypass § -alias a",
                "requirepass §",
                "masterauth: §",
                "stats auth §"
            })
    void shouldMaskTheArgumentsOfAnOptionOrDirectiveInALine(String line) {
        for (String secret : List.of("s3cret", "-s3cret", "three plain words", "\"a -b\"", "'a\" -b'")) {
            assertThat(DirectivePasswords.maskedLine(line.replace("§", secret)))
                    .isEqualTo(line.replace("§", "<hidden>"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\\ -b", "\"a\\\" -b\"", "'a -b"})
    void shouldMaskTheRestOfALineIfTheEndOfASecretIsInDoubt(String secret) {
        assertThat(DirectivePasswords.maskedLine("--password " + secret + " -v"))
                .isEqualTo("--password <hidden>");
    }

    @Test
    void shouldMaskAnyOtherLineAsOtherOutputDoes() {
        List<String> words = List.of(
                "refresh_token", "season-pass", "password", "secret:", "pwd=1", "=", "-", "--pool", "DE;", "'a'");
        for (int seed = 0; seed < 500; seed++) {
            String line = new Random(seed)
                    .ints(6, 0, words.size())
                    .mapToObj(words::get)
                    .collect(Collectors.joining(" "));

            assertThat(DirectivePasswords.maskedLine(line)).as("seed %d", seed).isEqualTo(Passwords.masked(line));
        }
    }

    @Test
    void shouldLeaveOtherOutputAsItIs() {
        String text = "requirepass a\npassword b\napi-keys:\n  - c\n";

        assertThat(Passwords.masked(text)).isEqualTo(text);
    }

    @Test
    @Tag("slow")
    void shouldTakeLinearTime() {
        for (String piece :
                List.of(" ", "a", "- ", "a ", "token ", "token is a ", "token on ", "stats ", "=\"a", "pw:\n")) {
            Growth.assertLinear(piece, text -> {
                assertThat(DirectivePasswords.masked("\n" + text)).startsWith("\n");
                assertThat(DirectivePasswords.maskedLine("--token x" + text)).startsWith("--token <hidden>");
            });
        }
    }
}
