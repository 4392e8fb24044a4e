package dev.confab.internal.flags;

import static dev.confab.internal.flags.RandomFlags.percent;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.fixtures.SeededTest;
import dev.confab.internal.flags.NaiveFlag.Answer;
import dev.confab.settings.Flag;
import dev.confab.settings.FlagReason;
import dev.confab.settings.FlagResult;
import dev.confab.settings.Flags;
import dev.confab.settings.Subject;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The same name, rules, lists and subject give the same answer in every release. Never change a pinned answer. */
@Tag("slow")
final class FlagRuleTest {

    @SeededTest(20)
    void shouldAnswerAsTheNaiveEvaluator(long seed) {
        RandomFlags random = new RandomFlags(new Random(seed));
        for (int round = 0; round < 400; round++) {
            NaiveFlag naive = random.flag();
            Map<String, List<String>> lists = random.lists();
            Map<String, String> values = random.values(naive, lists);
            Flag<String> flag = Flags.of(values).flag(naive.name(), String.class, "unset");
            for (int i = 0; i < 25; i++) {
                Map<String, List<String>> labels = random.labels();
                Subject subject = random.subject(labels);

                FlagResult<String> result = flag.explain(subject);

                assertThat(new Answer(result.value(), result.ruleNumber()))
                        .as(() -> labels + " in " + values)
                        .isEqualTo(naive.answer(labels, lists));
                assertThat(flag.get(subject)).isEqualTo(result.value());
            }
        }
    }

    @SeededTest(5)
    void shouldKeepEverybodyWhenALoneShareIsRaised(long seed) {
        Random random = new Random(seed);
        for (int round = 0; round < 50; round++) {
            int low = random.nextInt(10_001);
            int high = random.nextInt(low, 10_001);
            Flag<String> before = flag("f" + round, "on for " + percent(low) + "%; off");
            Flag<String> after = flag("F-" + round, "off if tier = none; on for " + percent(high) + "%; off");

            assertThat(random.longs(200).mapToObj(Subject::of))
                    .noneMatch(subject -> before.get(subject).equals("on")
                            && after.get(subject).equals("off"));
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            new-login, 'ann', 2739
            NEW_LOGIN, 'ann', 2739
            newLogin, 'ann', 2739
            new-login, 'Ann', 9986
            new-login, 'bob', 7066
            new-login, '0', 4587
            new-login, '1', 8065
            new-login, '', 9306
            new-login, 'Jürgen', 4121
            new-login, '😀', 6894
            new-login, '3f2c9a4e-7b1d-4c55-9e0a-5d8f6b2a1c34', 7362
            checkout.v2, 'ann', 6028
            theme, 'ann', 6946
            theme, 'acme', 7386
            """)
    void shouldKeepThePinnedPositions(String name, String id, int position) {
        String shares = "below for " + percent(position) + "%, at for 0.01%";

        assertThat(flag(name, shares + "; above").get(Subject.of(id))).isEqualTo("at");
        assertThat(flag(name, shares + " by company; above")
                        .get(Subject.anonymous().with("company", id)))
                .isEqualTo("at");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a                                         | a | EVERYBODY
            a; b if tier = beta; c                    | a | EVERYBODY
            a if tier = staff; b                      | a | CONDITION
            a if tier = Beta; b                       | b | OTHERWISE
            a if tier != beta; b                      | b | OTHERWISE
            a if plan != free; b                      | b | OTHERWISE
            a IF country = BY AND ID = ann; b         | a | CONDITION
            a if email = *@acme.example; b            | a | CONDITION
            a if email = "*@acme.example"; b          | b | OTHERWISE
            a if app >= v2.9 and app < v2.10; b       | a | CONDITION
            a if app > 2; b                           | b | OTHERWISE
            a if age >= 18.50 and age <= 18.5; b      | a | CONDITION
            a if id = ${missing:bob, ann}; b          | a | CONDITION
            a if id = ${missing:}; b                  | b | OTHERWISE
            a if id != ${missing:}; b                 | a | CONDITION
            a for 0%; b                               | b | OTHERWISE
            a for 50%, a for 50%; b                   | a | SHARE
            a for 99.99% by company; b                | b | OTHERWISE
            a for 100% by company; b                  | a | EVERYBODY
            """)
    void shouldKeepThePinnedAnswers(String rules, String value, FlagReason reason) {
        Subject ann = Subject.of("ann")
                .with("tier", "beta")
                .with("tier", "staff")
                .with("country", "BY")
                .with("email", "ann@acme.example")
                .with("app", "2.10.0-rc.1")
                .with("age", "18.5");

        FlagResult<String> result = flag("new-login", rules).explain(ann);

        assertThat(result.value()).isEqualTo(value);
        assertThat(result.reason()).isEqualTo(reason);
    }

    private static Flag<String> flag(String name, String rules) {
        return Flags.of(Map.of("flags." + name, rules)).flag(name, String.class, "unset");
    }
}
