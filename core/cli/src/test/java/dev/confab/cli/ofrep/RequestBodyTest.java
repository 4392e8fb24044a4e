package dev.confab.cli.ofrep;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.confab.fixtures.SeededTest;
import dev.confab.internal.flags.SubjectBuilder;
import dev.confab.settings.Flags;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RequestBodyTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'targetingKey':'ann'                  | id = ann               | true
            'targetingKey':17                     | id = 17                | true
            'targetingKey':''                     | id = *                 | false
            'targetingKey':'ann'                  | targetingKey = *       | false
            'id':'ann'                            | id = *                 | false
            'a':null                              | a = *                  | false
            'a':true                              | a = true               | true
            'a':3.0                               | a = 3                  | true
            'a':1.0E7                             | a = 10000000           | true
            'a':'3.0'                             | a = 3.0                | true
            'a':['x',['y']]                       | a = x and a = y        | true
            'a':{'plan':'pro'}                    | a.plan = pro           | true
            'a':'J\\u00fcrgen'                    | a = Jürgen             | true
            'a':'2026-01-01T00:00:00.999Z'        | a = 1767225600         | true
            'a':'2026-01-01T01:00:00+01:00'       | a = 1767225600         | true
            'a':'2026-01-01'                      | a = 2026-01-01         | true
            'a':'2026-13-01T00:00:00.000Z'        | a = 2026-13-*          | true
            """)
    void shouldMakeLabelsOfTheContext(String context, String condition, boolean isMet) {
        assertThat(meets(Caller.body(context), condition)).isEqualTo(isMet);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{}",
                "\uFEFF{}\r\n",
                "{\"context\":null}",
                "{\"context\":{\"targetingKey\":null},\"more\":1}"
            })
    void shouldTakeAMissingContextOrKeyAsAnonymous(String body) {
        assertThat(meets(body, "id = *")).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            []                                    | must be an object
            {'targetingKey':'ann'}                | a member named context
            {'context':[]}                        | the context must be an object
            {'context':{'targetingKey':true}}     | targetingKey must be a string
            {'context':{'a':1,'a':2}}             | each member once
            {'context':{'a':100e2147483647}}      | its exponent 3
            {'context':{'a':'ü'}}                 | UTF-8
            """)
    void shouldSayWhatIsWrong(String body, String complaint) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RequestBody.subject(body.replace('\'', '"').getBytes(ISO_8859_1)))
                .withMessageContaining(complaint);
    }

    @Test
    void shouldLimitTheNumberAndTheSizeOfLabels() {
        assertThat(meets(list("a", SubjectBuilder.VALUES_MAX - 1, "1"), "a = 1"))
                .isTrue();

        Map.of(
                        list("a", SubjectBuilder.VALUES_MAX, "1"), "1000 values",
                        list("a".repeat(1_000), 70, "1"), "65536 characters",
                        list("a", 70, "1e999"), "65536 characters",
                        list("a", 1, "1".repeat(101)), "100 digits",
                        list("a", 1, "[".repeat(5_000) + "]".repeat(5_000)), "expected JSON")
                .forEach((body, complaint) -> assertThatIllegalArgumentException()
                        .isThrownBy(() -> meets(body, "a = 1"))
                        .withMessageContaining(complaint));
    }

    @SeededTest(20)
    void shouldGiveASubjectOrAShortRefusalForAnyBytes(long seed) {
        Random random = new Random(seed);
        List<String> pieces = List.of(
                "{ } [ ] , : \" \\ \\u \\ud800 - . e E+ 0 999999999999 null \"context\": \"a\":1, 9999- \0 \u00ff \u00c3"
                        .split(" "));
        String good =
                Caller.body("'targetingKey':'ann','n':-1.5e3,'l':[1,true,null],'s':{'d':'2026-01-01T00:00:00.000Z'}");
        int taken = 0;
        for (int round = 0; round < 5_000; round++) {
            StringBuilder body = new StringBuilder(good);
            for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
                int at = random.nextInt(body.length());
                body.replace(at, at + random.nextInt(3), pieces.get(random.nextInt(pieces.size())));
            }
            try {
                RequestBody.subject(body.toString().getBytes(ISO_8859_1));
                taken++;
            } catch (IllegalArgumentException e) {
                assertThat(e).as("%s", body).isExactlyInstanceOf(IllegalArgumentException.class);
                assertThat(e.getMessage()).hasSizeLessThan(200);
            }
        }
        assertThat(taken).isBetween(100, 4_900);
    }

    private static String list(String name, int count, String item) {
        return Caller.body("'" + name + "':" + Collections.nCopies(count, item));
    }

    private static boolean meets(String body, String condition) {
        return Flags.of(Map.of("flags.a", "true if " + condition + "; false"))
                .flag("a", Boolean.class, false)
                .get(RequestBody.subject(body.getBytes(UTF_8)));
    }
}
