package dev.confab.internal.rollout;

import static dev.confab.internal.rollout.RequestState.ABANDONED;
import static dev.confab.internal.rollout.RequestState.ANSWERED;
import static dev.confab.internal.rollout.RequestState.FAILED;
import static dev.confab.internal.rollout.RequestState.REFUSED;
import static dev.confab.internal.rollout.Traffic.NEVER;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** One holder whose requests hang, crawl or get a 4xx, in virtual time. */
final class SlowRequestsTest {

    private final Traffic traffic = new Traffic();

    @Test
    void shouldAbortAValueThatHangsAfterTenSeconds() {
        RequestJudge judge = afterQuickRequests();

        traffic.run(10, () -> traffic.begin(5, NEVER, ANSWERED));
        assertThat(judge.fault()).isEmpty();
        assertThat(judge.coverage()).isEqualTo(RequestCoverage.MOSTLY_BAD);
        traffic.run(1, () -> traffic.begin(5, NEVER, ANSWERED));

        assertThat(judge.fault())
                .contains(
                        "requests without an answer within 1s rose from 0 of 3000 requests (0.0%) to 50 of 50 requests"
                                + " (100.0%)");
    }

    @Test
    void shouldAbortIfAllThreadsHangAtOnceAndNoFurtherRequestBegins() {
        RequestJudge judge = afterQuickRequests();
        traffic.begin(200, NEVER, ANSWERED);

        traffic.run(11, () -> {});

        assertThat(judge.fault()).isPresent();
    }

    @Test
    void shouldAbortIfCallersGiveUpBeforeTheLimit() {
        RequestJudge judge = afterQuickRequests();

        traffic.run(11, () -> traffic.begin(5, 0.5, ABANDONED));

        assertThat(judge.fault()).isPresent();
    }

    @Test
    void shouldAbortACrawlThatBeginsLate() {
        RequestJudge judge = afterQuickRequests();
        traffic.run(200, this::quickRequests);

        traffic.run(8, () -> traffic.begin(10, 4, ANSWERED));
        assertThat(judge.coverage()).isEqualTo(RequestCoverage.MOSTLY_BAD);
        traffic.run(4, () -> traffic.begin(10, 4, ANSWERED));

        assertThat(judge.fault()).isPresent();
    }

    @Test
    void shouldAllowFourTimesTheEarlierNinetyNinthPercentile() {
        traffic.run(300, () -> {
            traffic.quick(9, ANSWERED);
            traffic.begin(1, 0.5, ANSWERED);
        });
        RequestJudge judge = traffic.judge(0.05);

        traffic.run(60, () -> traffic.begin(10, 1.9, ANSWERED));
        assertThat(judge.fault()).isEmpty();
        traffic.run(15, () -> traffic.begin(10, 2.1, ANSWERED));

        assertThat(judge.fault()).get().asString().contains("within 2s");
    }

    @Test
    void shouldNotTakeOneColdRequestForTheNinetyNinthPercentile() {
        traffic.begin(1, 3, ANSWERED);
        traffic.run(8, this::quickRequests);
        RequestJudge judge = traffic.judge(0.05);

        traffic.run(12, () -> traffic.begin(8, 4, ANSWERED));

        assertThat(judge.fault()).isPresent();
    }

    @Test
    void shouldNotAbortForOnePauseOfTheCollector() {
        RequestJudge judge = afterQuickRequests();
        traffic.begin(200, 0.1, ANSWERED);

        traffic.pause(30);
        traffic.run(30, this::quickRequests);

        assertThat(judge.fault()).isEmpty();
        assertThat(judge.coverage()).isEqualTo(RequestCoverage.SLOW);
    }

    @Test
    void shouldDoubtARiseOfSlowRequestsOnceItLasts() {
        RequestJudge judge = afterQuickRequests();

        serve(12, 7, 3);
        assertThat(judge.coverage()).isEqualTo(RequestCoverage.SLOW);
        serve(1, 7, 3);

        assertThat(judge.fault()).isEmpty();
        assertThat(judge.coverage()).isEqualTo(RequestCoverage.SLOWER);
        assertThat(judge.coverage().isDoubt()).isTrue();
        assertThat(judge.figures())
                .isEqualTo("requests without an answer within 1s rose from 0 of 3000 requests (0.0%) to 36 of 120"
                        + " requests (30.0%)");
    }

    @Test
    void shouldNotExcuseALastingRiseWithAPauseOfTheCollectorJustBefore() {
        traffic.run(300, this::quickRequests);
        traffic.begin(20, 0, ANSWERED);
        traffic.pause(5);
        traffic.tick();
        RequestJudge judge = traffic.judge(0.05);

        traffic.run(60, () -> {
            traffic.quick(20, ANSWERED);
            traffic.begin(10, NEVER, ANSWERED);
        });

        assertThat(judge.fault()).isEmpty();
        assertThat(judge.coverage()).isEqualTo(RequestCoverage.SLOWER);
    }

    @Test
    void shouldRememberAPartialOutageThatTheAttemptBeforeOnlyDoubted() {
        Runnable outage = () -> {
            traffic.quick(55, ANSWERED);
            traffic.quick(20, FAILED);
            traffic.begin(25, 0.5, ABANDONED);
        };
        traffic.run(300, () -> traffic.quick(100, ANSWERED));
        traffic.run(20, outage);
        RequestJudge first = traffic.judge(0.05);
        traffic.run(100, outage);
        traffic.end(first);
        RequestJudge second = traffic.judge(0.05);

        traffic.run(30, outage);

        assertThat(second.fault()).isEmpty();
    }

    @Test
    void shouldAllowSlowRequestsToRiseByTheBoundForErrors() {
        RequestJudge judge = afterQuickRequests();

        serve(100, 96, 4);
        assertThat(judge.coverage()).isEqualTo(RequestCoverage.COMPARED);
        serve(30, 93, 7);

        assertThat(judge.coverage()).isEqualTo(RequestCoverage.SLOWER);
    }

    @Test
    void shouldNotDoubtARiseOfSlowRequestsThatChanceMayExplain() {
        serve(10, 1, 0);
        RequestJudge judge = traffic.judge(0.05);

        serve(20, 9, 1);

        assertThat(judge.coverage()).isEqualTo(RequestCoverage.SLOW);
    }

    @Test
    void shouldNotTakeABurstAndAFewScatteredSlowRequestsForALastingRise() {
        RequestJudge judge = afterQuickRequests();
        traffic.begin(200, 0.1, ANSWERED);
        traffic.pause(2);

        for (int i = 0; i < 20; i++) {
            serve(1, 9, 1);
            serve(4, 10, 0);
        }

        assertThat(judge.coverage()).isEqualTo(RequestCoverage.SLOW);
    }

    @Test
    void shouldEndTheDoubtWhenEnoughQuickRequestsFollow() {
        RequestJudge judge = afterQuickRequests();
        serve(20, 7, 3);
        assertThat(judge.coverage()).isEqualTo(RequestCoverage.SLOWER);

        serve(110, 10, 0);

        assertThat(judge.coverage()).isEqualTo(RequestCoverage.COMPARED);
    }

    @Test
    void shouldScaleTheBoundForSlowRequestsToTheShareThatGetsTheCandidates() {
        traffic.run(300, () -> traffic.quick(100, ANSWERED));
        RequestJudge judge = traffic.judge(0.05);
        judge.expose(0.1);

        serve(30, 98, 2);

        assertThat(judge.coverage()).isEqualTo(RequestCoverage.SLOWER);
    }

    @Test
    void shouldNotAbortForLongPollsOrSilentStreamsThatWereLongBefore() {
        traffic.run(15, () -> traffic.begin(2, NEVER, ANSWERED));
        RequestJudge judge = traffic.judge(0.05);

        traffic.run(300, () -> {
            traffic.begin(2, NEVER, ANSWERED);
            assertThat(judge.fault()).isEmpty();
            assertThat(judge.coverage().isDoubt()).isFalse();
        });
    }

    @Test
    void shouldDoubtAHangAlthoughLongPollsRaiseTheLimit() {
        traffic.run(300, () -> {
            traffic.quick(9, ANSWERED);
            traffic.begin(1, 60, ANSWERED);
        });
        RequestJudge judge = traffic.judge(0.05);

        traffic.run(20, () -> traffic.begin(10, NEVER, ANSWERED));

        assertThat(judge.fault()).isEmpty();
        assertThat(judge.coverage()).isEqualTo(RequestCoverage.MOSTLY_BAD);
    }

    @Test
    void shouldDoubtAnswersThatBeginAndGoOnOnlyIfNothingHasStreamedBefore() {
        for (int attempt = 0; attempt < 2; attempt++) {
            RequestJudge judge = afterQuickRequests();
            traffic.run(30, () -> traffic.stream(5, 0, NEVER, ANSWERED));
            assertThat(judge.fault()).isEmpty();
            assertThat(judge.coverage()).isEqualTo(RequestCoverage.MOSTLY_BAD);
            traffic.end(judge);
        }
        traffic.run(3, this::quickRequests);
        traffic.stream(1, 0, 60, ANSWERED);
        RequestJudge second = afterQuickRequests();

        traffic.run(60, () -> traffic.stream(5, 0, NEVER, ANSWERED));

        assertThat(second.fault()).isEmpty();
        assertThat(second.coverage()).isEqualTo(RequestCoverage.COMPARED);
    }

    @Test
    void shouldNotExcuseAHangWithThatOfTheAttemptBefore() {
        RequestJudge first = afterQuickRequests();
        traffic.run(12, () -> traffic.begin(10, NEVER, ANSWERED));
        traffic.end(first);
        traffic.begin(100, NEVER, ANSWERED); // the beans get the stable values a moment later
        traffic.begin(100, 3, ANSWERED);
        traffic.run(4, this::quickRequests);
        RequestJudge second = traffic.judge(0.05);

        traffic.run(12, () -> traffic.begin(10, NEVER, ANSWERED));

        assertThat(second.fault()).isPresent();
    }

    @Test
    void shouldNotBlameAFixForTheRequestsThatHungBeforeIt() {
        traffic.run(300, () -> traffic.quick(100, ANSWERED));
        traffic.begin(200, 5, FAILED);
        traffic.run(3, () -> {});
        RequestJudge judge = traffic.judge(0.05);

        traffic.run(20, this::quickRequests);

        assertThat(judge.fault()).isEmpty();
        assertThat(judge.coverage().isDoubt()).isFalse();
    }

    @Test
    void shouldNotBlameAHangThatBeganJustBefore() {
        traffic.run(300, () -> traffic.quick(100, ANSWERED));
        traffic.run(3, () -> traffic.begin(50, NEVER, ANSWERED));
        RequestJudge judge = traffic.judge(0.05);

        traffic.run(30, () -> traffic.begin(50, NEVER, ANSWERED));

        assertThat(judge.fault()).isEmpty();
        assertThat(judge.coverage()).isEqualTo(RequestCoverage.MOSTLY_BAD);
    }

    @Test
    void shouldNotLetQuickFailuresOutnumberSlowSuccesses() {
        Runnable usual = () -> {
            traffic.quick(20, FAILED);
            traffic.begin(80, 3, ANSWERED);
        };
        traffic.run(60, usual);
        RequestJudge judge = traffic.judge(0.05);

        traffic.run(5, () -> {
            usual.run();
            assertThat(judge.fault()).isEmpty();
        });
    }

    @Test
    void shouldDoubtButNotAbortAlmostOnlyRefusals() {
        RequestJudge judge = afterQuickRequests();

        traffic.run(60, () -> traffic.quick(10, REFUSED));
        assertThat(judge.fault()).isEmpty();
        assertThat(judge.coverage()).isEqualTo(RequestCoverage.MOSTLY_REFUSED);

        traffic.run(20, this::quickRequests);
        assertThat(judge.coverage()).isEqualTo(RequestCoverage.COMPARED);
    }

    @Test
    void shouldNotDoubtRefusalsThatWereThereBefore() {
        traffic.run(300, () -> traffic.quick(10, REFUSED));
        RequestJudge judge = traffic.judge(0.05);

        traffic.run(60, () -> traffic.quick(10, REFUSED));

        assertThat(judge.coverage()).isEqualTo(RequestCoverage.COMPARED);
    }

    @Test
    void shouldWaitTenSecondsForAFirstByteWithoutEarlierRequests() {
        RequestJudge judge = traffic.judge(0.05);

        traffic.run(60, () -> {
            traffic.begin(2, 9, ANSWERED);
            traffic.stream(2, 8, NEVER, ANSWERED);
        });
        assertThat(judge.coverage()).isEqualTo(RequestCoverage.TOO_FEW_BEFORE);
        traffic.run(30, () -> traffic.begin(4, 11, ANSWERED));

        assertThat(judge.fault()).isEmpty();
        assertThat(judge.coverage()).isEqualTo(RequestCoverage.MOSTLY_BAD);
    }

    @Test
    void shouldDoubtThreeBadRequestsOnlyIfTheyAreMost() {
        RequestJudge quiet = traffic.judge(0.05);
        traffic.run(RequestJudge.DOUBTED_MIN - 1, () -> traffic.quick(1, FAILED));
        assertThat(quiet.coverage().isDoubt()).isFalse();
        traffic.run(1, () -> traffic.quick(1, FAILED));
        assertThat(quiet.coverage().isDoubt()).isTrue();

        traffic.run(10, this::quickRequests);
        traffic.run(3, () -> traffic.quick(1, FAILED));

        assertThat(quiet.coverage().isDoubt()).isFalse();
    }

    @Test
    void shouldDoubtAHangOfTheShareOfRequestsThatGetsTheCandidates() {
        RequestJudge judge = afterQuickRequests();
        judge.expose(0.1);

        traffic.run(30, () -> {
            traffic.quick(9, ANSWERED);
            traffic.begin(1, NEVER, ANSWERED);
        });

        assertThat(judge.fault()).isEmpty();
        assertThat(judge.coverage()).isEqualTo(RequestCoverage.MOSTLY_BAD);
    }

    @Test
    void shouldDoubtASmallPoolThatHangsForGood() {
        RequestJudge judge = afterQuickRequests();
        traffic.run(20, this::quickRequests);
        traffic.begin(4, NEVER, ANSWERED);

        traffic.run(12, () -> {});

        assertThat(judge.coverage()).isEqualTo(RequestCoverage.MOSTLY_BAD);
    }

    @Test
    void shouldPassLongPollsThatTheirCallersEnd() {
        Runnable usual = () -> {
            traffic.begin(5, 30, ABANDONED);
            traffic.quick(2, ANSWERED);
        };
        traffic.run(20, usual);
        RequestJudge judge = traffic.judge(0.05);

        traffic.run(300, usual);

        assertThat(judge.fault()).isEmpty();
        assertThat(judge.coverage()).isEqualTo(RequestCoverage.COMPARED);
    }

    @Test
    void shouldNotLetOneOpenRequestProlongAPauseOfTheCollector() {
        RequestJudge judge = afterQuickRequests();
        traffic.begin(1, NEVER, ANSWERED);
        traffic.run(5, this::quickRequests);
        traffic.begin(200, 0.1, ANSWERED);

        traffic.pause(1.5);

        traffic.run(15, () -> {
            quickRequests();
            assertThat(judge.fault()).isEmpty();
        });
    }

    @Test
    void shouldKeepItsHangingRequestsIfAnotherTrialEnds() {
        RequestJudge other = afterQuickRequests();
        RequestJudge judge = traffic.judge(0.05);
        traffic.begin(200, NEVER, ANSWERED);
        traffic.run(3, () -> {});

        traffic.end(other);
        traffic.run(9, () -> {});

        assertThat(judge.fault()).isPresent();
    }

    @Test
    void shouldDoubtACrawlAlthoughLongPollsRaiseTheLimit() {
        traffic.run(300, () -> {
            traffic.quick(40, ANSWERED);
            traffic.begin(1, 30, ANSWERED);
        });
        RequestJudge judge = traffic.judge(0.05);

        traffic.run(300, () -> traffic.begin(40, 4, ANSWERED));

        assertThat(judge.fault()).isEmpty();
        assertThat(judge.coverage()).isEqualTo(RequestCoverage.MOSTLY_BAD);
    }

    @Test
    void shouldNotTakeOneEarlierRefusalForAComparison() {
        traffic.run(1, () -> traffic.quick(1, REFUSED));
        RequestJudge judge = traffic.judge(0.05);

        traffic.run(5, () -> traffic.quick(10, REFUSED));

        assertThat(judge.coverage()).isEqualTo(RequestCoverage.MOSTLY_REFUSED);
    }

    private RequestJudge afterQuickRequests() {
        traffic.run(300, this::quickRequests);
        return traffic.judge(0.05);
    }

    private void serve(int seconds, int quick, int slow) {
        traffic.run(seconds, () -> {
            traffic.quick(quick, ANSWERED);
            traffic.begin(slow, 4, ANSWERED);
        });
    }

    private void quickRequests() {
        traffic.quick(10, ANSWERED);
    }
}
