package dev.confab.internal.rollout;

import static dev.confab.internal.rollout.RequestState.ANSWERED;
import static dev.confab.internal.rollout.RequestState.FAILED;
import static dev.confab.internal.rollout.RequestState.REFUSED;
import static dev.confab.internal.rollout.RequestState.STREAMING;
import static dev.confab.internal.rollout.RequestState.WAITING;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One holder that serves GraphQL or gRPC, in virtual time. One in ten of its earlier requests got a 5xx. */
final class HiddenFailuresTest {

    private final Traffic traffic = new Traffic();
    private RequestJudge judge;

    @BeforeEach
    void begin() {
        traffic.run(300, () -> queries(9, 1));
        judge = traffic.judge(0.05);
    }

    @Test
    void shouldVouchForNothingByItsAnswers() {
        traffic.run(300, () -> {
            queries(6, 1);
            query(WAITING).end(REFUSED);
            query(WAITING).end(REFUSED);
            query(STREAMING);
        });

        assertThat(judge.fault()).isEmpty();
        assertThat(judge.coverage()).isEqualTo(RequestCoverage.FAILURES_HIDDEN);
        assertThat(judge.coverage().gap(false)).isEqualTo("GraphQL or gRPC hides failures");
        assertThat(judge.coverage().gap(true)).isEmpty();
    }

    @Test
    void shouldVouchByOtherRequestsOnlyIfTheirFailuresWouldAbort() {
        traffic.run(30, () -> {
            queries(88, 10);
            traffic.quick(2, ANSWERED);
        });
        assertThat(judge.coverage()).isEqualTo(RequestCoverage.FAILURES_HIDDEN);

        traffic.run(10, () -> traffic.quick(100, ANSWERED));

        assertThat(judge.coverage()).isEqualTo(RequestCoverage.COMPARED);
    }

    @Test
    void shouldAbortIfServerErrorsRise() {
        traffic.run(30, () -> queries(5, 5));

        assertThat(judge.fault()).get().asString().startsWith("server errors rose from 300 of 3000");
    }

    @Test
    void shouldAbortIfTheyHang() {
        traffic.run(20, () -> query(WAITING));

        assertThat(judge.fault()).get().asString().startsWith("requests without an answer");
    }

    private void queries(int answered, int failed) {
        for (int i = 0; i < answered + failed; i++) {
            query(WAITING).end(i < answered ? ANSWERED : FAILED);
        }
    }

    private CountedRequest query(RequestState state) {
        CountedRequest request = traffic.log.begin(() -> state);
        request.markAsHidingFailures();
        return request;
    }
}
