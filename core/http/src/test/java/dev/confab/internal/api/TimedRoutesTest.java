package dev.confab.internal.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What scheduled changes will write, and what ended rollouts were about. */
@Tag("slow")
final class TimedRoutesTest extends SharedCluster {

    @Test
    void shouldShowATenantOnlyItsPartOfASchedule() {
        schedule("{'namespace':'prod/team/part','key':'mine','value':'ours'},"
                + "{'namespace':'prod/other/part','key':'foreign','value':'theirs'}");
        schedule("{'namespace':'prod/other/part','key':'foreign','remove':true}");

        assertThat(served.team.send("GET pending").is("200").text()).doesNotContain("mine");
        assertThat(served.team.send("GET pending?details=true").is("200").text())
                .containsOnlyOnce("partial")
                .contains("ours")
                .doesNotContain("prod/other", "foreign", "theirs");
        assertThat(admin.send("GET pending?details=true").is("200").text())
                .contains("ours", "theirs")
                .doesNotContain("partial");
    }

    @Test
    void shouldShowAnExactReaderNoScheduleThatItSharesWithOthers() {
        schedule("{'namespace':'prod/shared/db','key':'pool','value':'5'},"
                + "{'namespace':'prod/other/db','key':'pool','value':'6'}");

        assertThat(served.orders.send("GET pending?details=true").is("200").text())
                .doesNotContain("pool");
    }

    @Test
    void shouldMaskScheduledSecretsAndSayWhatWillBeDropped() {
        schedule("{'namespace':'prod/drop','key':'a.password','value':'hunter2'}");
        schedule("{'namespace':'secret/later','key':'a','value':'PLAIN'}");
        assertThat(admin.send("GET pending?details=true").text()).doesNotContain("dropReason", "PLAIN");

        admin.send("PUT schemas/prod/drop?force=true {'rules':{'a.password':'type=duration'}}")
                .is("200");

        assertThat(admin.send("GET pending?details=true&masked=true").is("200").text())
                .contains("it would break a rule for a.password in prod/drop", "<hidden>", "<sealed>")
                .doesNotContain("hunter2");
    }

    @Test
    void shouldShowTheReadablePartOfAnEndedRolloutAsItWasThen() {
        admin.send("PUT keys/prod/team/rolled/a before").is("200");
        String path =
                start("'prod/team/rolled':{'values':{'a':'tried'}},'prod/other/rolled':{'values':{'b':'theirs'}}");
        assertThat(served.team.send("GET " + path + "/differences").is("200").text())
                .contains("tried")
                .doesNotContain("prod/other");
        admin.send("POST " + path + "/actions/abort").is("200");
        admin.send("PUT keys/prod/team/rolled/a later").is("200");

        assertThat(served.team.send("GET " + path + "/differences").is("200").text())
                .contains("\"before\":\"before\"", "\"after\":\"tried\"")
                .doesNotContain("prod/other", "theirs", "later");
        served.orders.send("GET " + path + "/differences").is("403 denied");
        admin.send("GET rollouts/r0/differences").is("404 not-found");
    }

    @Test
    void shouldGiveNoPlaintextOfAnEndedRollout() {
        admin.send("PUT keys/secret/rolled/a PLAIN1").is("200");
        String path = start("'secret/rolled':{'values':{'a':'PLAIN2'}}");
        admin.send("POST " + path + "/actions/promote").is("200");

        assertThat(admin.send("GET " + path + "/differences").is("200").text())
                .contains("\"after\"")
                .doesNotContain("PLAIN");
    }

    private static void schedule(String changes) {
        admin.send("POST transactions {'changes':[" + changes + "],'effectiveAt':'"
                        + Instant.now().plus(1, ChronoUnit.DAYS) + "'}")
                .is("200");
    }

    /** Returns the path of the rollout. */
    private static String start(String namespaces) {
        String body = "{'namespaces':{" + namespaces + "},'steps':['10%'],'requests':true,'paused':true}";
        return "rollouts/"
                + admin.send("POST rollouts " + body).is("200").json().text("id");
    }
}
