package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.cli.ShopCluster.Ended;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class InitArgumentsTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            init shop,                                           2, HOST
            init shop a b,                                       2, 'expected 3, 5 or 7 hosts, or one for a trial, found 2'
            init shop a b c d,                                   2, add the other hosts afterwards with confab issue
            init shop a b c d e f g h i,                         2, found 9
            init shop a b A,                                     2, different hosts
            init shop a b c/d,                                   2, found "c/d"
            init 10.0.0.1 10.0.0.2,                              2, name first
            init Shop a,                                         2, lowercase
            init ../shop a,                                      2, lowercase
            init shop-0123456789-0123456789-0123456789-012 a,    2, at most 40
            init src a,                                          1, src exists
            issue,                                               2, either a HOST
            issue a --renew,                                     2, either a HOST
            issue --renew --voter,                               2, either a HOST
            issue a,                                             1, --directory
            issue --renew --directory shop,                      1, found no
            """)
    void shouldSayWhatIsWrongAndMakeNothing(String line, int exitCode, String message) {
        Ended ended = ShopCluster.run("", false, Map.of(), line.split(" ", -1));

        assertThat(ended.err()).contains(message).hasLineCount(1);
        assertThat(ended.exitCode()).isEqualTo(exitCode);
        assertThat(Path.of("shop")).doesNotExist();
    }
}
