package dev.confab.internal.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.Status;
import dev.confab.internal.json.Json;
import dev.confab.rollout.PendingRestarts;
import dev.confab.runtime.ClusterReport;
import dev.confab.runtime.ClusterReport.Voter;
import dev.confab.runtime.NodeReport;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class FindingsTest {

    private static final Status WELL = well();
    private static final List<Voter> VOTERS = List.of(new Voter("a", Optional.empty(), true));
    private static final PendingRestarts NO_RESTARTS = new PendingRestarts(List.of(), List.of());

    @Test
    void shouldNoteRestartsAndOldReleasesWithoutCallingThemProblems() {
        Findings findings = new Findings(
                WELL,
                new ClusterReport(VOTERS, List.of(), List.of(), List.of("old")),
                new PendingRestarts(List.of(new PendingRestarts.Key("a", "prod", "db.url", "pool")), List.of("old")),
                List.of(),
                false);

        assertThat(findings.problems()).isEmpty();
        assertThat(findings.notes())
                .containsExactly(
                        "old: a release before 0.3.0 cannot report its problems", "a: db.url of prod needs a restart");
        assertThat(Json.write(findings.json("a"))).contains("\"key\":\"db.url\",\"bean\":\"pool\"");
    }

    @Test
    void shouldSayOnceWhatManyNodesReport() {
        List<NodeReport> reports = IntStream.range(0, 7)
                .mapToObj(i -> report("n" + i, "full\ndisk"))
                .toList();

        assertThat(findings(VOTERS, reports, List.of("mute")).problems())
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("mute: no answer"),
                        second -> assertThat(second).isEqualTo("n0, n1, n2, n3, n4 and 2 more: full\ndisk"));
    }

    @Test
    void shouldNameTheLastKnownVotersIfNoneAnswers() {
        assertThat(findings(List.of(new Voter("a", Optional.empty(), false)), List.of(), List.of("a"))
                        .problems())
                .containsExactly("no voter answers; the last known ones are a: start them");
    }

    @Test
    void shouldNotAdviseToStartADeletedPod() {
        List<Voter> voters = List.of(VOTERS.get(0), new Voter("b", Optional.empty(), false));
        ClusterReport cluster = new ClusterReport(voters, List.of(), List.of(), List.of());

        assertThat(new Findings(WELL, cluster, NO_RESTARTS, List.of(), true).problems())
                .singleElement()
                .asString()
                .contains("voter b does not answer")
                .doesNotContain("start it");
    }

    private static Findings findings(List<Voter> voters, List<NodeReport> reports, List<String> silent) {
        return new Findings(WELL, new ClusterReport(voters, reports, silent, List.of()), NO_RESTARTS, List.of(), false);
    }

    private static NodeReport report(String node, String problem) {
        return new NodeReport(node, Optional.of(problem), List.of(), 0);
    }

    private static Status well() {
        try (Confab confab = Confab.startInMemory()) {
            return confab.status();
        }
    }
}
