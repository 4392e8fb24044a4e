package dev.confab.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.Confab;
import dev.confab.testing.LogCapture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a check finds, and where. */
@DisabledOnOs(OS.WINDOWS)
@Tag("slow")
final class CheckTest {
    private static final String BESIDE = "check=cd \"$(dirname \"$CONFAB_FILE\")\" && ";

    @TempDir
    private Path elsewhere;

    @TempDir
    private Path home;

    private AgentBench bench;

    @BeforeEach
    void start() {
        bench = new AgentBench(Confab.startInMemory(), home);
        bench.own.put("conf", "first").join();
        bench.own.put("other", "first").join();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void shouldGiveACheckTheNameTheNeighboursAndTheWorkingDirectory() throws Exception {
        Files.writeString(Files.createDirectories(home.resolve("etc/conf.d")).resolve("below"), "below\n");
        Files.writeString(home.resolve("above"), "above\n");
        Files.createSymbolicLink(home.resolve("etc/alias"), Files.writeString(home.resolve("etc/app.yml"), "old"));
        String check = "check=exec > ~/seen; pwd -P; cd \"${CONFAB_FILE%/app.yml}\" && cat conf.d/below ../above alias";

        SteppedGroup group = new SteppedGroup(
                bench, List.of("to=~/etc/app.yml", "key=conf", check, "agent.check-directory=" + elsewhere));

        assertThat(group.problems()).isEmpty();
        assertThat(bench.read("seen").lines())
                .containsExactly(Path.of("").toRealPath().toString(), "below", "above", "first");
        assertThat(elsewhere).isEmptyDirectory();
        assertThat(home.resolve("etc/conf.d/below")).exists();
    }

    @Test
    void shouldCheckAllFilesOfAGroupBeforeAnyIsLiveWhateverTheirTimeouts() throws Exception {
        SteppedGroup group = new SteppedGroup(
                bench,
                List.of("to=~/conf", "key=conf", "reload=true", "command-timeout=1m"),
                List.of("to=~/other", "key=other", "reload=true", BESIDE + "cp ~/conf ~/live 2>&-; cmp -s conf other"));

        assertThat(group.putAll(Map.of("conf", "second", "other", "second"))).isEmpty();
        assertThat(bench.read("live")).isEqualTo("first");

        assertThat(group.put("conf", "third")).contains("conf, which has the old content");
        assertThat(bench.read("conf")).isEqualTo("second");
    }

    @Test
    void shouldSayWhatToWriteForALivePathInTheCommand() throws Exception {
        Files.createDirectory(home.resolve("the keys"));
        List<String> other = List.of("to=~/the keys/other", "key=other", "reload=true");
        String check = "check=cmp -s \"$CONFAB_FILE\" ";
        String advised = "\"$(dirname \"$CONFAB_FILE\")\"'/the keys/other'";

        SteppedGroup live = new SteppedGroup(
                bench, List.of("to=~/conf", "key=conf", "reload=true", check + "'~/the keys/other'"), other);
        SteppedGroup corrected =
                new SteppedGroup(bench, List.of("to=~/conf", "key=conf", "reload=true", check + advised), other);

        assertThat(live.problems())
                .contains("the check names " + home + "/the keys/other", "write " + advised + " instead");
        assertThat(corrected.problems()).isEmpty();
    }

    @Test
    void shouldWarnOfALivePathInTheFileAlthoughTheCheckPasses() throws Exception {
        bench.own.put("conf", "include " + home + "/other.bak;").join();
        try (LogCapture log = new LogCapture()) {
            SteppedGroup group = new SteppedGroup(
                    bench,
                    List.of("to=~/conf", "key=conf", "reload=true", "check=true"),
                    List.of("to=~/other", "key=other", "reload=true"));
            group.put("conf", "include " + home + "/other;");
            assertThat(log.lines()).isEmpty();

            assertThat(group.put("other", "second")).isEmpty();

            assertThat(log.lines())
                    .singleElement()
                    .asString()
                    .contains("has passed its check", "the relative path other instead");
        }
    }

    @Test
    void shouldSuspectAHiddenLivePathOnlyIfAnotherFileChanges() throws Exception {
        SteppedGroup group = new SteppedGroup(
                bench,
                List.of("to=~/conf", "key=conf", "reload=true", "check=grep -q first \"$CONFAB_FILE\""),
                List.of("to=~/other", "key=other", "reload=true"));

        assertThat(group.put("conf", "bad")).endsWith("the agent's log has the output");
        assertThat(group.put("other", "second")).contains("if the check reads " + home + "/other", "/other instead");
    }

    @ParameterizedTest
    @CsvSource({"echo more >>, in the reload command", "chmod 644, give --mode"})
    void shouldWarnOfACheckThatChangesItsCopy(String command, String advice) throws Exception {
        try (LogCapture log = new LogCapture()) {
            SteppedGroup group =
                    new SteppedGroup(bench, List.of("to=~/conf", "key=conf", "check=" + command + " \"$CONFAB_FILE\""));

            assertThat(group.problems()).isEmpty();
            assertThat(log.lines()).singleElement().asString().contains("only a copy", advice);
            assertThat(bench.read("conf")).isEqualTo("first");
        }
    }

    @Test
    void shouldShowACheckTheNewFileBehindALinkOfAnotherDirectory() throws Exception {
        Path site = Files.writeString(
                Files.createDirectory(home.resolve("available")).resolve("site"), "first");
        Files.createSymbolicLink(Files.createDirectory(home.resolve("enabled")).resolve("site"), site);
        SteppedGroup group = new SteppedGroup(
                bench,
                List.of("to=~/conf", "key=conf", "reload=true", BESIDE + "grep -q first enabled/*"),
                List.of("to=" + site, "key=other", "reload=true"));

        assertThat(group.put("other", "bad")).contains("the check command exited with 1");
        assertThat(site).hasContent("first");
    }

    @Test
    void shouldNotLetTheCheckOfAnUnchangedFileBlockItsOwnRepair() throws Exception {
        Files.writeString(home.resolve("conf"), "first");

        SteppedGroup group = new SteppedGroup(
                bench,
                List.of("to=~/conf", "key=conf", "reload=true", "check=test -e ~/other"),
                List.of("to=~/other", "key=other", "reload=true"));

        assertThat(group.problems()).isEmpty();
        assertThat(bench.read("other")).isEqualTo("first");
    }

    @Test
    void shouldNotTrustACheckWhoseFileWasDeleted() throws Exception {
        SteppedGroup group = new SteppedGroup(bench, List.of("to=~/conf", "key=conf", "check=rm \"$CONFAB_FILE\""));

        assertThat(group.problems()).contains("deleted during the check");
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void shouldClearWhatAKilledAgentLeftWithoutFollowingLinks() throws IOException {
        AgentSettings settings = bench.files(List.of("to=~/conf", "key=conf", "agent.check-directory=" + elsewhere));
        Path left = settings.checkDirectories().create(home.resolve("conf")).path();
        Path ofAnotherAgent =
                settings.checkDirectories().create(home.resolve("other")).path();
        Files.writeString(home.resolve("neighbour"), "stays");
        Files.createSymbolicLink(left.resolve("link"), home);
        Files.createSymbolicLink(Path.of(left + "0"), home);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(left)))
                .isEqualTo("rwx------");

        bench.follow(settings);

        assertThat(elsewhere.toFile().list())
                .containsExactly(ofAnotherAgent.getFileName().toString());
        assertThat(home.resolve("neighbour")).hasContent("stays");
    }

    @Test
    void shouldPassOverPlacesThatAreNotWritableOrThatAProgramReads() throws IOException {
        Path tmp = Path.of(System.getProperty("java.io.tmpdir")).toRealPath();
        Path file = tmp.resolve("conf");

        try (var directory = new CheckDirectories(null, "/no/such/directory", List.of(file)).create(file)) {
            assertThat(directory.path()).isEmptyDirectory().matches(path -> !path.startsWith(tmp));
        }
    }

    @Test
    void shouldRefuseAChosenDirectoryThatAProgramReadsOrThatIsMissing() throws Exception {
        Files.createDirectory(home.resolve("checks"));
        List<String> missing =
                List.of("to=~/conf", "key=conf", "check=true", "agent.check-directory=" + elsewhere + "/missing");

        assertThatThrownBy(() -> bench.files(List.of("to=~/conf", "key=conf", "agent.check-directory=~/checks")))
                .hasMessageContaining("must not be in or below");
        assertThat(new SteppedGroup(bench, missing).problems())
                .startsWith("MACHINE")
                .contains("--check-directory");
    }
}
