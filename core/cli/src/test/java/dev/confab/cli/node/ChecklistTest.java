package dev.confab.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.cli.Report;
import dev.confab.internal.api.message.NodeMessages.SetupView;
import dev.confab.internal.api.message.NodeMessages.StatusView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class ChecklistTest {

    private static final Path ROOT = Path.of("../..");
    private static final Optional<String> LEADER = Optional.of("a");

    @ParameterizedTest
    @EnumSource
    void shouldLinkToAHeadingOfTheManual(Check check) throws IOException {
        String[] link = check.link().split("#", -1);

        assertThat(Files.readAllLines(ROOT.resolve(link[0])))
                .filteredOn(line -> line.startsWith("#"))
                .map(heading -> heading.toLowerCase(Locale.ROOT)
                        .replaceAll("^#+ |[^\\w -]", "")
                        .replace(' ', '-'))
                .contains(link[1]);
        assertThat(Files.readAllLines(ROOT.resolve("docs/reference/production.md")))
                .filteredOn(row -> row.startsWith("| `" + check.id() + "` |"))
                .singleElement()
                .asString()
                .contains(Path.of(link[0]).getFileName() + "#" + link[1] + ")");
    }

    @ParameterizedTest
    @CsvSource({
        "own-authority, 1, missing +authority .* on c",
        "several-authorities, 0, ok +authority .* of c",
        "no-voter-names, 1, missing +named-voters .* on c",
        "no-backups, 1, missing +backups .* not set on c",
        "backups-fail, 1, missing +backups .* fail on c",
        "runs-expressions, 1, missing +exact-values .* in c",
        "none, 0, (?m)^ready for production"
    })
    void shouldJudgeWhatAVoterSays(String weakness, int exitCode, String line) {
        Report report = report(List.of(), List.of(), "c", weakness);

        assertThat(report.text()).containsPattern(line);
        assertThat(report.exitCode()).isEqualTo(exitCode);
    }

    @Test
    void shouldAskOnlyVotersForBackups() {
        Report report = report(List.of("old"), List.of("mute"), "follower", "no-backups");

        assertThat(report.text())
                .containsPattern("ok +backups")
                .containsPattern("unknown +exact-values +older than 0.8.0, so cannot say: old; no answer from mute");
        assertThat(report.exitCode()).isOne();
    }

    @Test
    void shouldNotPassWithADeadVoter() {
        List<String> none = List.of();
        SetupView setup = new SetupView(true, List.of("a", "b"), none, none, none, none, none, none, none, none);

        assertThat(new Checklist(status(LEADER, none), Optional.of(setup))
                        .report()
                        .text())
                .containsPattern("unknown +backups +no answer from c");
    }

    @Test
    void shouldNameWhatIsMissingAlthoughOtherNodesCannotSay() {
        assertThat(report(List.of("old"), List.of(), "c", "own-authority").text())
                .containsPattern("missing +authority");
    }

    @Test
    void shouldJudgeWhatTheStatusShowsIfTheUrlIsTooOld() {
        Report report = new Checklist(status(LEADER, List.of()), Optional.empty()).report();

        assertThat(report.text())
                .containsPattern("ok +voters")
                .containsPattern("missing +places")
                .containsPattern("ok +grants")
                .containsPattern("unknown +backups .* use --seeds");
    }

    @Test
    void shouldExitWithThreeWithoutALeader() {
        assertThat(new Checklist(status(Optional.empty(), List.of()), Optional.empty())
                        .report()
                        .exitCode())
                .isEqualTo(3);
    }

    /** All voters have answered, and only that node has that weakness. */
    private static Report report(List<String> outdated, List<String> silent, String node, String weakness) {
        Function<String, List<String>> having = name -> name.equals(weakness) ? List.of(node) : List.of();
        SetupView setup = new SetupView(
                true,
                List.of("a", "b", "c", "follower"),
                outdated,
                silent,
                having.apply("own-authority"),
                having.apply("several-authorities"),
                having.apply("no-voter-names"),
                having.apply("no-backups"),
                having.apply("backups-fail"),
                having.apply("runs-expressions"));
        return new Checklist(status(LEADER, List.of("zone")), Optional.of(setup)).report();
    }

    private static StatusView status(Optional<String> leader, List<String> survives) {
        return new StatusView(
                1,
                leader,
                1,
                "enforcing",
                true,
                List.of(),
                Optional.empty(),
                survives,
                List.of("region=eu"),
                Optional.of("the loss of region=eu would stop writes"),
                List.of(),
                List.of("a", "b", "c"),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty());
    }
}
