package dev.confab.cli.input;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.format.ConfigFormatException;
import dev.confab.internal.format.ParsedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ImportFormatTest {

    @TempDir
    Path home;

    private final List<String> warnings = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"a.conf,HOCON", "a.HOCON,HOCON", ".env,ENV", "a.env,ENV", ".env.local,ENV", ".env.json,JSON"})
    void shouldKnowAFormatByTheName(String name, ImportFormat format) {
        assertThat(ImportFormat.of(Path.of(name))).isEqualTo(format);
    }

    @Test
    void shouldGiveHoconTheKeysTextsAndOrderOfYaml() {
        Map<String, String> hocon = values("a.conf", """
                zone { mode = 0640, version = 1.10, size = 1e3, e = null, a = [], m {} }
                host = db
                servers = [{port = 1, name = ${host}}, [on]]
                url = "http://"${host}":80"
                copy = ${zone.version}
                pause = 2 seconds
                """);

        assertThat(hocon).containsExactlyEntriesOf(values("a.yml", """
                zone: {mode: 0640, version: 1.10, size: 1e3, e: null, a: [], m: {}}
                host: db
                servers: [{port: 1, name: db}, [on]]
                url: http://db:80
                copy: 1.10
                pause: 2 seconds
                """));
        assertThat(warnings).isEmpty();
    }

    @Test
    void shouldNameWhatHoconWouldTakeFromElsewhere() {
        Map<String, String> values = values("a.conf", """
                path = here
                path = ${?PATH}
                home = ${?user.home}
                play.modules += one
                play.modules += two
                own = [a]
                own += b
                include "missing"
                text = "${path}"
                """);

        assertThat(values)
                .hasToString("{path=here, play.modules[0]=one, play.modules[1]=two, own[0]=a, own[1]=b, text=${path}}");
        assertThat(warnings)
                .satisfiesExactly(
                        warning -> assertThat(warning).contains("includes missing"),
                        warning -> assertThat(warning).endsWith(": [PATH, play.modules, user.home]"),
                        warning -> assertThat(warning).startsWith("text contains ${"));
    }

    @Test
    void shouldIncludeRelativeToTheIncludingFile() throws IOException {
        Files.createDirectory(home.resolve("db"));
        Files.writeString(
                home.resolve("db/pool.conf"), "size = 1\nname = ${app}\ninclude file(\"../more.properties\")");
        Files.writeString(home.resolve("more.properties"), "url=http://a");

        assertThat(values("a.conf", "app = shop\npool { include \"db/pool\" }\npool.size = 2"))
                .isEqualTo(Map.of("app", "shop", "pool.name", "shop", "pool.size", "2", "pool.url", "http://a"));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS) // links need a privilege
    void shouldIncludeNothingOutsideTheDirectory() throws IOException {
        Path outside = Files.writeString(home.resolve("outside.conf"), "a = 1");
        Path directory = Files.createDirectory(home.resolve("conf"));
        Files.createSymbolicLink(directory.resolve("link.conf"), outside);
        Files.createSymbolicLink(directory.resolve("up"), home);

        for (String name : List.of(
                "../outside",
                "../missing",
                outside.toString(),
                "link",
                "up/outside",
                outside.toUri().toString())) {
            assertThatThrownBy(() -> values("conf/a.conf", "b = 1\ninclude \"" + name + "\""))
                    .hasMessageContaining("a.conf:2:1: expected an include of a file in");
        }
    }

    @Test
    void shouldLimitWhatIncludesAndSubstitutionsAdd() throws IOException {
        Files.writeString(home.resolve("b.conf"), "b = 1");
        String large = "a = " + "x".repeat(100_000) + "\nb = [" + "${a},".repeat(100) + "]";

        assertThatThrownBy(() -> values("a.conf", "include \"b\"\n".repeat(1_000)))
                .hasMessageContaining("documentsMax");
        assertThatThrownBy(() -> values("a.conf", large)).hasMessageContaining("(fileBytesMax) after substitutions");
    }

    @Test
    void shouldReadVariablesWithTheirComments() {
        ParsedFile file = read(".env", """
                # The sender
                FROM="shop@example.com"
                export HOST = db.example
                SIZE=0640 # for each instance
                EMPTY= # none
                KEY="a \\"b\\"\\n\\\\ # \\$c
                d"
                RAW='\\n $a ${b}'
                URL=http://${HOST}/?a=b c
                DIR=C:\\temp
                """.replace("\n", "\r\n"));

        assertThat(file.values(List.of()))
                .hasToString(
                        "{FROM=shop@example.com, HOST=db.example, SIZE=0640, EMPTY=, KEY=a \"b\"\n\\ # $c\nd, RAW=\\n $a ${b},"
                                + " URL=http://${HOST}/?a=b c, DIR=C:\\temp}");
        assertThat(file.comments(List.of()).byKey())
                .containsEntry("FROM", "The sender")
                .containsEntry("SIZE", "for each instance");
        assertThat(warnings).singleElement().asString().startsWith("RAW contains ${");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            a.conf | b = ${PATH}                          | ${PATH}; the import reads no environment
            a.conf | b = s3cret:s3cret                    | expected HOCON
            a.conf | b = [1] s3cret                       | expected HOCON
            a.conf | s3cret ]                             | expected HOCON
            a.conf | maxSize = 1, max-size = 2            | one spelling
            a.conf | include "a.conf"                     | cycle
            a.conf | include required("b")                | b is missing
            a.conf | include classpath("b.conf")          | expected an include of a file
            a.conf | include url("file:///s3cret")        | expected an include of a file
            a.env  | B=${PATH}                            | needs the variable PATH
            a.env  | B=${A:-s3cret}                       | read differently
            a.env  | B="a$s3cret"                         | read differently
            a.env  | B=$(s3cret)                          | read differently
            a.env  | B=`s3cret`                           | read differently
            a.env  | B="C:\\s3cret"                       | read differently
            a.env  | B=s3cret\\~C=1                       | read differently
            a.env  | export B=s3cret C=1                  | read differently
            a.env  | B=a#s3cret                           | expected NAME=value
            a.env  | B="s3cret~C="1"                      | expected NAME=value
            a.env  | B='s3cret~C=1                        | expected NAME=value
            a.env  | s3cret                               | expected NAME=value
            a.env  | A=s3cret                             | found A again
            """)
    void shouldRefuseWithTheLineAndWithoutTheValue(String name, String line, String reason) {
        assertThatThrownBy(() -> values(name, "A=1\n" + line.replace('~', '\n')))
                .isInstanceOf(ConfigFormatException.class)
                .hasMessageContainingAll(name + ":2:", reason)
                .hasMessageNotContaining("s3cret");
    }

    private Map<String, String> values(String name, String text) {
        return read(name, text).values(List.of());
    }

    private ParsedFile read(String name, String text) {
        Path file = home.resolve(name);
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return ImportFormat.of(file).read(file, text, UTF_8, warnings::add);
    }
}
