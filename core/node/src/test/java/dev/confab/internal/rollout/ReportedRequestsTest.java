package dev.confab.internal.rollout;

import static dev.confab.testing.TestCluster.PATIENCE;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.Requests;
import dev.confab.RolloutControl;
import dev.confab.internal.framework.RequestCheck;
import dev.confab.internal.node.NodeAccess;
import dev.confab.rollout.Audience;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.Step;
import dev.confab.settings.Setting;
import dev.confab.settings.Subject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a filter reports to {@link Confab#requests}. */
@Tag("slow")
final class ReportedRequestsTest {

    private final Confab confab = Confab.startInMemory();
    private final Setting<String> carrier = confab.map("quotes").setting("carrier", String.class, "post");

    @AfterEach
    void close() {
        confab.close();
    }

    @Test
    void shouldAbortAValueThatFailsTheRequests() {
        serve(100);
        RolloutControl rollout = startRollout(confab);

        await().atMost(PATIENCE).until(() -> {
            serve(20);
            return rollout.status().phase() == RolloutPhase.ABORTED;
        });

        assertThat(rollout.status().note()).contains("server errors rose from 0 of 100");
    }

    @Test
    void shouldHaveNoCheckUntilItIsCalled() {
        RolloutControl rollout = startRollout(confab);
        awaitUnseen(rollout, "no check");

        var unused = confab.requests();

        awaitUnseen(rollout, "too few earlier requests to compare with");
    }

    @Test
    void shouldHaveNoCheckIfTheOptionIsOff() {
        try (Confab started = Confab.startFromEnvironment(
                Map.of("CONFAB_SINGLE", "true", "CONFAB_LISTEN", "127.0.0.1:0", "CONFAB_ROLLOUT_ERROR_RISE", "off"))) {
            started.requests().begin(null, "/", null).end(500);

            awaitUnseen(startRollout(started), "no check");
        }
    }

    @Test
    void shouldCountARequestOnceWhicheverThreadsEndIt() {
        Requests.Request answered = confab.requests().begin("curl/8", "/", null);
        Requests.Request failedLate = confab.requests().begin(null, "/", null);

        CompletableFuture.runAsync(() -> answered.end(404)).join();
        answered.end(200);
        List.of(200, 500, 503, 200).forEach(failedLate::end);

        assertThat(log().total()).isEqualTo(new RequestCount(2, 1, 0, 0, 1, 0));
    }

    @Test
    void shouldRecognizeGraphQlAndGrpc() {
        confab.requests().begin(null, "/graphql", "application/json");
        confab.requests().begin(null, "/shop.Orders/Get", "application/grpc");
        confab.requests().begin(null, "/orders", null);

        assertThat(log().open()).filteredOn(CountedRequest::hidesFailures).hasSize(2);
    }

    @Test
    void shouldLeaveOutHealthProbes() {
        confab.requests().begin("kube-probe/1.34", "/", null).end(200);

        assertThat(log().total()).isEqualTo(RequestCount.NONE);
    }

    @Test
    void shouldAddToTheLogOfAFramework() {
        RequestLog frameworks = new RequestCheck(0.01).start(confab);

        confab.requests().begin(null, "/", null).end(500);

        assertThat(frameworks.total().errors()).isOne();
    }

    @Test
    void shouldKeepOnlySoManyRequestsThatNeverEnd() {
        IntStream.range(0, RequestLog.OPEN_MAX).forEach(i -> confab.requests().begin(null, "/", null));
        Requests.Request further = confab.requests().begin(null, "/", null);
        assertThat(log().open()).hasSize(RequestLog.OPEN_MAX);

        further.end(500);

        assertThat(log().total().errors()).isOne();
    }

    private void serve(int requests) {
        for (int i = 0; i < requests; i++) {
            Requests.Request request = confab.requests().begin(null, "/", null);
            request.end(carrier.get(Subject.of("user-" + i)).equals("post") ? 200 : 500);
        }
    }

    private static RolloutControl startRollout(Confab confab) {
        String id = confab.rollout()
                .put("quotes", "carrier", "nobody")
                .to(Audience.requests())
                .steps(Step.percent(100))
                .paused()
                .start()
                .join();
        return confab.rollout(id);
    }

    private static void awaitUnseen(RolloutControl rollout, String why) {
        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(rollout.evidence().join().unseen()).containsValue(why));
    }

    private RequestLog log() {
        return requireNonNull(NodeAccess.CONFAB.get().instance(confab).requestLog());
    }
}
