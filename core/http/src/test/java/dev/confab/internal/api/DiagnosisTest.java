package dev.confab.internal.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.Status;
import dev.confab.internal.diagnosis.Diagnosis;
import dev.confab.internal.json.Json;
import dev.confab.internal.state.rollout.RestartMark;
import dev.confab.rollout.PendingRestarts;
import dev.confab.runtime.ClusterReport;
import dev.confab.runtime.ClusterReport.Voter;
import dev.confab.runtime.NodeReport;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class DiagnosisTest {

    private static final Status WELL = well();
    private static final List<Voter> VOTERS = List.of(new Voter("a", Optional.empty(), true));

    @Test
    void shouldNoteRestartsWithoutCallingThemProblems() {
        NodeViews views = new NodeViews(
                WELL,
                new ClusterReport(VOTERS, List.of(), List.of(), List.of()),
                new PendingRestarts(List.of(new PendingRestarts.Key("a", "prod", "db.url", "pool")), List.of("old")));

        assertThat(problems(views.cluster(), false)).isEmpty();
        assertThat(views.restartNotes(RestartMark.Kind.CERTAIN)).containsExactly("a: db.url of prod needs a restart");
        assertThat(Json.write(views.of(List.of()))).contains("\"key\":\"db.url\",\"bean\":\"pool\"");
    }

    @Test
    void shouldSayOnceWhatManyNodesReport() {
        List<NodeReport> reports = IntStream.range(0, 7)
                .mapToObj(i -> report("n" + i, "full\ndisk"))
                .toList();

        assertThat(findings(VOTERS, reports, List.of("mute")))
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("mute: no answer"),
                        second -> assertThat(second).isEqualTo("n0, n1, n2, n3, n4 and 2 more: full\ndisk"));
    }

    @Test
    void shouldNameTheLastKnownVotersIfNoneAnswers() {
        assertThat(findings(List.of(new Voter("a", Optional.empty(), false)), List.of(), List.of("a")))
                .endsWith("no voter answers; the last known ones are a: start them");
    }

    @Test
    void shouldNameAStandInForVotersThatAValueKeepsFromStarting() {
        List<Voter> voters = List.of(VOTERS.get(0), new Voter("b", Optional.empty(), false));

        assertThat(findings(voters, List.of(), List.of("b")))
                .first()
                .asString()
                .contains("nobody leads", "If a stored value fails a voter's start, run confab node");
    }

    @Test
    void shouldNotAdviseToStartADeletedPod() {
        List<Voter> voters = List.of(VOTERS.get(0), new Voter("b", Optional.empty(), false));
        ClusterReport cluster = new ClusterReport(voters, List.of(), List.of(), List.of());

        assertThat(problems(cluster, true))
                .last()
                .asString()
                .contains("voter b does not answer")
                .doesNotContain("start it");
    }

    @Test
    void shouldGiveEachProblemItsCodeTheWorstFirst() {
        List<Voter> voters = List.of(VOTERS.get(0), new Voter("b", Optional.empty(), false));
        NodeReport report = new NodeReport("a", Optional.of("full disk"), List.of(), 1);

        Diagnosis diagnosis = new Diagnosis(false)
                .addCluster(new ClusterReport(voters, List.of(report), List.of("b", "c"), List.of()), true);

        assertThat(diagnosis.findings())
                .map(found -> found.code().toString())
                .containsExactly("no-leader", "voter-silent", "node-silent", "node-problem", "value-rejected");
    }

    private static List<String> findings(List<Voter> voters, List<NodeReport> reports, List<String> silent) {
        return problems(new ClusterReport(voters, reports, silent, List.of()), false);
    }

    private static List<String> problems(ClusterReport cluster, boolean hasPods) {
        return new Diagnosis(hasPods)
                .addCluster(cluster, true).findings().stream()
                        .map(Diagnosis.Finding::line)
                        .toList();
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
