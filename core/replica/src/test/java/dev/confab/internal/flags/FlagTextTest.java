package dev.confab.internal.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.confab.settings.Flags;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each kind of mistake and warning. */
final class FlagTextTest {

    /** A caret marks the place of the mistake. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ^                               | expected a value, found the end
            a;^; b                          | expected a value, found ";"
            a ^fro 10%; b                   | expected "for", "if" or ";", found "fro"
            a^, b                           | in double quotes
            a if t = x ^y; b                | expected ",", "and" or ";", found "y"
            a if t = x ^or t = y; b         | write another rule
            a if t = x ^for 10%; b          | a share comes first
            a if t ^== x; b                 | expected =, !=, <, <=, > or >=
            a if ^(t = x); b                | expected the name of a label
            a if t = x, ^; b                | expected an item
            a if t = ^*x*; b                | a * at one end only
            a if t = ^x*y; b                | a * at one end only
            a if n > ^2.10.1; b             | a version like v2.10.1
            a if n > 1^, 2; b               | expected "and" or ";"
            a for 10^; b                    | write a share like 10%
            a for 0^,5%; b                  | write a share like 10% or 0.5%
            a for ^0.001%; b                | in steps of 0.01%
            a for ^-1%; b                   | a share from 0% to 100%
            a for ^101%; b                  | more than 100%
            a for 60%, b for ^40.01%; c     | more than 100%
            a for 10%, b^                   | only a semicolon ends a rule
            a for 10% ^b                    | expected ",", "by", "if" or ";"
            a if t = x^                     | no rule matches everybody
            a for 50%, b for 50%;^          | no rule matches everybody
            a if t = ^"x; b                 | this quote is not closed
            a if t = ^${x; b                | this placeholder is not closed
            a if t = ^${}; b                | must name one key
            a if t = ^${x:${y}}; b          | must name one key
            a if t = x^${y}; b              | must be a whole item
            ^${x}                           | a placeholder stands only for items
            """)
    void shouldPointAtAMistake(String marked, String message) {
        assertThatExceptionOfType(FlagSyntaxException.class)
                .isThrownBy(() -> FlagText.parse(marked.replace("^", "")))
                .withMessageContaining(message)
                .extracting(FlagSyntaxException::index)
                .isEqualTo(marked.indexOf('^'));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            false; true if t = x; false                    | nobody gets past rule 1
            blue for 10%; green for 10%; grey              | nobody gets "green" from rule 2, since rule 1
            a if t = x, y; b if u = z and t = y, x; c      | nobody gets "b" from rule 2, since rule 1
            a if t = 'x'; b                                | only straight double quotes
            a if t = “x”; b                                | only straight double quotes
            """)
    void shouldWarn(String rules, String warning) {
        assertThat(FlagText.parse(rules).warnings()).singleElement().asString().contains(warning);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a for 10%; b for 20%; c",
                "a for 10%; b for 10% by company; c",
                "a for 10% if t = x; b for 10%; c",
                "a for 50%, b for 50%; c",
                "a for 0%; b;",
                "a if name = o'brien; b"
            })
    void shouldNotWarnIfEachRuleIsReached(String rules) {
        assertThat(FlagText.parse(rules).warnings()).isEmpty();
    }

    @Test
    void shouldCompareTheRulesOnlyUpToALength() {
        String longest = "a for 9%; b for 9%; " + "c".repeat(UnreachedRules.COMPARED_CHARS_MAX - 16);

        assertThat(FlagText.parse(longest).warnings()).hasSize(1);
        assertThat(FlagText.parse(longest + "c").warnings()).isEmpty();
        assertThat(FlagText.parse("off; " + longest).warnings())
                .containsExactly("nobody gets past rule 1, which matches everybody");
    }

    @Test
    void shouldLimitRulesAndPlaceholders() {
        String rules = "a;".repeat(FlagParser.RULES_MAX);
        String lists = "a if t = x" + ",${list}".repeat(FlagParser.PLACEHOLDERS_MAX);

        assertThat(FlagText.parse(rules).lines()).hasSize(FlagParser.RULES_MAX);
        assertThat(FlagText.parse(lists + "; b").values()).containsExactly("a", "b");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> FlagText.parse(rules + "a"))
                .withMessageContaining("at most 1000 rules");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> FlagText.parse(lists + ",${list}; b"))
                .withMessageContaining("at most 100 placeholders");
    }

    @Test
    void shouldRefuseInAUnitTestWhatANodeWouldReject() {
        Flags flags = Flags.of(Map.of("flags.typo", "true for 1%; flase", "flags.list", "true if id = ${x}; false"));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> flags.flag("typo", Boolean.class, false))
                .withMessageStartingWith("flags.typo: at character 14: the value \"flase\" does not fit");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> flags.flag("list", Boolean.class, false))
                .withMessageContaining("write ${x:}");
        assertThatIllegalArgumentException().isThrownBy(() -> flags.flag("flags.typo", Boolean.class, false));
        assertThatIllegalArgumentException().isThrownBy(() -> flags.flag("other", Object.class, List.of()));
        assertThat(flags.flag("other", Boolean.class, true).get()).isTrue();
    }
}
