package dev.confab.internal.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.history.AuditChange;
import dev.confab.internal.api.message.HistoryMessages.AuditView;
import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class RolloutEndHistoryTest extends SharedCluster {

    @Test
    void shouldNameTheEndOfARolloutThatAlsoConcernsAnotherTenant() {
        String id = start("prod/team/both", "prod/foreign/both");

        long end = abort(id);

        assertThat(ends(served.team, end)).containsExactly(id + " aborted");
        assertThat(history(served.team, end).text()).doesNotContain("foreign");
    }

    @Test
    void shouldShowAPauseOnlyToThoseWhoReadAPartOfTheRollout() {
        String id = start("prod/team/paused", "prod/foreign/paused");
        served.voter.rollout(id).resume().join();

        long pause = served.voter.rollout(id).pause().join().revision();

        assertThat(ends(served.team, pause)).containsExactly(id + " paused");
        assertThat(history(served.team, pause).text()).doesNotContain("foreign");
        assertThat(ends(served.orders, pause)).isEmpty();
        abort(id);
    }

    @Test
    void shouldNameAnEndAfterTheClusterHasForgottenTheRollout() {
        String id = start("prod/team/old");
        long end = abort(id);

        for (int i = 0; i < Rollouts.ENDED_MAX; i++) {
            abort(start("prod/foreign/many"));
        }

        assertThat(ends(served.team, end)).containsExactly(id + " aborted");
    }

    @Test
    void shouldShowTheEndButNoCandidatesToAnExactReader() {
        String id = start("prod/shared/db");

        long end = abort(id);

        assertThat(ends(served.orders, end)).containsExactly(id + " aborted");
        assertThat(history(served.orders, end).text()).doesNotContain("candidate");
        assertThat(ends(served.team, end)).isEmpty();
    }

    @Test
    void shouldNotNameTheRolloutOfAnotherTenantThatTheSameWriteEnds() {
        String own = start("prod/team/write");
        String foreign = start("prod/foreign/write");

        long end = served.voter
                .transaction()
                .put("prod/team/write", "a", "2")
                .put("prod/foreign/write", "a", "2")
                .force()
                .commit()
                .join()
                .revision();

        assertThat(ends(admin, end)).containsExactlyInAnyOrder(own + " aborted", foreign + " aborted");
        assertThat(ends(served.team, end)).containsExactly(own + " aborted");
    }

    @Test
    void shouldGiveOnlyTheCommitsSinceARevision() {
        long first = served.voter.map("prod/team/since").put("a", "1").join().revision();
        long second = served.voter.map("prod/team/since").put("a", "2").join().revision();
        served.node.sync().join();

        AuditView page =
                served.team.send("GET history?since=" + first).is("200").json().as(AuditView.class);

        assertThat(page.commits()).extracting(commit -> commit.revision()).containsExactly(second);
        assertThat(page.next()).isEmpty();
    }

    private String start(String... namespaces) {
        var rollout = served.voter.rollout();
        for (String namespace : namespaces) {
            rollout = rollout.put(namespace, "a", "1");
        }
        return rollout.to(Audience.requests())
                .steps(Step.percent(10))
                .paused()
                .start()
                .join();
    }

    private long abort(String id) {
        served.voter.rollout(id).abort("enough").join();
        return served.voter.rollout(id).status().revision();
    }

    private ApiClient.Answer history(ApiClient caller, long revision) {
        served.node.sync().join();
        return caller.send("GET history?last=1&upTo=" + revision).is("200");
    }

    private List<String> ends(ApiClient caller, long revision) {
        return history(caller, revision).json().as(AuditView.class).commits().stream()
                .filter(commit -> commit.revision() == revision)
                .flatMap(commit -> commit.changes().stream())
                .filter(change ->
                        change.what().equals("rollout") && change.after().isPresent())
                .map(RolloutEndHistoryTest::idAndPhase)
                .toList();
    }

    private static String idAndPhase(AuditChange change) {
        return change.key() + " " + change.after().orElseThrow().split(",", -1)[0];
    }
}
