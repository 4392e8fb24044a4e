package dev.confab.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.fixtures.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The manual's alerts, evaluated by Prometheus' own tool. */
@Tag("system")
final class AlertRulesTest {

    private static final Path RULES = Path.of("../../docs/alerts.yml").toAbsolutePath();

    @TempDir
    Path home;

    /** The series are those of one node for 70 minutes. The alert is the only one that fires then, if there is one. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            confab_leader_known=0                                  | ConfabHasNoLeader
            confab_voters=2                                        | ConfabMissesAVoter
            confab_voters=2 confab_voters_wanted=3                 | ConfabMissesAVoter
            confab_voters=4 confab_voters_wanted=5                 | ConfabMissesAVoter
            confab_voters=5 confab_voters_wanted=5                 |
            confab_voters=3 confab_leader_known=1                  |
            confab_view_age_seconds=31                             | ConfabViewIsOld
            confab_impaired=1                                      | ConfabIsImpaired
            confab_disk_failing=1                                  | ConfabDiskFails
            confab_backup_failing=1                                | ConfabBackupsFail
            confab_rejected_values=1                               | ConfabValueIsRejected
            confab_undecryptable_values=1                          | ConfabValueCannotBeDecrypted
            confab_pending_restart_keys=1                          | ConfabNeedsARestart
            confab_client_refusals_total{reason="denied"}=0+6      | ConfabClientsAreRefused
            confab_client_refusals_total{reason="denied"}=9        |
            confab_rollout_aborts_total=0+1                        | ConfabRolloutWasAborted
            confab_rollout_aborts_total=9                          |
            confab_rollouts{phase="paused"}=1                      | ConfabRolloutIsPaused
            confab_rollouts{phase="running"}=1                     |
            confab_dropped_schedules_total=0+1                     | ConfabScheduleWasDropped
            confab_quotas_nearly_used=1                            | ConfabQuotaIsNearlyUsed
            confab_certificate_expiring=1                          | ConfabCertificateExpires
            confab_certificate_renewal_failing=1                   | ConfabCertificateRenewalFails
            """)
    void shouldFireOnlyTheAlertOfThatState(String series, String alert) throws IOException {
        Programs.assumeRuns("promtool", "--version");
        String input = Stream.of(("confab_info{cluster=\"shop\",confab_cluster=\"shop\"}=1 " + series).split(" ", -1))
                .map(AlertRulesTest::inputSeries)
                .collect(Collectors.joining(", "));
        Path test = Files.writeString(home.resolve("test.yml"), """
                rule_files: ['%s']
                tests:
                  - interval: 1m
                    input_series: [%s]
                    promql_expr_test:
                      - expr: count by (alertname) (ALERTS{alertstate="firing"})
                        eval_time: 70m
                        exp_samples: [%s]
                """.formatted(
                        RULES, input, alert == null ? "" : "{labels: '{alertname=\"" + alert + "\"}', value: 1}"));

        assertThat(Programs.output("promtool", "test", "rules", test.toString()))
                .contains("SUCCESS");
    }

    /** In the labels, NAME stands for the Confab cluster. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cluster="NAME",confab_cluster="NAME"                        | NAME
            cluster="eu",exported_cluster="NAME",confab_cluster="NAME"  | eu
            cluster="eu",confab_cluster="NAME"                          | eu
            """)
    void shouldNeitherMergeTwoClustersNorSplitOne(String labels, String cluster) throws IOException {
        Programs.assumeRuns("promtool", "--version");
        String input = String.join(
                ", ",
                node("a", labels.replace("NAME", "shop"), 1),
                node("b", labels.replace("NAME", "shop"), 0),
                node("c", labels.replace("NAME", "bank"), 0),
                node("d", labels.replace("NAME", "bank"), 0));
        String shop = "cluster=\"" + cluster.replace("NAME", "shop") + "\",confab_cluster=\"shop\"";
        String bank = shop.replace("shop", "bank");
        String leaderPanel = dashboardQueries().stream()
                .filter(query -> query.contains("confab_leader_known"))
                .findFirst()
                .orElseThrow();
        String lagPanel = dashboardQueries().stream()
                .filter(query -> query.contains("confab_revision"))
                .findFirst()
                .orElseThrow();
        Path test = Files.writeString(
                home.resolve("test.yml"), """
                rule_files: ['%1$s']
                tests:
                  - interval: 1m
                    input_series: [%2$s]
                    promql_expr_test:
                      - expr: count by (alertname, cluster, confab_cluster) (ALERTS)
                        eval_time: 70m
                        exp_samples: [{labels: '{alertname="ConfabHasNoLeader",%4$s}', value: 1}]
                      - expr: '%5$s'
                        exp_samples: [{labels: '{%3$s}', value: 1}, {labels: '{%4$s}', value: 0}]
                      - expr: 'sum by (instance) (%6$s) > 0'
                        exp_samples: [{labels: '{instance="b"}', value: 1}]
                """.formatted(RULES, input, shop, bank, leaderPanel, lagPanel));

        assertThat(Programs.output("promtool", "test", "rules", test.toString()))
                .contains("SUCCESS");
    }

    /** The series of a node, whose revision is 1 if it knows a leader, and else 0. */
    private static String node(String instance, String infoLabels, int leaderKnown) {
        return Stream.of(
                        "confab_info{" + infoLabels + "}=1",
                        "confab_leader_known=" + leaderKnown,
                        "confab_revision=" + leaderKnown)
                .map(sample -> inputSeries(sample).replace("instance=\"i\"", "instance=\"" + instance + "\""))
                .collect(Collectors.joining(", "));
    }

    @Test
    void shouldGroupEachValidQueryByBothLabels() throws IOException {
        Programs.assumeRuns("promtool", "--version");
        List<String> queries = dashboardQueries();
        Path rules = Files.writeString(
                home.resolve("rules.yml"),
                queries.stream()
                        .map(query -> "{record: panel, expr: '" + query + "'}")
                        .collect(Collectors.joining(", ", "groups: [{name: panels, rules: [", "]}]")));

        assertThat(Programs.output("promtool", "check", "rules", "--lint=none", rules.toString()))
                .contains("SUCCESS");
        assertThat(String.join("\n", queries) + Files.readString(RULES))
                .doesNotContainPattern("\\b(max|sum)(\\(| by \\((?![^)]*cluster, confab_cluster))");
    }

    private static List<String> dashboardQueries() throws IOException {
        return Pattern.compile("\"expr\": \"(.*)\",")
                .matcher(Files.readString(RULES.resolveSibling("grafana.json")))
                .results()
                .map(found -> found.group(1)
                        .replace("\\\"", "\"")
                        .replace("$job", "j")
                        .replace("$__rate_interval", "5m"))
                .toList();
    }

    private static String inputSeries(String sample) {
        String metric = sample.substring(0, sample.lastIndexOf('='));
        String value = sample.substring(metric.length() + 1);
        String labelled =
                (metric.contains("{") ? metric.replace("}", ",") : metric + "{") + "job=\"j\",instance=\"i\"}";
        return "{series: '" + labelled + "', values: '" + (value.contains("+") ? value : value + "+0") + "x70'}";
    }

    @Test
    void shouldWarnOfAPausedRolloutAfterAMinute() throws IOException {
        assertThat(Files.readString(RULES))
                .containsPattern("ConfabRolloutIsPaused\\R.*\\R +for: 1m\\R +labels: \\{severity: warning}");
    }

    @Test
    void shouldGiveEachAlertASeverityAndTexts() throws IOException {
        List<String> alerts = Pattern.compile("- alert: ")
                .splitAsStream(Files.readString(RULES))
                .skip(1)
                .toList();

        assertThat(alerts)
                .isNotEmpty()
                .allSatisfy(alert -> assertThat(alert).contains("severity: ", "summary: ", "description: "));
    }
}
