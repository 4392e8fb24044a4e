package dev.confab.cli.notify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.api.message.HistoryMessages.AuditedCommit;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ReasonsTest {

    private static final String ABORTED = "OPS-1; rollout r3 aborted, step 1 of 1 (1 node); by ";

    @ParameterizedTest
    @ValueSource(strings = {"app", "app (via cert:orders)"})
    void shouldDropTheWordsOfAnApplicationThatAbortsARolloutAsItCloses(String author) {
        String reason = ABORTED + author + ": a setting rejects pool: it conflicts with\nanother-value";

        assertThat(reason(author, reason)).isEqualTo(ABORTED + author + ": see confab rollout show");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bob", "apple (via cert:orders)"})
    void shouldKeepTheWordsOfAPersonWhoAbortsARollout(String author) {
        String reason = ABORTED + author + ": INC-9";

        assertThat(reason(author, reason)).isEqualTo(reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bob", "bob: INC-9"})
    void shouldDropTheWordsOfAnApplicationAfterAQuotedAbort(String earlier) {
        String start = ABORTED + earlier + "; rollout r4 aborted, step 1 of 1 (1 node); ";

        assertThat(reason("bob", start + "[from prod/a] node a: it rejects another-value"))
                .isEqualTo(start + "node a: see confab rollout show");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            most requests fail on a (of 9, 9 failed); abort it     | most requests fail on a (of 9, 9 failed); abort it
            [from the leader] too little evidence: a is silent     | too little evidence: a is silent
            [from prod/a] too little evidence: a waits: some-value | too little evidence: a waits: see confab rollout show
            it cannot be promoted: some-value                      | it cannot be promoted: see confab rollout show
            by bob: INC-9                                          | by bob: INC-9
            """)
    void shouldKeepTheCauseOfAPauseWithoutWhatItQuotes(String note, String shown) {
        String paused = "OPS-1: pool; rollout r3 paused, step 1 of 1 (1 node); ";

        assertThat(reason("bob", paused + note)).isEqualTo(paused + shown);
    }

    private static String reason(String author, String reason) {
        return Reasons.of(
                new AuditedCommit(4, Instant.EPOCH, author, "app", reason, List.of(), Map.of(), false), List.of());
    }
}
